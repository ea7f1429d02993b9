//! Streaming decoder for pod lists in the API server's protobuf encoding.
//!
//! The list is the `raw` field of an envelope that also names its kind
//! (`k8s.io/apimachinery/pkg/runtime/generated.proto`, Unknown).

use bytes::Bytes;
use serde::Deserialize;
use serde::de::value::Error;

use super::decode::{BodyReceiver, ListPage, MAX_OBJECT_BYTES, MIN_REPARSE_BYTES};
use super::fault::RequestError;
use crate::cluster::objects::Pod;
use crate::cluster::protobuf::fields::{LIST_META, POD};
use crate::cluster::protobuf::wire::{Payload, read_field, read_varint, try_read_field};
use crate::cluster::protobuf::{MAGIC, Message, message_deserializer};
use crate::text::quoted::quote;

pub(super) const MEDIA_TYPE: &str = "application/vnd.kubernetes.protobuf";

/// The tag of the envelope's `raw` field: field number 2, length-delimited.
const RAW_FIELD_TAG: u8 = 2 << 3 | 2;

#[derive(Default, Deserialize)]
#[serde(default)]
struct ListMeta {
    r#continue: Option<String>,
}

/// Returns `kind` from an encoded `TypeMeta`, the first field of the envelope.
fn kind_of(mut bytes: &[u8]) -> Result<String, Error> {
    let mut kind = String::new();
    while !bytes.is_empty() {
        if let (2, Payload::Bytes(text)) = read_field(&mut bytes)? {
            kind = String::from_utf8_lossy(text).into_owned();
        }
    }
    Ok(kind)
}

/// Decodes a fully buffered object, and returns it with its kind. Returns `None` if `bytes` is not
/// valid protobuf.
pub(super) fn decode_object<'de, T: Deserialize<'de>>(
    message: &'static Message,
    bytes: &'de [u8],
) -> Option<(String, T)> {
    let mut rest = bytes.strip_prefix(MAGIC)?;
    let (mut kind, mut object) = (String::new(), None);
    while !rest.is_empty() {
        match read_field(&mut rest).ok()? {
            (1, Payload::Bytes(bytes)) => kind = kind_of(bytes).ok()?,
            (2, Payload::Bytes(bytes)) => {
                object = Some(T::deserialize(message_deserializer(message, bytes)).ok()?)
            }
            _ => {}
        }
    }
    Some((kind, object?))
}

/// The decoder's position in the response.
enum BinaryState {
    Start,
    /// In the envelope, before or after the list.
    Envelope,
    /// In the list, with this many bytes remaining.
    List(usize),
}

/// Decodes one page of pods incrementally.
pub(super) struct BinaryDecoder {
    page: ListPage,
    bytes: Vec<u8>,
    pub(super) wanted: usize,
    state: BinaryState,
    saw_kind: bool,
    saw_items: bool,
    token_known: bool,
}

impl BinaryDecoder {
    pub(super) fn new() -> Self {
        Self {
            page: ListPage::default(),
            bytes: Vec::new(),
            wanted: 0,
            state: BinaryState::Start,
            saw_kind: false,
            saw_items: false,
            token_known: false,
        }
    }

    /// Returns the continue token once it is known. `Some(None)` marks the last page.
    pub(super) fn continue_token(&self) -> Option<&Option<String>> {
        self.token_known.then_some(&self.page.continue_token)
    }

    /// Decodes all complete fields in `rest`, and returns the number of unconsumed bytes.
    fn advance(&mut self, mut rest: &[u8]) -> Result<usize, String> {
        loop {
            match self.state {
                BinaryState::Start if rest.len() < MAGIC.len() => return Ok(rest.len()),
                BinaryState::Start => {
                    rest = rest
                        .strip_prefix(MAGIC)
                        .ok_or("the server sends neither JSON nor protobuf")?;
                    self.state = BinaryState::Envelope;
                }
                BinaryState::Envelope if rest.first() == Some(&RAW_FIELD_TAG) => {
                    let mut after = &rest[1..];
                    let Some(length) = read_varint(&mut after) else { return Ok(rest.len()) };
                    if std::mem::replace(&mut self.saw_items, true) {
                        return Err("the server sends two lists in one answer".to_owned());
                    }
                    self.state = BinaryState::List(
                        usize::try_from(length).map_err(|error| error.to_string())?,
                    );
                    rest = after;
                }
                BinaryState::Envelope => {
                    match try_read_field(&mut rest).map_err(|error| error.to_string())? {
                        None => return Ok(rest.len()),
                        Some((1, Payload::Bytes(kind))) => {
                            let kind = kind_of(kind).map_err(|error| error.to_string())?;
                            if kind != "PodList" {
                                return Err(format!(
                                    "the server sends a {} instead of a PodList",
                                    quote(&kind)
                                ));
                            }
                            self.saw_kind = true;
                        }
                        // Field 3 is `contentEncoding`. API servers leave it empty, and no encoding
                        // is supported here.
                        Some((3, Payload::Bytes(encoding))) if !encoding.is_empty() => {
                            return Err(format!(
                                "the list is encoded as {}",
                                quote(&String::from_utf8_lossy(encoding))
                            ));
                        }
                        Some(_) => {}
                    }
                }
                BinaryState::List(0) => {
                    // The list has ended. If it had no continue token, this is the last page.
                    self.token_known = true;
                    self.state = BinaryState::Envelope;
                }
                BinaryState::List(left) => {
                    let before = rest.len();
                    let inside = &mut &rest[..before.min(left)];
                    match try_read_field(inside).map_err(|error| error.to_string())? {
                        None if before >= left => {
                            return Err("an object goes on after the list's end".to_owned());
                        }
                        None => return Ok(before),
                        Some((1, Payload::Bytes(meta))) => {
                            let meta =
                                ListMeta::deserialize(message_deserializer(&LIST_META, meta))
                                    .map_err(|error| error.to_string())?;
                            self.page.continue_token = meta.r#continue;
                            self.token_known = true;
                        }
                        Some((2, Payload::Bytes(pod))) => {
                            self.page.count += 1;
                            let pod = Pod::deserialize(message_deserializer(&POD, pod)).map_err(
                                |error| {
                                    format!(
                                        "object {} of a page cannot be read: {error}",
                                        self.page.count
                                    )
                                },
                            )?;
                            self.page.objects.pods.insert(pod);
                        }
                        Some(_) => {}
                    }
                    let done = before.min(left) - inside.len();
                    rest = &rest[done..];
                    self.state = BinaryState::List(left - done);
                }
            }
        }
    }
}

impl BodyReceiver for BinaryDecoder {
    type Output = ListPage;

    fn push_chunk(&mut self, bytes: &Bytes) -> Result<(), String> {
        self.bytes.extend_from_slice(bytes);
        if self.bytes.len() < self.wanted {
            return Ok(());
        }
        let text = std::mem::take(&mut self.bytes);
        let left = self.advance(&text)?;
        self.bytes = text;
        self.bytes.drain(..self.bytes.len() - left);
        if left > MAX_OBJECT_BYTES {
            return Err(format!(
                "object {} of a page is larger than {} MiB",
                self.page.count + 1,
                MAX_OBJECT_BYTES >> 20
            ));
        }
        // Wait for the buffer to double, to avoid quadratic work on a large object.
        self.wanted = left + left.max(MIN_REPARSE_BYTES);
        Ok(())
    }

    fn finish(mut self) -> Result<ListPage, RequestError> {
        let text = std::mem::take(&mut self.bytes);
        let left = self.advance(&text).map_err(RequestError::Malformed)?;
        if left > 0 || !matches!(self.state, BinaryState::Envelope) || !self.saw_items {
            return Err(RequestError::Truncated(format!(
                "the list ends after {} objects of a page, {left} bytes into the next",
                self.page.count
            )));
        }
        match self.saw_kind {
            true => Ok(self.page),
            false => Err(RequestError::Malformed(
                "the server sends an object that is not a PodList".to_owned(),
            )),
        }
    }
}
