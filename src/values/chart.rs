//! Detects which chart a set of values is for: the operator chart, or the GPUStack chart that
//! includes it as a subchart.

use crate::gpustack::setting::{CARRIED_BELOW, Home};

use super::reader::{Data, Entry, Map, Node};

/// The key under which the GPUStack chart nests the operator chart's values.
const SUBCHART_KEY: &str = "gpustack-operator";

/// Top-level keys that only the GPUStack chart has.
const GPUSTACK_ONLY_KEYS: [&str; 3] = ["higress-core", "higressPlugins", "server"];

/// The chart that a release installs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Of {
    /// The chart is not stated, so it is detected from the keys.
    #[default]
    Unknown,
    Operator,
    /// The GPUStack chart, which includes the operator chart.
    Gpustack,
}

/// What the input files reveal about a Helm release.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Release {
    /// The chart that the release installs.
    pub of: Of,
    /// The key prefix of the operator's values, and the operator chart's version.
    pub home: Home,
    /// The parent chart's own values, outside the operator's key.
    pub beside: Map,
    /// Other value sources that the release refers to, but that were not given as input.
    pub more: Vec<String>,
}

impl Of {
    /// Identifies the chart from a name, URL or path.
    pub fn named(text: &str) -> Option<Self> {
        let has = |name: &str| text.contains(name);
        match () {
            () if has("gpustack-operator") => Some(Self::Operator),
            () if has("gpustack") => Some(Self::Gpustack),
            () => None,
        }
    }
}

/// Extracts the operator chart's values from a release's values, and updates `release` with what
/// was detected.
pub fn extract_operator_values(mut root: Map, release: &mut Release) -> Map {
    let carries = match release.of {
        Of::Operator => false,
        Of::Gpustack => true,
        Of::Unknown => {
            root.get(SUBCHART_KEY).is_some_and(|entry| entry.value.map().is_some())
                || GPUSTACK_ONLY_KEYS.iter().any(|key| root.get(key).is_some())
        }
    };
    if !carries {
        return root;
    }
    release.home.below = CARRIED_BELOW;
    // Without a GPUStack-only key, the parent could be any umbrella chart.
    if GPUSTACK_ONLY_KEYS.iter().any(|key| root.get(key).is_some()) {
        release.of = Of::Gpustack;
    }
    let place = root.entries.iter().position(|entry| entry.key == SUBCHART_KEY);
    let mut own = match place.map(|place| root.entries.remove(place)) {
        Some(Entry { value: Node { data: Data::Map(map), .. }, .. }) => map,
        _ => Map::default(),
    };
    // Helm passes `global` down to subcharts, and the parent's values take precedence.
    if let Some(global) = root.get("global") {
        own.merge(Map { entries: vec![global.clone()], lost: Vec::new() });
    }
    release.beside = root;
    own
}
