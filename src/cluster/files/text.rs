//! A buffered UTF-8 reader.

use std::io::Read;

use super::encoding;
use crate::cluster::input_error::InputError;
use crate::cluster::position::Position;

/// Number of bytes per read.
const CHUNK_BYTES: u64 = 1 << 20;

/// Reads text in chunks and validates it once, so that callers can work with `&str`.
pub(super) struct TextReader<R> {
    reader: R,
    text: String,
    /// Number of bytes of `text` already consumed.
    consumed: usize,
    /// Bytes after `text`: an incomplete character or invalid UTF-8.
    rest: Vec<u8>,
    /// Whether invalid UTF-8 is replaced with spaces. Used for text that is skipped anyway.
    lenient: bool,
}

impl<R: Read> TextReader<R> {
    /// Creates a reader that yields `beginning` before the contents of `reader`.
    pub(super) fn new(beginning: impl Into<Vec<u8>>, reader: R) -> Self {
        Self { reader, text: String::new(), consumed: 0, rest: beginning.into(), lenient: false }
    }

    /// Sets whether invalid UTF-8 is replaced with spaces instead of causing an error.
    pub(super) fn set_lenient(&mut self, lenient: bool) {
        self.lenient = lenient;
    }

    /// Returns the unconsumed text, and refills the buffer if needed. The result is empty only at
    /// the end of the input. `position` is the current position, for errors.
    pub(super) fn fill(&mut self, position: Position) -> Result<&str, InputError> {
        if self.consumed >= self.text.len() {
            let mut bytes = std::mem::take(&mut self.text).into_bytes();
            bytes.clear();
            bytes.append(&mut self.rest);
            self.consumed = 0;
            let read = self.reader.by_ref().take(CHUNK_BYTES).read_to_end(&mut bytes);
            read.map_err(|error| super::io_error(&error).at(position))?;
            if self.lenient {
                blank_invalid_utf8(&mut bytes);
            }
            self.text = match String::from_utf8(bytes) {
                Ok(text) => text,
                Err(error) => {
                    let valid = error.utf8_error().valid_up_to();
                    let mut bytes = error.into_bytes();
                    if valid == 0 {
                        return Err(encoding::invalid_encoding_error(&bytes, 0, position));
                    }
                    self.rest = bytes.split_off(valid);
                    String::from_utf8(bytes).unwrap_or_default()
                }
            };
        }
        Ok(self.text.get(self.consumed..).unwrap_or_default())
    }

    /// Marks `bytes` bytes as consumed.
    pub(super) fn consume(&mut self, bytes: usize) {
        self.consumed += bytes;
    }
}

/// Replaces invalid UTF-8 with spaces, but keeps an incomplete character at the end.
fn blank_invalid_utf8(bytes: &mut [u8]) {
    let mut start = 0;
    while let Err(error) = str::from_utf8(&bytes[start..]) {
        let Some(length) = error.error_len() else { return };
        start += error.valid_up_to();
        bytes[start..start + length].fill(b' ');
    }
}
