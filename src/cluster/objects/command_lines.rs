//! The words of command lines that the rules read. A snapshot replaces all others with
//! placeholders, because they can hold secrets.
//!
//! The first placeholder of a line is `<hidden:NUMBER:CHECKSUM>`. Equal lines have the same number, so
//! they still compare. The checksum covers no credential, and lets a manifest find its own line.

use std::net::IpAddr;

use serde_json::Value;

use crate::text::credentials;

use super::extensions::url_origin;
use super::slim::expect_retained;
use super::template_digest::checksum;

/// The flags that a rule reads, besides those with which a program listens on a port.
const RETAINED_FLAGS: &[&str] = &[
    // The data directories of databases.
    "data-dir",
    "datadir",
    "dbpath",
    "storage.tsdb.path",
    "storageDataPath",
    // kured.
    "blocking-pod-selector",
    "concurrency",
    "drain-grace-period",
    "drain-pod-selector",
    "drain-timeout",
    "skip-wait-for-delete-timeout",
    // Leader election.
    "kube-leader-election-id",
    "leader-elect-resource-lock",
    "leader-election-namespace",
    "leader-election-type",
    // CSI drivers and autoscalers.
    "configmap",
    "drivername",
    "node-group-auto-discovery",
    "nodes",
    "target",
    // The control plane.
    "default-unreachable-toleration-seconds",
    "etcd-servers",
    "large-cluster-size-threshold",
    "node-eviction-rate",
    "node-monitor-grace-period",
    "node-monitor-period",
    "resource-quota-sync-period",
    "secondary-node-eviction-rate",
    "unhealthy-zone-threshold",
];

/// The flags that a rule reads, and that need no value.
const RETAINED_SWITCHES: &[&str] = &[
    "disable-force-detach-on-timeout",
    "enable-aggregator-routing",
    "enable-leader-election",
    "force-reboot",
    "ha-enable-leader-election",
    "kube-leader-election",
    "leader-elect",
    "leader-election",
];

/// The roles in which Milvus only caches its object store.
pub(crate) const MILVUS_CACHES: [&str; 2] = ["querynode", "indexnode"];

/// The part of vLLM's JSON argument that selects Mooncake.
pub(crate) const MOONCAKE_CONNECTOR: &str = "\"MooncakeConnector\"";

const PLACEHOLDER: &str = "<hidden";

/// Fails a test that asks for a flag which snapshots drop.
pub(crate) fn expect_retained_flag(flag: &str) {
    let name = flag.trim_start_matches('-');
    let is_retained = RETAINED_FLAGS.contains(&name) || RETAINED_SWITCHES.contains(&name);
    expect_retained(is_retained, name, "RETAINED_FLAGS");
}

/// Returns the seconds of a command that only sleeps.
pub(crate) fn sleep_seconds(command: &[String]) -> Option<u32> {
    let words: Vec<&str> = command.iter().flat_map(|word| word.split_whitespace()).collect();
    match words.as_slice() {
        [program, seconds] | [_, "-c", program, seconds]
            if program.rsplit('/').next() == Some("sleep") =>
        {
            seconds.trim_end_matches('s').parse().ok()
        }
        _ => None,
    }
}

/// Returns whether a flag may name a local port. `kubernetes::host_ports` decides if it does.
fn may_be_listen_address(flag: &str, value: &str) -> bool {
    let flag = flag.to_ascii_lowercase();
    let (host, port) = value.trim_prefix("tcp://").rsplit_once(':').unwrap_or(("", value));
    let is_local = ["", "*", "localhost"].contains(&host)
        || host.trim_matches(['[', ']']).parse::<IpAddr>().is_ok();
    is_local
        && port.parse::<u16>().is_ok()
        && ["port", "endpoint", "address", "addr", "bind", "listen"]
            .iter()
            .any(|ending| flag.ends_with(ending))
}

/// Returns what a snapshot keeps of the value of a flag, or `None` if it drops the flag.
fn retained_value(flag: &str, value: &str) -> Option<String> {
    let name = flag.strip_prefix('-')?.trim_prefix('-');
    let is_boolean = ["0", "1", "f", "t", "false", "true"].contains(&&*value.to_ascii_lowercase());
    if RETAINED_FLAGS.contains(&name) {
        let parts = value.split(',').map(|part| {
            if part.contains("://") { url_origin(part) } else { credentials::mask(part) }
        });
        return Some(parts.collect::<Vec<_>>().join(","));
    }
    let is_retained =
        RETAINED_SWITCHES.contains(&name) && is_boolean || may_be_listen_address(name, value);
    is_retained.then(|| value.to_owned())
}

/// Returns what a snapshot keeps of one word, apart from the value of the flag before it.
fn retained_word(word: &str, next: Option<&String>) -> Option<String> {
    if word.contains(MOONCAKE_CONNECTOR) {
        return Some(MOONCAKE_CONNECTOR.to_owned());
    }
    if let Some((flag, value)) = word.split_once('=')
        && let Some(value) = retained_value(flag, value)
    {
        return Some(format!("{flag}={value}"));
    }
    // The path of its socket names the driver of a CSI plugin.
    let is_socket = word.ends_with(".sock")
        && word.contains("/plugins/")
        && !word.contains(|character: char| character.is_whitespace() || character == '@');
    let is_retained = is_socket
        || MILVUS_CACHES.contains(&word)
        || word.starts_with('-') && RETAINED_SWITCHES.contains(&word.trim_start_matches('-'))
        || next.is_some_and(|next| retained_value(word, next).is_some());
    is_retained.then(|| word.to_owned())
}

fn line_checksum<'a>(words: impl IntoIterator<Item = &'a str>) -> String {
    let words: Vec<&str> = words.into_iter().collect();
    checksum(&format!("{} {}", words.len(), credentials::mask_arguments(words)))
}

/// Returns the checksum of a line that comes from a snapshot, which is empty with `--no-digests`.
fn stored_checksum<'a>(words: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let mut marks = words.into_iter().map(|word| word.trim_prefix("--"));
    let mark = marks.find_map(|word| word.strip_circumfix(PLACEHOLDER, '>')?.strip_prefix(':'))?;
    Some(mark.split_once(':').map_or_default(|(_, checksum)| checksum))
}

/// Returns a command line as a snapshot keeps it. `number` tells it from the other lines.
pub(crate) fn redact(words: &[String], number: usize, has_checksum: bool) -> Vec<String> {
    if sleep_seconds(words).is_some() {
        return words.to_vec();
    }

    let texts = || words.iter().map(String::as_str);
    let checksum = stored_checksum(texts()).map_or_else(|| line_checksum(texts()), str::to_owned);
    let mut mark = if has_checksum && !checksum.is_empty() {
        format!(":{number}:{checksum}")
    } else {
        format!(":{number}")
    };
    let mut kept = Vec::new();
    for (index, word) in words.iter().enumerate() {
        let flag = index.checked_sub(1).map_or_default(|before| words[before].as_str());
        let value = if word.starts_with('-') { None } else { retained_value(flag, word) };
        kept.push(value.or_else(|| retained_word(word, words.get(index + 1))).unwrap_or_else(
            || {
                // The flag before it must not take a hidden flag for its value.
                let dashes = if word.starts_with('-') { "--" } else { "" };
                format!("{dashes}{PLACEHOLDER}{}>", std::mem::take(&mut mark))
            },
        ));
    }
    // Only a part of a word was dropped, so no placeholder has the mark yet.
    if !mark.is_empty() && kept != words {
        kept.push(format!("--{PLACEHOLDER}{mark}>"));
    }
    kept
}

/// Gives a changed pod template the snapshot's form of each command line that has not changed.
pub(crate) fn keep_unchanged(template: &mut Value, old: &Value) {
    fn words(line: &Value) -> impl Iterator<Item = &str> {
        line.as_array().into_iter().flatten().filter_map(Value::as_str)
    }

    for list in ["/spec/containers", "/spec/initContainers"] {
        let containers = template.pointer_mut(list).and_then(Value::as_array_mut);
        for container in containers.into_iter().flatten() {
            let mut previous = old.pointer(list).and_then(Value::as_array).into_iter().flatten();
            let Some(previous) = previous.find(|old| old["name"] == container["name"]) else {
                continue;
            };
            for path in ["/command", "/args", "/lifecycle/preStop/exec/command"] {
                if let (Some(line), Some(stored)) =
                    (container.pointer_mut(path), previous.pointer(path))
                    && stored_checksum(words(stored))
                        .is_some_and(|checksum| checksum == line_checksum(words(line)))
                {
                    line.clone_from(stored);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn words(line: &str) -> Vec<String> {
        line.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn only_the_words_of_rules_are_kept() {
        for (line, expected) in [
            ("app --drain-timeout=10m --url=x", "<hidden:7> --drain-timeout=10m --<hidden>"),
            ("--leader-elect --token x", "--leader-elect --<hidden:7> <hidden>"),
            ("--leader-elect false --port 80", "--leader-elect false --port 80"),
            ("--leader-elect x", "--leader-elect <hidden:7>"),
            ("--db-address=db:5432 --addr=:80", "--<hidden:7> --addr=:80"),
            ("--etcd-servers=https://me:x@a:1/b", "--etcd-servers=https://a:1 --<hidden:7>"),
            ("/bin/sleep 5", "/bin/sleep 5"),
        ] {
            let redacted = redact(&words(line), 7, false);
            assert_eq!(redacted.join(" "), expected);
            assert_eq!(redact(&redacted, 7, true), redacted);
        }
    }

    #[test]
    fn a_manifest_finds_its_line_whatever_its_credentials() {
        let template =
            |args: &[String]| json!({"spec": {"containers": [{"name": "a", "args": args}]}});
        let stored = template(&redact(&words("--level=1 --token=a"), 0, true));
        assert_eq!(stored, template(&redact(&words("--level=1 --token=b"), 0, true)));

        for (line, is_same) in [("--level=1 --token=b", true), ("--level=2 --token=a", false)] {
            let mut manifest = template(&words(line));
            keep_unchanged(&mut manifest, &stored);
            assert_eq!(manifest == stored, is_same, "{line}");
        }
    }
}
