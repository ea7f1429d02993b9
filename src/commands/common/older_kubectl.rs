//! Warns when the installed kubectl is old enough to behave differently from the prediction.

use std::process::{Command, Stdio};

use serde_json::Value;

use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::Snapshot;
use crate::text::escape;

/// First kubectl minor version that treats only `apps/v1` DaemonSets as DaemonSets
/// (`k8s.io/kubectl/pkg/drain/filters.go`, daemonSetFilter).
const DAEMON_SET_GROUP_CHECK_SINCE: u64 = 34;

/// Warns on stderr if the installed kubectl would refuse to drain because a pod belongs to a
/// DaemonSet of another API group. Older versions look for the controller in `apps/v1` and fail.
pub(crate) fn warn_about_daemon_sets(snapshot: &Snapshot, nodes: &[String], force: bool) {
    let pods = nodes.iter().flat_map(|node| snapshot.pods.loaded_on_node(node));
    let mut others = pods.filter(|pod| {
        let owner = pod.metadata.controller();
        owner.is_some_and(|owner| {
            owner.kind == WorkloadKind::DaemonSet && !owner.api_version.starts_with("apps/")
        })
    });
    let Some(pod) = others.next().filter(|_| !force) else { return };
    if let Some(minor) =
        kubectl_minor_version().filter(|minor| *minor < DAEMON_SET_GROUP_CHECK_SINCE)
    {
        let (namespace, name) = pod.key();
        let text = format!(
            "note: the kubectl here is 1.{minor}, and refuses the node without --force: it \
                looks for the DaemonSet of pod {namespace}/{name} in apps/v1; one from \
                1.{DAEMON_SET_GROUP_CHECK_SINCE} on evicts the pod, as predicted here"
        );
        crate::tell!("{}", escape(&text, false));
    }
}

/// Returns the minor version of the kubectl on `PATH`.
fn kubectl_minor_version() -> Option<u64> {
    let kubectl = which::which("kubectl").ok()?;
    let output = Command::new(kubectl)
        .args(["version", "--client", "-o", "json"])
        .stdin(Stdio::null())
        .output()
        .ok()?;
    let version: Value = serde_json::from_slice(&output.stdout).ok()?;
    let minor = version["clientVersion"]["minor"].as_str()?;
    minor.trim_end_matches('+').parse().ok()
}
