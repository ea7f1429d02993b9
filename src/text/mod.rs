//! Escapes, measures, truncates and wraps text for a terminal.
//!
//! Names and messages come from the cluster or from files, so they may contain anything. Every
//! renderer passes them through [`escape`] before measuring them. [`json`] and [`shell`] escape
//! the same characters in a way that preserves a JSON value or a shell word.
//!
//! Foreign text enters an answer as [`quoted::Quoted`], which drops its [`credentials`].
//!
//! The other modules are small helpers: [`stderr`] writes to standard error, [`excerpt`] underlines
//! part of a source line, [`markdown`] parses the built-in Markdown, [`scalar`] resolves YAML 1.1
//! scalars, [`duration`] parses durations, and [`suggest`] corrects misspelled names.

pub(crate) mod credentials;
pub(crate) mod duration;
pub(crate) mod excerpt;
pub mod json;
pub(crate) mod markdown;
pub mod quoted;
pub(crate) mod scalar;
pub(crate) mod shell;
pub(crate) mod stderr;
pub(crate) mod suggest;

use std::borrow::Cow;

use unicode_width::UnicodeWidthChar;

/// Returns whether a terminal displays the character as itself, in its own cell.
///
/// Control characters act on the terminal. Direction marks, joiners and other zero-width characters
/// change how their neighbors look. The listed ones behave like that despite having a width.
pub(crate) fn is_printable(character: char) -> bool {
    !matches!(character, '\u{115f}' | '\u{2028}' | '\u{2029}' | '\u{fff9}'..='\u{fffb}')
        && character.width().is_some_and(|width| width > 0)
}

/// Returns whether `text` starts with something that a CI log would interpret as a command.
///
/// `##[warning]` and `##vso[…]` work anywhere in a line. `::warning::` works only at the start of
/// one, but wrapping can put any word there. The `::` of an IPv6 address does not count.
fn starts_with_ci_command(text: &str) -> bool {
    match text.as_bytes() {
        [b'#', b'#', next, ..] => *next == b'[' || next.is_ascii_alphabetic(),
        [b':', b':', rest @ ..] => {
            let mut word =
                rest.iter().take_while(|byte| byte.is_ascii_alphabetic() || **byte == b'-');
            // A letter after `f` cannot be a hex digit of an address.
            word.any(|byte| byte.to_ascii_lowercase() > b'f')
        }
        _ => false,
    }
}

/// Returns whether the character at byte offset `index` can be printed without escaping.
pub(crate) fn is_printable_at(text: &str, index: usize, character: char, ascii: bool) -> bool {
    is_printable(character)
        && (!ascii || character.is_ascii())
        && !starts_with_ci_command(&text[index..])
}

/// Returns whether the text is printable ASCII that needs no escaping. This is the fast path for
/// nearly all input.
fn is_harmless_ascii(text: &[u8]) -> bool {
    let pairs = text.iter().zip(text.iter().skip(1));
    text.iter().all(|byte| matches!(byte, b' '..=b'~'))
        && !pairs.into_iter().any(|(one, next)| one == next && matches!(one, b'#' | b':'))
}

/// Escapes everything that could act on a terminal or a CI log, in the form `\u{1b}`. With `ascii`,
/// also escapes all non-ASCII characters.
pub fn escape(text: &str, ascii: bool) -> Cow<'_, str> {
    if is_harmless_ascii(text.as_bytes())
        || text
            .char_indices()
            .all(|(index, character)| is_printable_at(text, index, character, ascii))
    {
        return Cow::Borrowed(text);
    }
    let mut escaped = String::with_capacity(text.len() + 16);
    for (index, character) in text.char_indices() {
        if is_printable_at(text, index, character, ascii) {
            escaped.push(character);
        } else {
            escaped.extend(character.escape_unicode());
        }
    }
    Cow::Owned(escaped)
}

/// Returns the display width of the text in terminal columns.
pub fn width(text: &str) -> usize {
    text.chars().map(char_width).sum()
}

fn char_width(character: char) -> usize {
    character.width().unwrap_or(0)
}

/// Returns the length in bytes of the longest prefix that fits in `columns`.
fn fitting_prefix_len(text: &str, columns: usize) -> usize {
    let mut used = 0;
    for (index, character) in text.char_indices() {
        used += char_width(character);
        if used > columns {
            return index;
        }
    }
    text.len()
}

/// Shortens text to `columns` by replacing its middle with an ellipsis. Both ends of a Kubernetes
/// name matter: the start says what it is, and the end says which instance.
pub(crate) fn truncate_middle(text: &str, columns: usize, ascii: bool) -> String {
    if width(text) <= columns {
        return text.to_owned();
    }
    let ellipsis = if ascii { "..." } else { "…" };
    let Some(room) = columns.checked_sub(width(ellipsis)).filter(|room| *room > 0) else {
        return text[..fitting_prefix_len(text, columns)].to_owned();
    };
    let mut tail = String::new();
    let mut left = room / 2;
    for character in text.chars().rev() {
        match left.checked_sub(char_width(character)) {
            Some(rest) => left = rest,
            None => break,
        }
        tail.insert(0, character);
    }
    let head = &text[..fitting_prefix_len(text, room - width(&tail))];
    format!("{head}{ellipsis}{tail}")
}

/// Wraps prose at spaces into lines of at most `columns`. A word that is too long is broken after a
/// separator such as `.` or `/`, or else at the end of the line.
pub fn wrap(text: &str, columns: usize) -> Vec<String> {
    let columns = columns.max(1);
    let mut lines = Vec::new();
    let mut line = String::new();
    let mut used = 0;
    let mut words = text.split(' ').filter(|word| !word.is_empty()).peekable();
    while let Some(mut word) = words.next() {
        let needed = width(word);
        // A flag stays on the line of its value, and a number on that of its unit.
        let value = match words.peek() {
            Some(next) if word.starts_with('-') || is_unit(next) => 1 + width(next),
            _ => 0,
        };
        if used > 0 && used + 1 + needed + value <= columns {
            line.push(' ');
            line.push_str(word);
            used += 1 + needed;
            continue;
        }
        if used > 0 {
            lines.push(std::mem::take(&mut line));
        }
        loop {
            let fits = fitting_prefix_len(word, columns);
            if fits == word.len() {
                break;
            }
            // Always consume one character, even if it is wider than the line.
            let fits = fits.max(word.chars().next().map_or(0, char::len_utf8));
            let end = word[..fits].rfind(['.', '/', ',', '=']).map_or(fits, |index| index + 1);
            lines.push(word[..end].to_owned());
            word = &word[end..];
        }
        line.push_str(word);
        used = width(word);
    }
    if used > 0 {
        lines.push(line);
    }
    lines
}

/// Wraps a shell command to `columns` so that it can still be pasted. Lines break between arguments
/// and end in a backslash. An argument that is too long is not split.
pub(crate) fn wrap_command(command: &str, columns: usize) -> Vec<String> {
    const INDENT: &str = "  ";
    if width(command) <= columns {
        return vec![command.to_owned()];
    }
    // A backslash does not continue a comment, so the shell would run the next line.
    if let Some(comment) = command.strip_prefix("# ") {
        let lines = wrap(comment, columns.saturating_sub(2));
        return lines.iter().map(|line| format!("# {line}")).collect();
    }
    let mut lines: Vec<String> = Vec::new();
    let room = columns.saturating_sub(INDENT.len() + 2);
    for argument in unbreakable_parts(command, room) {
        let argument = argument.as_str();
        match lines.last_mut() {
            // Reserve one space before the argument, and a space and a backslash after it.
            Some(line) if width(line) + 1 + width(argument) + 2 <= columns => {
                line.push(' ');
                line.push_str(argument);
            }
            Some(line) => {
                line.push_str(" \\");
                lines.push(format!("{INDENT}{argument}"));
            }
            None => lines.push(argument.to_owned()),
        }
    }
    lines
}

/// Splits a command where a line may break. A flag stays with its value and `&&` with the argument
/// before it, unless a break lets that value fit in `columns`.
fn unbreakable_parts(command: &str, columns: usize) -> Vec<String> {
    let mut parts: Vec<String> = Vec::new();
    let mut after_flag = false;
    for argument in split_arguments(command) {
        let is_flag = argument.starts_with('-') && argument != "-";
        let joins_previous = argument == "&&" || after_flag && !is_flag;
        match parts.last_mut() {
            Some(part)
                if joins_previous
                    && (width(part) + 1 + width(argument) <= columns
                        || width(argument) > columns
                        || argument == "&&" && width(part) > columns) =>
            {
                part.push(' ');
                part.push_str(argument);
            }
            _ => parts.push(argument.to_owned()),
        }
        after_flag = is_flag && !argument.contains('=');
    }
    parts
}

/// Splits a line at each `&&` that is not quoted.
pub(crate) fn split_chain(line: &str) -> Vec<String> {
    let arguments = split_arguments(line);
    arguments.split(|argument| *argument == "&&").map(|command| command.join(" ")).collect()
}

/// Splits a command into its arguments, keeping quotes and backslashes as written.
pub(crate) fn split_arguments(command: &str) -> Vec<&str> {
    let mut arguments = Vec::new();
    let mut start = 0;
    let mut quote = None;
    let mut escaped = false;
    for (index, character) in command.char_indices() {
        match (quote, character) {
            _ if escaped => escaped = false,
            (None | Some('"'), '\\') => escaped = true,
            (Some(open), _) if open == character => quote = None,
            (Some(_), _) => {}
            (None, '\'' | '"') => quote = Some(character),
            (None, ' ') => {
                arguments.push(&command[start..index]);
                start = index + 1;
            }
            (None, _) => {}
        }
    }
    arguments.push(&command[start..]);
    arguments.retain(|argument| !argument.is_empty());
    arguments
}

fn is_unit(word: &str) -> bool {
    matches!(word.trim_end_matches(['.', ',', ')']), "s" | "min" | "h")
}

/// Returns words such as "zone a", or only the name if that says it already.
pub(crate) fn name_zone(zone: &str) -> String {
    if zone.starts_with("zone") { zone.to_owned() } else { format!("zone {zone}") }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_zone_is_called_a_zone_once() {
        assert_eq!(["east", "zone-a"].map(name_zone), ["zone east", "zone-a"]);
    }

    #[test]
    fn wrapping_keeps_a_flag_with_its_value_and_a_number_with_its_unit() {
        assert_eq!(wrap("use -o wide", 8), ["use", "-o wide"]);
        assert_eq!(wrap("(about 5 s).", 9), ["(about", "5 s)."]);
    }

    #[test]
    fn a_chain_is_split_only_outside_of_quotes() {
        assert_eq!(split_chain("echo 'a && b' && read -r _"), ["echo 'a && b'", "read -r _"]);
    }

    #[test]
    fn plain_text_is_unchanged() {
        for text in [
            "kueue-controller-manager-74f7d7bd55-gq6tc",
            "spread (1 here, 0 on cp-1)",
            "größer",
            "名前",
            "🙂",
        ] {
            assert!(matches!(escape(text, false), Cow::Borrowed(same) if same == text));
        }
    }

    #[test]
    fn escapes_terminal_control_characters() {
        assert_eq!(escape("a\u{1b}[2Jb", false), "a\\u{1b}[2Jb");
        assert_eq!(escape("a\nb\r\tc\0", false), "a\\u{a}b\\u{d}\\u{9}c\\u{0}");
        assert_eq!(escape("\u{9b}31m\u{7f}", false), "\\u{9b}31m\\u{7f}");
        for mark in "\u{61c}\u{200b}\u{200c}\u{200d}\u{200e}\u{200f}\u{202a}\u{202e}\u{2028}\u{2029}\u{2066}\u{2069}\u{feff}\u{ad}\u{115f}\u{3164}\u{ffa0}\u{fff9}\u{fffb}\u{fe0f}\u{e0041}".chars() {
            let text = format!("a{mark}b");
            assert_eq!(escape(&text, false), format!("a\\u{{{:x}}}b", u32::from(mark)));
        }
        assert_eq!(escape("größer", true), "gr\\u{f6}\\u{df}er");
    }

    #[test]
    fn escapes_ci_log_commands() {
        for (text, shown) in [
            ("web ::warning::x", "web \\u{3a}:warning\\u{3a}:x"),
            ("::ADD-MASK::x", "\\u{3a}:ADD-MASK\\u{3a}:x"),
            ("a ##[warning]b", "a \\u{23}#[warning]b"),
            ("##vso[task.x]", "\\u{23}#vso[task.x]"),
        ] {
            assert_eq!(escape(text, false), shown);
        }
        for text in ["fd00::cafe", "::1", "[::]:443", "## 3", "#12", "a: b"] {
            assert_eq!(escape(text, false), text);
        }
    }

    #[test]
    fn names_are_cut_in_the_middle() {
        assert_eq!(
            truncate_middle("gpustack-operator-worker-645ff7d7c5-dv2rt", 21, false),
            "gpustack-o…d7c5-dv2rt"
        );
        assert_eq!(
            truncate_middle("gpustack-operator-worker-645ff7d7c5-dv2rt", 21, true),
            "gpustack-...7c5-dv2rt"
        );
        assert_eq!(truncate_middle("abc", 3, false), "abc");
        assert_eq!(truncate_middle("abcd", 1, false), "a");
        assert_eq!(truncate_middle("名前名前", 6, false), "名…前");
    }

    #[test]
    fn long_words_are_broken_between_their_parts() {
        assert_eq!(
            wrap("set csi-driver-nfs.controller.topologySpreadConstraints", 30),
            ["set", "csi-driver-nfs.controller.", "topologySpreadConstraints"]
        );
        assert_eq!(wrap("abcdefgh", 5), ["abcde", "fgh"]);
        // Wrapping must take linear time, so a line must not measure the rest of the word.
        assert_eq!(wrap(&"w".repeat(4_000_000), 40).len(), 100_000);
    }

    #[test]
    fn commands_are_broken_between_arguments() {
        let command = r#"kubectl --context "a b" patch pdb x -p '{"spec": {"minAvailable": 1}}'"#;
        assert_eq!(wrap_command(command, 200), [command]);
        assert_eq!(
            wrap_command(command, 40),
            [r#"kubectl --context "a b" patch pdb x \"#, r#"  -p '{"spec": {"minAvailable": 1}}'"#]
        );
    }

    #[test]
    fn every_line_of_a_wrapped_comment_is_a_comment() {
        assert_eq!(
            wrap_command("# the data in /data is deleted", 16),
            ["# the data in", "# /data is", "# deleted"]
        );
    }

    proptest! {
        #[test]
        fn escaped_text_has_only_plain_characters(text in any::<String>(), ascii in any::<bool>()) {
            let shown = escape(&text, ascii);
            prop_assert!(shown.chars().all(|character| is_printable(character) && (!ascii || character.is_ascii())));
        }

        #[test]
        fn output_fits_the_requested_width(text in any::<String>(), columns in 2_usize..80) {
            let text = escape(&text, false).into_owned();
            prop_assert!(width(&truncate_middle(&text, columns, false)) <= columns);
            for line in wrap(&text, columns) {
                prop_assert!(width(&line) <= columns);
            }
        }

        #[test]
        fn wrapping_loses_nothing(text in any::<String>(), columns in 2_usize..80) {
            let text = escape(&text, false).into_owned();
            let squeezed = |text: &str| text.replace(' ', "");
            prop_assert_eq!(squeezed(&wrap(&text, columns).concat()), squeezed(&text));
        }
    }
}
