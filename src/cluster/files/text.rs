//! Text in UTF-8, read piece by piece.

use std::io::Read;

use super::encoding;
use crate::cluster::input_error::InputError;
use crate::cluster::position::Place;

/// Bytes that are read at once.
const PIECE: u64 = 1 << 20;

/// Reads text. That it is text is checked once, for all who look at it later.
pub(super) struct TextReader<R> {
    reader: R,
    text: String,
    /// How much of the text was taken.
    taken: usize,
    /// Bytes after it: a character that is not whole yet, or no text at all.
    rest: Vec<u8>,
    /// Whether blanks stand for what is no text, as nobody looks at it.
    lenient: bool,
}

impl<R: Read> TextReader<R> {
    /// Begins with what was read before.
    pub(super) fn new(beginning: impl Into<Vec<u8>>, reader: R) -> Self {
        Self { reader, text: String::new(), taken: 0, rest: beginning.into(), lenient: false }
    }

    /// Whether what is no text is read as blanks from now on, instead of being an error.
    pub(super) fn lenient(&mut self, lenient: bool) {
        self.lenient = lenient;
    }

    /// The text that comes next, at least a character; none at the end. `place` is where it stands.
    pub(super) fn fill(&mut self, place: Place) -> Result<&str, InputError> {
        if self.taken >= self.text.len() {
            let mut bytes = std::mem::take(&mut self.text).into_bytes();
            bytes.clear();
            bytes.append(&mut self.rest);
            self.taken = 0;
            let read = self.reader.by_ref().take(PIECE).read_to_end(&mut bytes);
            read.map_err(|error| super::io_error(&error).at(place))?;
            if self.lenient {
                blank(&mut bytes);
            }
            self.text = match String::from_utf8(bytes) {
                Ok(text) => text,
                Err(error) => {
                    let valid = error.utf8_error().valid_up_to();
                    let mut bytes = error.into_bytes();
                    if valid == 0 {
                        return Err(encoding::unknown(&bytes, 0, place));
                    }
                    self.rest = bytes.split_off(valid);
                    String::from_utf8(bytes).unwrap_or_default()
                }
            };
        }
        Ok(self.text.get(self.taken..).unwrap_or_default())
    }

    /// Moves over so many bytes of the text that comes next.
    pub(super) fn consume(&mut self, bytes: usize) {
        self.taken += bytes;
    }
}

/// Puts blanks in place of bytes that are no text; a character that is cut at the end stays.
fn blank(bytes: &mut [u8]) {
    let mut start = 0;
    while let Err(error) = str::from_utf8(&bytes[start..]) {
        let Some(length) = error.error_len() else { return };
        start += error.valid_up_to();
        bytes[start..start + length].fill(b' ');
    }
}
