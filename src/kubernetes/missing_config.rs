//! Follows a Secret or a ConfigMap that one pod reports as missing to all workloads that need it.

use std::fmt;

use crate::cluster::objects::{Pod, PodTemplate};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::readiness::{NeverReady, config_error};
use crate::kubernetes::workloads::{self, WorkloadKey};

const KINDS: [&str; 2] = ["Secret", "ConfigMap"];

/// A Secret, a ConfigMap or one of their keys that a kubelet cannot find.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MissingConfig<'a> {
    pub kind: &'static str,
    pub namespace: &'a str,
    pub name: &'a str,
    /// `None` if the whole object is missing.
    pub key: Option<&'a str>,
}

impl<'a> MissingConfig<'a> {
    /// The kubelet tries again at every sync, so its report is current while it responds.
    pub(crate) fn reported_by(snapshot: &Snapshot, pod: &'a Pod) -> Option<Self> {
        let error = config_error(pod)?;
        if !snapshot.is_kubelet_responsive(pod) {
            return None;
        }
        Self::from_message(&pod.metadata.namespace, error.message.unshortened())
    }

    /// Only the text names the object (`pkg/kubelet/kubelet_pods.go`, makeEnvironmentVariables).
    fn from_message(namespace: &'a str, message: &'a str) -> Option<Self> {
        let (kind, name, key) = match message.strip_prefix("couldn't find key ") {
            Some(rest) => {
                let (key, object) = rest.split_once(" in ")?;
                let (kind, path) = object.split_once(' ')?;
                (kind, path.split_once('/')?.1, Some(key))
            }
            None => {
                let (kind, name) = message.strip_suffix("\" not found")?.split_once(" \"")?;
                (kind, name, None)
            }
        };
        let kind = KINDS.into_iter().find(|own| own.eq_ignore_ascii_case(kind))?;
        Some(Self { kind, namespace, name, key })
    }

    /// Returns all reports, each with its pod.
    pub(crate) fn all(snapshot: &'a Snapshot) -> impl Iterator<Item = (&'a Pod, Self)> {
        let waiting = snapshot.pods.cached_original_pods(|pod: &Pod| config_error(pod).is_some());
        waiting.filter_map(|pod| Some((pod, Self::reported_by(snapshot, pod)?)))
    }

    /// Returns something that a workload needs, and that a pod of any workload reports as missing.
    pub(crate) fn needed_by(snapshot: &'a Snapshot, key: &WorkloadKey) -> Option<Self> {
        // Most clusters have no report, which is quicker to see than the template.
        Self::all(snapshot).next()?;
        Self::in_template(snapshot, &key.namespace, workloads::pod_template(snapshot, key)?)
    }

    /// Like [`Self::needed_by`], for any template.
    pub(crate) fn in_template(
        snapshot: &'a Snapshot,
        namespace: &str,
        template: &PodTemplate,
    ) -> Option<Self> {
        let mut reports = Self::all(snapshot).map(|(_, missing)| missing);
        reports.find(|missing| missing.namespace == namespace && missing.stops(template))
    }

    fn stops(&self, template: &PodTemplate) -> bool {
        let path: Vec<&str> = [self.kind, self.name].into_iter().chain(self.key).collect();
        template.metadata.needs.contains(&path.join("/"))
    }

    pub(crate) fn may_keep_older_revision_from_starting(&self) -> NeverReady {
        let reason = format!("its older revision may also need {self}, which is missing");
        NeverReady { reason, ..self.keeps_from_starting() }
    }

    pub(crate) fn keeps_from_starting(&self) -> NeverReady {
        let Self { kind, namespace, name, key } = *self;
        let repair = match key {
            Some(key) => format!("add key {key} to {kind} {name}"),
            None => format!("create {kind} {name}"),
        };
        NeverReady {
            reason: format!("it needs {self}, which is missing"),
            step: format!("{repair} in namespace {namespace}, or correct the references to it"),
            namespace: namespace.to_owned(),
            broken_object: Some((kind, name.to_owned())),
        }
    }
}

impl fmt::Display for MissingConfig<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(key) = self.key {
            write!(out, "key {key} of ")?;
        }
        write!(out, "{} {}", self.kind, self.name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_missing_object_or_key_is_read_from_a_message() {
        let read = |message| MissingConfig::from_message("n", message).map(|own| own.to_string());
        assert_eq!(read("secret \"db\" not found").unwrap(), "Secret db");
        assert_eq!(read("configmap \"env\" not found").unwrap(), "ConfigMap env");
        assert_eq!(read("couldn't find key a in Secret n/db").unwrap(), "key a of Secret db");
        assert_eq!(read("couldn't find key in in ConfigMap n/c").unwrap(), "key in of ConfigMap c");
        assert_eq!(read("serviceaccount \"app\" not found"), None);
        assert_eq!(read("container has runAsNonRoot and image will run as root"), None);
    }
}
