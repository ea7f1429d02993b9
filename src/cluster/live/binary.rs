//! Streaming decoder for pod lists in the API server's protobuf encoding.
//!
//! The list is the `raw` field of an envelope that also names its kind
//! (`k8s.io/apimachinery/pkg/runtime/generated.proto`, Unknown).

use bytes::Bytes;
use serde::Deserialize;
use serde::de::value::Error;

use super::Fault;
use super::decode::{MAX_OBJECT, Page, Receiver, STEP};
use crate::cluster::connect::shown;
use crate::cluster::objects::Pod;
use crate::cluster::protobuf::fields::{LIST_META, POD};
use crate::cluster::protobuf::wire::{Payload, begun, field, number};
use crate::cluster::protobuf::{MAGIC, Message, object};

pub(super) const MEDIA_TYPE: &str = "application/vnd.kubernetes.protobuf";

/// The tag of the envelope's `raw` field: field number 2, length-delimited.
const RAW: u8 = 2 << 3 | 2;

#[derive(Default, Deserialize)]
#[serde(default)]
struct ListMeta {
    r#continue: Option<String>,
}

/// Returns `kind` from an encoded `TypeMeta`, the first field of the envelope.
fn kind_of(mut bytes: &[u8]) -> Result<String, Error> {
    let mut kind = String::new();
    while !bytes.is_empty() {
        if let (2, Payload::Bytes(text)) = field(&mut bytes)? {
            kind = String::from_utf8_lossy(text).into_owned();
        }
    }
    Ok(kind)
}

/// Decodes a fully buffered object, and returns it with its kind. Returns `None` if `bytes` is not
/// valid protobuf.
pub(super) fn whole<'de, T: Deserialize<'de>>(
    message: &'static Message,
    bytes: &'de [u8],
) -> Option<(String, T)> {
    let mut rest = bytes.strip_prefix(MAGIC)?;
    let (mut kind, mut found) = (String::new(), None);
    while !rest.is_empty() {
        match field(&mut rest).ok()? {
            (1, Payload::Bytes(bytes)) => kind = kind_of(bytes).ok()?,
            (2, Payload::Bytes(bytes)) => {
                found = Some(T::deserialize(object(message, bytes)).ok()?)
            }
            _ => {}
        }
    }
    Some((kind, found?))
}

/// The decoder's position in the response.
enum Place {
    Start,
    /// In the envelope, before or after the list.
    Envelope,
    /// In the list, with this many bytes remaining.
    List(usize),
}

/// Decodes one page of pods incrementally.
pub(super) struct BinaryDecoder {
    page: Page,
    bytes: Vec<u8>,
    pub(super) wanted: usize,
    place: Place,
    named: bool,
    listed: bool,
    told: bool,
}

impl BinaryDecoder {
    pub(super) fn new() -> Self {
        Self {
            page: Page::default(),
            bytes: Vec::new(),
            wanted: 0,
            place: Place::Start,
            named: false,
            listed: false,
            told: false,
        }
    }

    /// Returns the continue token once it is known. `Some(None)` marks the last page.
    pub(super) fn token(&self) -> Option<&Option<String>> {
        self.told.then_some(&self.page.token)
    }

    /// Decodes all complete fields in `rest`, and returns the number of unconsumed bytes.
    fn advance(&mut self, mut rest: &[u8]) -> Result<usize, String> {
        loop {
            match self.place {
                Place::Start if rest.len() < MAGIC.len() => return Ok(rest.len()),
                Place::Start => {
                    rest = rest
                        .strip_prefix(MAGIC)
                        .ok_or("the server sends neither JSON nor protobuf")?;
                    self.place = Place::Envelope;
                }
                Place::Envelope if rest.first() == Some(&RAW) => {
                    let mut after = &rest[1..];
                    let Some(length) = number(&mut after) else { return Ok(rest.len()) };
                    if std::mem::replace(&mut self.listed, true) {
                        return Err("the server sends two lists in one answer".to_owned());
                    }
                    self.place =
                        Place::List(usize::try_from(length).map_err(|error| error.to_string())?);
                    rest = after;
                }
                Place::Envelope => match begun(&mut rest).map_err(|error| error.to_string())? {
                    None => return Ok(rest.len()),
                    Some((1, Payload::Bytes(kind))) => {
                        let kind = kind_of(kind).map_err(|error| error.to_string())?;
                        if kind != "PodList" {
                            return Err(format!(
                                "the server sends a {} instead of a PodList",
                                shown(&kind)
                            ));
                        }
                        self.named = true;
                    }
                    // Field 3 is `contentEncoding`. API servers leave it empty, and no encoding is
                    // supported here.
                    Some((3, Payload::Bytes(encoding))) if !encoding.is_empty() => {
                        return Err(format!(
                            "the list is encoded as {}",
                            shown(&String::from_utf8_lossy(encoding))
                        ));
                    }
                    Some(_) => {}
                },
                Place::List(0) => {
                    // The list has ended. If it had no continue token, this is the last page.
                    self.told = true;
                    self.place = Place::Envelope;
                }
                Place::List(left) => {
                    let before = rest.len();
                    let inside = &mut &rest[..before.min(left)];
                    match begun(inside).map_err(|error| error.to_string())? {
                        None if before >= left => {
                            return Err("an object goes on after the list's end".to_owned());
                        }
                        None => return Ok(before),
                        Some((1, Payload::Bytes(meta))) => {
                            let meta = ListMeta::deserialize(object(&LIST_META, meta))
                                .map_err(|error| error.to_string())?;
                            self.page.token = meta.r#continue;
                            self.told = true;
                        }
                        Some((2, Payload::Bytes(pod))) => {
                            self.page.count += 1;
                            let pod = Pod::deserialize(object(&POD, pod)).map_err(|error| {
                                format!(
                                    "object {} of a page cannot be read: {error}",
                                    self.page.count
                                )
                            })?;
                            self.page.objects.pods.insert(pod);
                        }
                        Some(_) => {}
                    }
                    let done = before.min(left) - inside.len();
                    rest = &rest[done..];
                    self.place = Place::List(left - done);
                }
            }
        }
    }
}

impl Receiver for BinaryDecoder {
    type Output = Page;

    fn take(&mut self, bytes: &Bytes) -> Result<(), String> {
        self.bytes.extend_from_slice(bytes);
        if self.bytes.len() < self.wanted {
            return Ok(());
        }
        let text = std::mem::take(&mut self.bytes);
        let left = self.advance(&text)?;
        self.bytes = text;
        self.bytes.drain(..self.bytes.len() - left);
        if left > MAX_OBJECT {
            return Err(format!(
                "object {} of a page is larger than {} MiB",
                self.page.count + 1,
                MAX_OBJECT >> 20
            ));
        }
        // Wait for the buffer to double, to avoid quadratic work on a large object.
        self.wanted = left + left.max(STEP);
        Ok(())
    }

    fn finish(mut self) -> Result<Page, Fault> {
        let text = std::mem::take(&mut self.bytes);
        let left = self.advance(&text).map_err(Fault::Garbage)?;
        if left > 0 || !matches!(self.place, Place::Envelope) || !self.listed {
            return Err(Fault::Cut(format!(
                "the list ends after {} objects of a page, {left} bytes into the next",
                self.page.count
            )));
        }
        match self.named {
            true => Ok(self.page),
            false => {
                Err(Fault::Garbage("the server sends an object that is not a PodList".to_owned()))
            }
        }
    }
}
