//! Builds test snapshots from YAML.

use serde::Deserialize;

use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::switches;

/// Builds a complete snapshot that contains exactly these objects.
pub(crate) fn snapshot(yaml: &str) -> Snapshot {
    let mut snapshot = snapshot_without(&[], yaml);
    snapshot.complete = true;
    snapshot
}

/// Builds a snapshot of these objects in which the given kinds were not read.
pub(crate) fn snapshot_without(kinds: &[Kind], yaml: &str) -> Snapshot {
    let mut snapshot = Snapshot::default();
    for value in serde_yaml::Deserializer::from_str(yaml) {
        let value = serde_yaml::Value::deserialize(value).unwrap();
        if value.is_null() {
            continue;
        }
        let text = |key: &str| {
            value.get(key).and_then(serde_yaml::Value::as_str).unwrap_or_default().to_owned()
        };
        let kind = Kind::from_type_meta(&text("apiVersion"), &text("kind"))
            .unwrap_or_else(|| panic!("unknown kind {}", text("kind")));
        snapshot.objects.insert(kind, value).unwrap();
    }
    for kind in Kind::ALL.iter().filter(|kind| !kinds.contains(kind)) {
        snapshot.objects.record_coverage(*kind, Scope::Cluster, Ok(()));
    }
    snapshot.objects.sort_and_dedup();
    snapshot
}

/// Returns the number of cases of a seeded sweep. Plain `cargo test` takes a fifth of them.
pub(crate) fn sweep_size(whole: u64) -> u64 {
    let is_whole = switches::SWEEPS.is_on() || switches::ALL.is_on();
    if is_whole { whole } else { whole / 5 }
}
