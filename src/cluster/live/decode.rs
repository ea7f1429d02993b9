//! Incremental decoding of response bodies.

use bytes::Bytes;
use serde::Deserialize;

use super::Fault;
use super::binary::{BinaryDecoder, MEDIA_TYPE};
use super::json::JsonDecoder;
use crate::cluster::kinds::Kind;
use crate::cluster::listings::Listings;
use crate::cluster::protobuf::MAGIC;

/// Maximum size of one object in bytes, about ten times etcd's default limit of 1.5 MB.
pub(super) const MAX_OBJECT: usize = 16 << 20;

/// Default size limit in bytes for responses that are not streamed, such as errors.
pub(super) const MAX_DOCUMENT: usize = 1 << 20;

/// Minimum number of new bytes to buffer before parsing an incomplete object again.
pub(super) const MIN_REPARSE_BYTES: usize = 64 << 10;

/// A consumer of a streamed response body.
pub(super) trait Receiver {
    type Output;

    /// Returns the `Accept` header, with the preferred media type first.
    fn accepts(&self) -> String {
        "application/json".to_owned()
    }

    /// Consumes the next chunk. Fails with a message if the data is invalid.
    fn take(&mut self, bytes: &Bytes) -> Result<(), String>;

    /// Returns the result after the last chunk.
    fn finish(self) -> Result<Self::Output, Fault>;
}

/// A receiver that buffers a small JSON response and parses it at the end.
pub(super) struct Document<T> {
    text: Vec<u8>,
    largest: usize,
    output: std::marker::PhantomData<T>,
}

impl<T> Document<T> {
    /// Creates a receiver that accepts at most `largest` bytes.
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
                Fault::Truncated(error.to_string())
            } else {
                Fault::Malformed(format!("its answer cannot be read: {error}"))
            }
        })
    }
}

/// One page of a list.
#[derive(Debug, Default)]
pub(super) struct Page {
    pub(super) objects: Listings,
    pub(super) count: usize,
    /// The continue token. `None` on the last page.
    pub(super) token: Option<String>,
}

/// Decodes a page as JSON or protobuf, depending on its first byte.
pub(super) struct ListDecoder {
    kind: Kind,
    form: Encoding,
}

enum Encoding {
    /// No data has arrived yet.
    Unknown,
    Json(JsonDecoder),
    Binary(BinaryDecoder),
}

/// Returns the `Accept` header for lists of `kind`. Only pods use protobuf: they are most of a
/// cluster's data, which justifies maintaining a table of their fields.
pub(super) fn accepts(kind: Kind) -> String {
    match kind {
        Kind::Pod => format!("{MEDIA_TYPE}, application/json"),
        _ => "application/json".to_owned(),
    }
}

impl ListDecoder {
    pub(super) fn new(kind: Kind) -> Self {
        Self { kind, form: Encoding::Unknown }
    }

    /// Returns the continue token once it is known. `Some(None)` marks the last page.
    pub(super) fn token(&self) -> Option<&Option<String>> {
        match &self.form {
            Encoding::Unknown => None,
            Encoding::Json(decoder) => decoder.token(),
            Encoding::Binary(decoder) => decoder.token(),
        }
    }
}

impl Receiver for ListDecoder {
    type Output = Page;

    fn accepts(&self) -> String {
        accepts(self.kind)
    }

    fn take(&mut self, bytes: &Bytes) -> Result<(), String> {
        if let (Encoding::Unknown, Some(first)) = (&self.form, bytes.first()) {
            self.form = match self.kind == Kind::Pod && MAGIC.first() == Some(first) {
                true => Encoding::Binary(BinaryDecoder::new()),
                false => Encoding::Json(JsonDecoder::new(self.kind)),
            };
        }
        match &mut self.form {
            Encoding::Unknown => Ok(()),
            Encoding::Json(decoder) => decoder.take(bytes),
            Encoding::Binary(decoder) => decoder.take(bytes),
        }
    }

    fn finish(self) -> Result<Page, Fault> {
        match self.form {
            Encoding::Unknown => JsonDecoder::new(self.kind).finish(),
            Encoding::Json(decoder) => decoder.finish(),
            Encoding::Binary(decoder) => decoder.finish(),
        }
    }
}
