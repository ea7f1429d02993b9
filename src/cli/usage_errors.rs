//! Replaces clap's misleading tips in usage errors.

use std::ffi::OsString;

use clap::error::{ContextKind, ContextValue, Error, ErrorKind};

use crate::text::escape;

/// Flags that select files, which the commands that change a cluster do not have.
const FILE_FLAGS: [&str; 4] = ["-f", "--filename", "--complete", "--with"];

/// Corrects the tips of a parse error. `words` is the whole command line.
pub(super) fn improve_error_tips(error: &mut Error, words: &[OsString]) {
    let tip = match error.kind() {
        ErrorKind::UnknownArgument => {
            // clap builds the usage line from the given arguments, which yields an invalid
            // combination when a flag is mistyped.
            error.remove(ContextKind::Usage);
            tip_for_flag(error, words)
        }
        ErrorKind::InvalidValue => tip_for_format(error),
        ErrorKind::InvalidSubcommand => tip_for_node_name(error, words),
        _ => None,
    };
    if let Some(tip) = tip {
        error.remove(ContextKind::SuggestedArg);
        error.remove(ContextKind::SuggestedSubcommand);
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
    }
}

fn tip_for_flag(error: &mut Error, words: &[OsString]) -> Option<String> {
    let flag = error.get(ContextKind::InvalidArg)?.to_string();
    // clap suggests `-- FLAG` where a command takes names, but no name starts with a dash.
    let clap_tip = error.get(ContextKind::Suggested).map(ToString::to_string);
    if clap_tip.is_some_and(|tip| tip.contains(&format!("-- {flag}"))) {
        error.remove(ContextKind::Suggested);
    }
    let has = |command: &str| words.iter().any(|word| word == command);
    match flag.as_str() {
        "-A" | "--all" if has("verify") || has("audit") => {
            return Some("'kubectl gpustack-ha audit' checks all namespaces by default".to_owned());
        }
        "-A" | "--all" if has("drain-preflight") || has("node-failure") => {
            return Some("all namespaces are always checked; --each checks every node".to_owned());
        }
        "-f" | "--filename" if words.get(1).is_some_and(|word| *word == *flag) => {
            return Some(format!("put {flag} after the command"));
        }
        _ => {}
    }
    let changes_a_cluster = words.iter().any(|word| word == "drain" || word == "failover-drill");
    (changes_a_cluster && FILE_FLAGS.contains(&flag.as_str())).then(|| {
        format!(
            "this command works on a live cluster. For a prediction with {flag}, use \
                'kubectl gpustack-ha drain-preflight'"
        )
    })
}

fn tip_for_format(error: &mut Error) -> Option<String> {
    let value = error.get(ContextKind::InvalidValue)?.to_string();
    ["jsonpath", "go-template", "custom-columns"]
        .iter()
        .find(|format| value.starts_with(*format))?;
    error.remove(ContextKind::SuggestedValue);
    Some("to select fields, pipe '-o json' into jq, such as: -o json | jq -r .verdict".to_owned())
}

fn tip_for_node_name(error: &Error, words: &[OsString]) -> Option<String> {
    let word = error.get(ContextKind::InvalidSubcommand)?.to_string();
    if ["status", "check", "report"].contains(&word.as_str()) {
        return Some("to check the whole cluster, run 'kubectl gpustack-ha audit'".to_owned());
    }
    if ["get", "describe", "list", "show"].contains(&word.as_str()) {
        let object =
            words.iter().skip_while(|own| **own != *word).nth(1).and_then(|object| object.to_str());
        let view = match object.unwrap_or_default().trim_end_matches('s') {
            "pdb" | "poddisruptionbudget" => "pdb",
            "lease" => "leases",
            "gpu" => "gpu",
            _ => "placement",
        };
        return Some(format!("the views need no '{word}': run 'kubectl gpustack-ha {view}'"));
    }
    let is_typo = error.get(ContextKind::SuggestedSubcommand).is_some()
        && word.chars().all(|character| character.is_ascii_lowercase() || character == '-');
    let is_nested = words.iter().any(|word| word == "values" || word == "help");
    (!is_typo && !is_nested).then(|| {
        let node = escape(&word, false);
        format!("if that is a node, run 'kubectl gpustack-ha drain-preflight {node}'")
    })
}
