//! The parts that the scripts of `drain-plan` and `drain-preflight` share.

use std::hash::{DefaultHasher, Hasher};

use jiff::Timestamp;

use crate::document::header::Header;
use crate::document::preflight::DrainCall;
use crate::text::{escape, shell};

/// Returns a unique id for a script, so that it never resumes another plan.
pub(super) fn run_id(read_at: Option<&str>, definitions: &str) -> String {
    // `kubectl get` output has no timestamp, so use the current time to keep the name unique.
    let time = read_at.map_or_else(|| Timestamp::now().to_string(), str::to_owned);
    let mut hasher = DefaultHasher::new();
    hasher.write(time.as_bytes());
    hasher.write(definitions.as_bytes());
    let digits: String = time.chars().filter(char::is_ascii_digit).take(14).collect();
    format!("{digits}-{:08x}", hasher.finish() >> 32)
}

/// Defines `ha`, which runs `command` with the flags of the drain. It stays on one cluster even if the
/// current context changes while the script runs.
pub(super) fn plugin_function(header: &Header, call: &DrainCall, command: &str) -> String {
    let mut text = String::new();
    let mut flags = call.kubectl.get(1..).unwrap_or_default().to_vec();
    for (secret, flag) in [("TOKEN", "--token"), ("PASSWORD", "--password")] {
        if flags.iter().any(|word| word.starts_with(&format!("{flag}="))) {
            text.push_str(&format!(
                "# It is not written down here, as it is a secret.\n: \"${{{secret}:?set {secret} \
                    to what the plugin was given as {flag}}}\"\n"
            ));
        }
    }
    let given = flags.iter().any(|word| {
        ["--context", "--server"]
            .iter()
            .any(|flag| word == flag || word.starts_with(&format!("{flag}=")))
    });
    let live = header.source == "live";
    if live
        && !given
        && let Some(context) = &header.cluster.context
    {
        flags.push(format!("--context={}", shell_quote(context)));
    }
    let kubectl = [&["kubectl".to_owned()], flags.as_slice()].concat().join(" ");
    if !live && !given {
        // A plan made from files has no context, so pin the one that is current at startup.
        text.push_str(&format!(
            "CONTEXT=$({kubectl} config current-context 2> /dev/null || true)\n"
        ));
        flags.push(r#"${CONTEXT:+"--context=$CONTEXT"}"#.to_owned());
    }
    let flags: String = flags.iter().map(|flag| format!(" {flag}")).collect();

    let drain = quote_all(&call.flags);
    let waits =
        r#"${STUCK_AFTER:+"--stuck-after=$STUCK_AFTER"} ${LOAD_TIME:+"--load-time=$LOAD_TIME"}"#;
    format!("{text}ha() {{\n  {command} --yes{flags} {drain} \\\n    {waits}\n}}\n")
}

pub(super) fn comment(text: &str) -> String {
    format!("# {}", escape(text, false))
}

pub(super) fn quote_all(words: &[String]) -> String {
    words.iter().map(|word| shell_quote(word)).collect::<Vec<_>>().join(" ")
}

/// Quotes a word, and escapes control characters so that the script is safe to display.
pub(super) fn shell_quote(word: &str) -> String {
    shell::escape_command(&shell::shell_quote(word), false).into_owned()
}
