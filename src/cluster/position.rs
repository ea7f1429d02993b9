//! Line and column positions for error messages.

/// A 1-based line and column. Columns count characters, not bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    pub line: u32,
    pub column: u32,
}

impl Position {
    pub(super) const START: Self = Self { line: 1, column: 1 };

    /// Returns the position after advancing over UTF-8 `bytes`.
    pub(super) fn advanced_by(self, bytes: &[u8]) -> Self {
        let characters =
            |bytes: &[u8]| saturating_u32(count_bytes(bytes, |byte| byte & 0xc0 != 0x80));
        let breaks = count_bytes(bytes, |byte| byte == b'\n');
        let last = match breaks {
            0 => None,
            _ => bytes.iter().rposition(|&byte| byte == b'\n'),
        };
        match last {
            None => Self { line: self.line, column: self.column.saturating_add(characters(bytes)) },
            Some(last) => Self {
                line: self.line.saturating_add(saturating_u32(breaks)),
                column: 1 + characters(&bytes[last + 1..]),
            },
        }
    }

    /// Converts a 1-based line and column relative to `self` into an absolute position.
    pub(super) fn resolve_relative(self, line: u64, column: u64) -> Self {
        let (line, column) = (saturating_u32(line).max(1), saturating_u32(column).max(1));
        let column = if line == 1 { self.column.saturating_add(column - 1) } else { column };
        Self { line: self.line.saturating_add(line - 1), column }
    }
}

/// Counts matching bytes. Summing chunks of 255 in a `u8` lets the compiler vectorize the loop.
fn count_bytes(bytes: &[u8], wanted: impl Fn(u8) -> bool) -> usize {
    let part = |part: &[u8]| part.iter().map(|&byte| u8::from(wanted(byte))).sum::<u8>();
    bytes.chunks(255).map(|bytes| usize::from(part(bytes))).sum()
}

fn saturating_u32(number: impl TryInto<u32>) -> u32 {
    number.try_into().unwrap_or(u32::MAX)
}
