//! Renders `-o name`.

use std::io::{self, Write};

use crate::text::is_printable_at;

/// Writes one name per line.
///
/// Escapes characters such as spaces and quotes, which `xargs` and shells would interpret.
/// Kubernetes names cannot contain them, but names in an input file can.
///
/// # Errors
/// Fails if writing to `out` fails.
pub(crate) fn write(names: &[String], out: &mut dyn Write) -> io::Result<()> {
    for name in names {
        let mut line = String::with_capacity(name.len() + 1);
        for (index, character) in name.char_indices() {
            if is_printable_at(name, index, character, false)
                && !character.is_whitespace()
                && !r#"'"\"#.contains(character)
            {
                line.push(character);
            } else {
                line.extend(character.escape_unicode());
            }
        }
        writeln!(out, "{line}")?;
    }
    Ok(())
}
