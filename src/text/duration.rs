//! Parses durations in the syntax of kubectl's flags.

use std::time::Duration;

/// Parses a Go duration such as `1m30s` or `1.5h`. Returns `None` if it is invalid, negative or
/// overflows.
pub(crate) fn parse_go_duration(text: &str) -> Option<Duration> {
    let parsed: kube::core::Duration = text.parse().ok()?;
    // Unlike Go, kube reads a missing number as zero.
    let has_number = text.contains(|character: char| character.is_ascii_digit());
    (has_number && !parsed.is_negative()).then(|| parsed.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_only_what_can_be_waited_for() {
        for (text, millis) in [("0", 0), ("+1m30s", 90_000), ("1.5h", 5_400_000), ("20ms", 20)] {
            assert_eq!(parse_go_duration(text), Some(Duration::from_millis(millis)), "{text}");
        }
        for text in ["", "+", "-", "-1s", "1m-5s", "5", "s", "1d", "1 s", "99999999999999999999h"] {
            assert_eq!(parse_go_duration(text), None, "{text}");
        }
    }
}
