//! Streaming decoder for JSON lists.

use bytes::Bytes;
use serde::Deserialize;
use serde::de::IgnoredAny;

use super::decode::{BodyReceiver, ListPage, MAX_OBJECT_BYTES, MIN_REPARSE_BYTES};
use super::fault::RequestError;
use crate::cluster::kinds::Kind;
use crate::cluster::listings::parse_first;
use crate::text::quoted::quote;

#[derive(Default, Deserialize)]
#[serde(default)]
struct ListMeta {
    r#continue: Option<String>,
}

/// Decodes one page incrementally, and buffers only the text that is not yet parsed.
pub(super) struct JsonDecoder {
    kind: Kind,
    page: ListPage,
    pub(super) text: Vec<u8>,
    /// Buffer length at which to try parsing again.
    pub(super) retry_at_len: usize,
    state: JsonState,
    /// Whether the list's metadata, and thus its continue token, has been read.
    token_known: bool,
    saw_kind: bool,
    saw_items: bool,
}

/// The decoder's position in the list object.
enum JsonState {
    /// Before the opening brace.
    Start,
    /// Before a member, a comma or the closing brace.
    Member,
    /// Before the colon after a member's name.
    Colon(String),
    /// Before a member's value.
    Value(String),
    /// Before an object, a comma or the closing bracket.
    Items,
    /// After the closing brace.
    End,
}

impl JsonDecoder {
    pub(super) fn new(kind: Kind) -> Self {
        Self {
            kind,
            page: ListPage::default(),
            text: Vec::new(),
            retry_at_len: 0,
            state: JsonState::Start,
            token_known: false,
            saw_kind: false,
            saw_items: false,
        }
    }

    /// Returns the continue token once it is known. `Some(None)` marks the last page.
    pub(super) fn continue_token(&self) -> Option<&Option<String>> {
        self.token_known.then_some(&self.page.continue_token)
    }

    /// Decodes all complete values in the buffer, and returns the number of bytes consumed.
    fn advance(&mut self) -> Result<usize, String> {
        fn malformed_list_message(error: serde_json::Error) -> String {
            format!("the list is not as it should be: {error}")
        }
        let buffer = std::mem::take(&mut self.text);
        // Hold back a trailing number. It may continue in the next chunk, and the parser rejects
        // one that ends in a sign or a decimal point. A complete list never ends in a number.
        let number = buffer
            .iter()
            .rev()
            .take_while(|byte| byte.is_ascii_digit() || b"+-.eE".contains(byte))
            .count();
        let mut chunks = buffer[..buffer.len() - number].utf8_chunks();
        let text = chunks.next().map_or("", |chunk| chunk.valid());
        // Invalid UTF-8 is allowed only at the very end, where a character may be split.
        if chunks.next().is_some() {
            return Err(format!(
                "the server sends something else than text after object {} of a page",
                self.page.count
            ));
        }
        let mut at = 0;
        let outcome = loop {
            at += text[at..].bytes().take_while(u8::is_ascii_whitespace).count();
            let rest = &text[at..];
            let Some(byte) = rest.bytes().next() else { break Ok(at) };
            match (&mut self.state, byte) {
                (JsonState::Start, b'{') => {
                    self.state = JsonState::Member;
                    at += 1;
                }
                (JsonState::Member, b'}') => {
                    self.state = JsonState::End;
                    at += 1;
                }
                (JsonState::Member | JsonState::Items, b',') => at += 1,
                (JsonState::Member, b'"') => match parse_first(rest) {
                    Ok(Some((name, length))) => {
                        self.state = JsonState::Colon(name);
                        at += length;
                    }
                    Ok(None) => break Ok(at),
                    Err(error) => break Err(malformed_list_message(error)),
                },
                (JsonState::Colon(name), b':') => {
                    self.state = JsonState::Value(std::mem::take(name));
                    at += 1;
                }
                (JsonState::Value(name), b'[') if name == "items" => {
                    if self.saw_items {
                        break Err("the list has its items twice".to_owned());
                    }
                    self.saw_items = true;
                    self.state = JsonState::Items;
                    at += 1;
                }
                (JsonState::Value(name), _) => {
                    let length = match name.as_str() {
                        // Go encodes a nil slice as `null`.
                        "items" => parse_first::<()>(rest).map(|value| {
                            self.saw_items |= value.is_some();
                            value.map(|((), length)| length)
                        }),
                        "metadata" => parse_first::<Option<ListMeta>>(rest).map(|value| {
                            value.map(|(meta, length)| {
                                self.token_known = true;
                                self.page.continue_token = meta
                                    .and_then(|meta| meta.r#continue)
                                    .filter(|token| !token.is_empty());
                                length
                            })
                        }),
                        "kind" => match parse_first::<String>(rest) {
                            Ok(Some((kind, length))) => {
                                let expected = format!("{}List", self.kind.info().kind);
                                if kind != expected {
                                    break Err(format!(
                                        "the server sends a {} instead of a {expected}",
                                        quote(&kind)
                                    ));
                                }
                                self.saw_kind = true;
                                Ok(Some(length))
                            }
                            Ok(None) => Ok(None),
                            Err(error) => Err(error),
                        },
                        _ => parse_first::<IgnoredAny>(rest)
                            .map(|value| value.map(|(_, length)| length)),
                    };
                    match length {
                        Ok(Some(length)) => {
                            self.state = JsonState::Member;
                            at += length;
                        }
                        Ok(None) => break Ok(at),
                        Err(error) => break Err(malformed_list_message(error)),
                    }
                }
                (JsonState::Items, b']') => {
                    self.state = JsonState::Member;
                    at += 1;
                }
                (JsonState::Items, _) => match self.page.objects.insert_first(self.kind, rest) {
                    Ok(Some(length)) => {
                        self.page.count += 1;
                        at += length;
                    }
                    Ok(None) => break Ok(at),
                    Err(error) => {
                        break Err(format!(
                            "object {} of a page cannot be read: {error}",
                            self.page.count + 1
                        ));
                    }
                },
                (
                    JsonState::Start | JsonState::Member | JsonState::Colon(_) | JsonState::End,
                    _,
                ) => {
                    break Err("the server sends something that is not a JSON list".to_owned());
                }
            }
        };
        self.text = buffer;
        outcome
    }
}

impl BodyReceiver for JsonDecoder {
    type Output = ListPage;

    fn push_chunk(&mut self, bytes: &Bytes) -> Result<(), String> {
        self.text.extend_from_slice(bytes);
        if self.text.len() < self.retry_at_len {
            return Ok(());
        }
        let done = self.advance()?;
        self.text.drain(..done);
        if self.text.len() > MAX_OBJECT_BYTES {
            return Err(format!(
                "object {} of a page is larger than {} MiB",
                self.page.count + 1,
                MAX_OBJECT_BYTES >> 20
            ));
        }
        // Wait for the buffer to double, to avoid quadratic work on a large object.
        self.retry_at_len = self.text.len() + self.text.len().max(MIN_REPARSE_BYTES);
        Ok(())
    }

    fn finish(mut self) -> Result<ListPage, RequestError> {
        let done = self.advance().map_err(RequestError::Malformed)?;
        if !matches!(self.state, JsonState::End) {
            return Err(RequestError::Truncated(format!(
                "the list ends after {} objects of a page, {} bytes into the next",
                self.page.count,
                self.text.len() - done
            )));
        }
        if !self.saw_items || !self.saw_kind {
            return Err(RequestError::Malformed(format!(
                "the server sends an object that is not a {}List",
                self.kind.info().kind
            )));
        }
        Ok(self.page)
    }
}
