//! Bodies of answers, taken as they arrive.

use bytes::Bytes;
use serde::Deserialize;

use super::Fault;
use super::binary::{BinaryDecoder, MEDIA_TYPE};
use super::json::JsonDecoder;
use crate::cluster::kinds::Kind;
use crate::cluster::listings::Listings;
use crate::cluster::protobuf::MAGIC;

/// Bytes of one object. etcd takes 1.5 MB by default; nobody runs it with ten times that.
pub(super) const MAX_OBJECT: usize = 16 << 20;

/// Bytes of an answer that is not a list, of which the rest is of no use.
pub(super) const MAX_DOCUMENT: usize = 1 << 20;

/// Bytes that are gathered before an object that was not whole is tried again.
pub(super) const STEP: usize = 64 << 10;

/// Takes a body as it arrives.
pub(super) trait Receiver {
    type Output;

    /// The media types that it understands, the best one first.
    fn accepts(&self) -> String {
        "application/json".to_owned()
    }

    /// Takes the next bytes. The error says what is wrong with them.
    fn take(&mut self, bytes: &Bytes) -> Result<(), String>;

    /// The body is over.
    fn finish(self) -> Result<Self::Output, Fault>;
}

/// A small document.
pub(super) struct Document<T> {
    text: Vec<u8>,
    largest: usize,
    output: std::marker::PhantomData<T>,
}

impl<T> Document<T> {
    /// A document of at most so many bytes.
    pub(super) fn up_to(largest: usize) -> Self {
        Self { text: Vec::new(), largest, output: std::marker::PhantomData }
    }
}

impl<T> Default for Document<T> {
    fn default() -> Self {
        Self::up_to(MAX_DOCUMENT)
    }
}

impl<T: for<'de> Deserialize<'de>> Receiver for Document<T> {
    type Output = T;

    fn take(&mut self, bytes: &Bytes) -> Result<(), String> {
        self.text.extend_from_slice(bytes);
        if self.text.len() > self.largest {
            Err("its answer is too long".to_owned())
        } else {
            Ok(())
        }
    }

    fn finish(self) -> Result<T, Fault> {
        serde_json::from_slice(&self.text).map_err(|error| {
            if error.is_eof() {
                Fault::Cut(error.to_string())
            } else {
                Fault::Garbage(format!("its answer cannot be read: {error}"))
            }
        })
    }
}

/// One page of a list.
#[derive(Debug, Default)]
pub(super) struct Page {
    pub(super) objects: Listings,
    pub(super) count: usize,
    /// Where the next page begins; `None` on the last.
    pub(super) token: Option<String>,
}

/// Takes a page of a list, as the server chose to send it.
pub(super) struct ListDecoder {
    kind: Kind,
    form: Form,
}

enum Form {
    /// Nothing came yet.
    Unknown,
    Json(JsonDecoder),
    Binary(BinaryDecoder),
}

/// The media types of lists of a kind. Pods are most of what a cluster holds, so they are worth a
/// table of their fields.
pub(super) fn accepts(kind: Kind) -> String {
    match kind {
        Kind::Pod => format!("{MEDIA_TYPE}, application/json"),
        _ => "application/json".to_owned(),
    }
}

impl ListDecoder {
    pub(super) fn new(kind: Kind) -> Self {
        Self { kind, form: Form::Unknown }
    }

    /// Where the next page begins, once that was read; `Some(None)` on the last.
    pub(super) fn token(&self) -> Option<&Option<String>> {
        match &self.form {
            Form::Unknown => None,
            Form::Json(decoder) => decoder.token(),
            Form::Binary(decoder) => decoder.token(),
        }
    }
}

impl Receiver for ListDecoder {
    type Output = Page;

    fn accepts(&self) -> String {
        accepts(self.kind)
    }

    fn take(&mut self, bytes: &Bytes) -> Result<(), String> {
        if let (Form::Unknown, Some(first)) = (&self.form, bytes.first()) {
            self.form = match self.kind == Kind::Pod && MAGIC.first() == Some(first) {
                true => Form::Binary(BinaryDecoder::new()),
                false => Form::Json(JsonDecoder::new(self.kind)),
            };
        }
        match &mut self.form {
            Form::Unknown => Ok(()),
            Form::Json(decoder) => decoder.take(bytes),
            Form::Binary(decoder) => decoder.take(bytes),
        }
    }

    fn finish(self) -> Result<Page, Fault> {
        match self.form {
            Form::Unknown => JsonDecoder::new(self.kind).finish(),
            Form::Json(decoder) => decoder.finish(),
            Form::Binary(decoder) => decoder.finish(),
        }
    }
}
