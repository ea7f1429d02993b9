//! Which chart values are for: the operator's own, or GPUStack's, which carries it.

use crate::gpustack::setting::{CARRIED_BELOW, Home};

use super::reader::{Data, Entry, Map, Node};

/// The key below which GPUStack's chart has the values of the operator's.
const CARRIED: &str = "gpustack-operator";

/// Keys that GPUStack's chart has, and the operator's has not.
const GPUSTACKS: [&str; 3] = ["higress-core", "higressPlugins", "server"];

/// A chart of GPUStack's.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Of {
    /// Nobody said; the keys tell.
    #[default]
    Unknown,
    Operator,
    /// GPUStack's own.
    Gpustack,
}

/// A release, as far as its file tells.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Release {
    /// Its chart.
    pub of: Of,
    /// Where the operator's keys stand, and for which version of its chart.
    pub home: Home,
    /// What is set beside them, for GPUStack's chart.
    pub beside: Map,
    /// Other sources of values that the release names, and that were not given.
    pub more: Vec<String>,
}

impl Of {
    /// The chart of a name, an address or a path.
    pub fn named(text: &str) -> Option<Self> {
        let has = |name: &str| text.contains(name);
        match () {
            () if has("gpustack-operator") => Some(Self::Operator),
            () if has("gpustack") => Some(Self::Gpustack),
            () => None,
        }
    }
}

/// Takes the operator's values out of those of its release.
pub fn of_operator(mut root: Map, release: &mut Release) -> Map {
    let carries = match release.of {
        Of::Operator => false,
        Of::Gpustack => true,
        Of::Unknown => {
            root.get(CARRIED).is_some_and(|entry| entry.value.map().is_some())
                || GPUSTACKS.iter().any(|key| root.get(key).is_some())
        }
    };
    if !carries {
        return root;
    }
    release.home.below = CARRIED_BELOW;
    // Without one of GPUStack's own keys another chart may carry both.
    if GPUSTACKS.iter().any(|key| root.get(key).is_some()) {
        release.of = Of::Gpustack;
    }
    let place = root.entries.iter().position(|entry| entry.key == CARRIED);
    let mut own = match place.map(|place| root.entries.remove(place)) {
        Some(Entry { value: Node { data: Data::Map(map), .. }, .. }) => map,
        _ => Map::default(),
    };
    // What a chart has there, the charts that it carries have too, and it wins.
    if let Some(global) = root.get("global") {
        own.merge(Map { entries: vec![global.clone()], lost: Vec::new() });
    }
    release.beside = root;
    own
}
