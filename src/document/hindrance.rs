//! What makes a way out impossible.

use std::fmt;

use serde::{Serialize, Serializer};

use crate::document::words::some_in_words;

/// A reason for which there is no way out, or none without downtime. In documents it is a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hindrance {
    /// Names of the workloads that it concerns; empty if the reason names its own subject.
    pub workloads: Vec<String>,
    pub why: String,
}

impl Hindrance {
    /// One for all workloads that have the same reason.
    pub fn grouped<'a>(all: impl Iterator<Item = &'a Self>) -> Vec<Self> {
        let mut groups: Vec<Self> = Vec::new();
        for one in all {
            match groups.iter_mut().find(|group| group.why == one.why) {
                Some(group) => group.workloads.extend_from_slice(&one.workloads),
                None => groups.push(one.clone()),
            }
        }
        groups
    }
}

impl From<String> for Hindrance {
    fn from(why: String) -> Self {
        Self { workloads: Vec::new(), why }
    }
}

impl fmt::Display for Hindrance {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.workloads.is_empty() {
            write!(formatter, "{}: ", some_in_words(&self.workloads, 2))?;
        }
        formatter.write_str(&self.why)
    }
}

impl Serialize for Hindrance {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
