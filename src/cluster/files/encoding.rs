//! Detects UTF-16 input, and builds errors for other encodings that are not UTF-8.

use std::borrow::Cow;

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};

use crate::cluster::input_error::InputError;
use crate::cluster::position::Position;

/// Hint for a file that switches encoding partway through.
pub(super) const MIXED_ENCODING_HINT: &str = "a part of it is in UTF-16, as `>>` of Windows PowerShell \
    appends it: capture it again into one new file";

/// Detects UTF-16 from the first bytes of an input.
///
/// PowerShell writes a byte order mark, but `cmd /u` does not. Manifests start with ASCII, so in
/// that case every second byte is zero.
pub(super) fn detect_utf16(beginning: &[u8]) -> Option<&'static Encoding> {
    match beginning {
        [0xff, 0xfe, 0, 0, ..] => None,
        [0xff, 0xfe, ..] | [1..=0xff, 0, 1..=0xff, 0, ..] => Some(UTF_16LE),
        [0xfe, 0xff, ..] | [0, 1..=0xff, 0, 1..=0xff, ..] => Some(UTF_16BE),
        _ => None,
    }
}

/// Decodes the beginning of an input for sniffing, and replaces what is invalid.
pub(super) fn decode_lossy(beginning: &[u8]) -> Cow<'_, str> {
    detect_utf16(beginning).unwrap_or(UTF_8).decode_with_bom_removal(beginning).0
}

/// Builds the error for invalid UTF-8 at `offset`. `start` is the position of `bytes` in the input.
pub(super) fn invalid_encoding_error(bytes: &[u8], offset: usize, start: Position) -> InputError {
    let (before, rest) = bytes.split_at(offset.min(bytes.len()));
    let byte = rest.first().copied().unwrap_or_default();
    let error = InputError::new(format!(
        "neither YAML nor JSON: the byte 0x{byte:02x} is not text in UTF-8"
    ))
    .at(start.advanced_by(before));
    let control = |byte: &u8| *byte < b' ' && !byte.is_ascii_whitespace();
    if matches!(rest, [0, 1..=0x7f, 0, ..] | [0xff, 0xfe, ..] | [0xfe, 0xff, ..]) {
        error.with_hint(MIXED_ENCODING_HINT)
    } else if bytes.iter().any(control) {
        error.with_hint("give manifests as text, such as `kubectl get … -o yaml` prints")
    } else {
        let error = error.with_hint(
            "it is in a Windows code page, or another old encoding: save it as UTF-8, with `iconv -f WINDOWS-1252 -t UTF-8`, or \
             in Windows PowerShell with `Get-Content OLD | Set-Content -Encoding utf8 NEW`",
        );
        // A streaming caller has the start of the line, and attaches the excerpt itself.
        match start {
            Position::START => error.with_excerpt(&String::from_utf8_lossy(bytes), start),
            _ => error,
        }
    }
}
