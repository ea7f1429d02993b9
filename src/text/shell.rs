//! Shell quoting for commands that the user may paste.

use std::borrow::Cow;

use super::{escape, is_printable_at, split_arguments};

/// Quotes a word for a POSIX shell, unless it is safe as it is.
pub(crate) fn shell_quote(word: &str) -> String {
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || b"_@%+=:,./-".contains(&byte);
    if !word.is_empty() && word.bytes().all(plain) {
        word.to_owned()
    } else {
        format!("'{}'", word.replace('\'', r"'\''"))
    }
}

/// Makes a command line safe to display. A word with unsafe characters is rewritten as `$'…'`,
/// which bash and zsh decode, so the pasted command keeps its meaning.
pub(crate) fn escape_command(command: &str, ascii: bool) -> Cow<'_, str> {
    if let Cow::Borrowed(command) = escape(command, ascii) {
        return Cow::Borrowed(command);
    }
    let words = split_arguments(command).into_iter().map(|word| match escape(word, ascii) {
        Cow::Borrowed(word) => Cow::Borrowed(word),
        Cow::Owned(_) => Cow::Owned(ansi_c_quote(&shell_unquote(word), ascii)),
    });
    Cow::Owned(words.collect::<Vec<_>>().join(" "))
}

/// Reverses [`shell_quote`]. Text that is not one word stays as it is.
pub(crate) fn shell_unquote(word: &str) -> String {
    match shlex::split(word).as_deref() {
        Some([text]) => text.clone(),
        _ => word.to_owned(),
    }
}

/// Quotes text as `$'…'`, with Unicode escapes for unsafe characters.
fn ansi_c_quote(text: &str, ascii: bool) -> String {
    let mut word = "$'".to_owned();
    for (index, character) in text.char_indices() {
        if is_printable_at(text, index, character, ascii) && !matches!(character, '\'' | '\\') {
            word.push(character);
        } else if let Ok(code) = u16::try_from(u32::from(character)) {
            word.push_str(&format!("\\u{code:04x}"));
        } else {
            word.push_str(&format!("\\U{:08x}", u32::from(character)));
        }
    }
    word.push('\'');
    word
}

#[cfg(test)]
mod tests {
    use super::{escape_command, shell_quote};

    #[test]
    fn escaped_words_round_trip_through_bash() {
        let line = |name: &str| {
            let words = ["kubectl", "delete", "pod", name, "-n", "it's"];
            words.map(shell_quote).join(" ")
        };
        assert_eq!(
            escape_command(&line("größer"), false),
            r"kubectl delete pod 'größer' -n 'it'\''s'"
        );
        for (name, ascii, word) in [
            ("größer", true, r"$'gr\u00f6\u00dfer'"),
            ("a b\u{1b}[2J", false, r"$'a b\u001b[2J'"),
            ("it's\\\u{202e}", false, r"$'it\u0027s\u005c\u202e'"),
            ("🙂", true, r"$'\U0001f642'"),
            ("##[error]x", false, r"$'\u0023#[error]x'"),
        ] {
            assert_eq!(
                escape_command(&line(name), ascii),
                format!(r"kubectl delete pod {word} -n 'it'\''s'")
            );
            if let Ok(output) = std::process::Command::new("bash")
                .env("LC_ALL", "C.UTF-8")
                .args(["-c", &format!("printf %s {word}")])
                .output()
            {
                assert_eq!(String::from_utf8(output.stdout).unwrap(), name);
            }
        }
    }

    #[test]
    fn quotes_only_what_needs_it() {
        assert_eq!(shell_quote("cp-1.example.com"), "cp-1.example.com");
        assert_eq!(shell_quote("arn:aws:eks:eu:1:cluster/x"), "arn:aws:eks:eu:1:cluster/x");
        assert_eq!(shell_quote(""), "''");
        assert_eq!(shell_quote("a b"), "'a b'");
        assert_eq!(shell_quote("it's $(x)"), r"'it'\''s $(x)'");
        assert_eq!(shell_quote("~/k"), "'~/k'");
    }
}
