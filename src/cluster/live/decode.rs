//! Incremental decoding of response bodies.

use bytes::Bytes;
use serde::Deserialize;

use super::binary::{BinaryDecoder, MEDIA_TYPE};
use super::fault::RequestError;
use super::json::JsonDecoder;
use crate::cluster::kinds::Kind;
use crate::cluster::listings::Listings;
use crate::cluster::protobuf::MAGIC;

/// Maximum size of one object in bytes, about ten times etcd's default limit of 1.5 MB.
pub(super) const MAX_OBJECT_BYTES: usize = 16 << 20;

/// Default size limit in bytes for responses that are not streamed, such as errors.
pub(super) const MAX_DOCUMENT_BYTES: usize = 1 << 20;

/// Minimum number of new bytes to buffer before parsing an incomplete object again.
pub(super) const MIN_REPARSE_BYTES: usize = 64 << 10;

/// A consumer of a streamed response body.
pub(super) trait BodyReceiver {
    type Output;

    /// Returns the `Accept` header, with the preferred media type first.
    fn accept_header(&self) -> String {
        "application/json".to_owned()
    }

    /// Consumes the next chunk. Fails with a message if the data is invalid.
    fn push_chunk(&mut self, bytes: &Bytes) -> Result<(), String>;

    /// Returns the result after the last chunk.
    fn finish(self) -> Result<Self::Output, RequestError>;
}

/// A receiver that buffers a small JSON response and parses it at the end.
pub(super) struct BufferedJson<T> {
    text: Vec<u8>,
    max_bytes: usize,
    output: std::marker::PhantomData<T>,
}

impl<T> BufferedJson<T> {
    /// Creates a receiver that accepts at most `max_bytes` bytes.
    pub(super) fn with_limit(max_bytes: usize) -> Self {
        Self { text: Vec::new(), max_bytes, output: std::marker::PhantomData }
    }
}

impl<T> Default for BufferedJson<T> {
    fn default() -> Self {
        Self::with_limit(MAX_DOCUMENT_BYTES)
    }
}

impl<T: for<'de> Deserialize<'de>> BodyReceiver for BufferedJson<T> {
    type Output = T;

    fn push_chunk(&mut self, bytes: &Bytes) -> Result<(), String> {
        self.text.extend_from_slice(bytes);
        if self.text.len() > self.max_bytes {
            Err("its answer is too long".to_owned())
        } else {
            Ok(())
        }
    }

    fn finish(self) -> Result<T, RequestError> {
        serde_json::from_slice(&self.text).map_err(|error| {
            if error.is_eof() {
                RequestError::Truncated(error.to_string())
            } else {
                RequestError::Malformed(format!("its answer cannot be read: {error}"))
            }
        })
    }
}

/// One page of a list.
#[derive(Debug, Default)]
pub(super) struct ListPage {
    pub(super) objects: Listings,
    pub(super) count: usize,
    /// The continue token. `None` on the last page.
    pub(super) continue_token: Option<String>,
}

/// Decodes a page as JSON or protobuf, depending on its first byte.
pub(super) struct ListDecoder {
    kind: Kind,
    encoding: PageEncoding,
}

enum PageEncoding {
    /// No data has arrived yet.
    Unknown,
    Json(JsonDecoder),
    Binary(BinaryDecoder),
}

/// Returns the `Accept` header for lists of `kind`. Only pods use protobuf: they are most of a
/// cluster's data, which justifies maintaining a table of their fields.
pub(super) fn list_accept_header(kind: Kind) -> String {
    match kind {
        Kind::Pod => format!("{MEDIA_TYPE}, application/json"),
        _ => "application/json".to_owned(),
    }
}

impl ListDecoder {
    pub(super) fn new(kind: Kind) -> Self {
        Self { kind, encoding: PageEncoding::Unknown }
    }

    /// Returns the continue token once it is known. `Some(None)` marks the last page.
    pub(super) fn continue_token(&self) -> Option<&Option<String>> {
        match &self.encoding {
            PageEncoding::Unknown => None,
            PageEncoding::Json(decoder) => decoder.continue_token(),
            PageEncoding::Binary(decoder) => decoder.continue_token(),
        }
    }
}

impl BodyReceiver for ListDecoder {
    type Output = ListPage;

    fn accept_header(&self) -> String {
        list_accept_header(self.kind)
    }

    fn push_chunk(&mut self, bytes: &Bytes) -> Result<(), String> {
        if let (PageEncoding::Unknown, Some(first)) = (&self.encoding, bytes.first()) {
            self.encoding = match self.kind == Kind::Pod && MAGIC.first() == Some(first) {
                true => PageEncoding::Binary(BinaryDecoder::new()),
                false => PageEncoding::Json(JsonDecoder::new(self.kind)),
            };
        }
        match &mut self.encoding {
            PageEncoding::Unknown => Ok(()),
            PageEncoding::Json(decoder) => decoder.push_chunk(bytes),
            PageEncoding::Binary(decoder) => decoder.push_chunk(bytes),
        }
    }

    fn finish(self) -> Result<ListPage, RequestError> {
        match self.encoding {
            PageEncoding::Unknown => JsonDecoder::new(self.kind).finish(),
            PageEncoding::Json(decoder) => decoder.finish(),
            PageEncoding::Binary(decoder) => decoder.finish(),
        }
    }
}
