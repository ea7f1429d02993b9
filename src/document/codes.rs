//! The table of finding codes, with their names and meanings.

use serde::{Serialize, Serializer};

use crate::text::suggest::closest_name;

macro_rules! codes {
    ($($variant:ident $name:literal: $meaning:literal;)*) => {
        /// The code that identifies a kind of finding.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Code { $(#[doc = $meaning] $variant,)* }

        impl Code {
            /// Every code.
            pub const ALL: &[Code] = &[$(Code::$variant,)*];

            /// Returns the code's name, as used in output and in flags.
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$variant => $name,)* }
            }

            /// Returns a one-sentence description of the code.
            pub(crate) const fn meaning(self) -> &'static str {
                match self { $(Self::$variant => $meaning,)* }
            }

            /// Returns the code's page: a line of severities, then Markdown. A code without a page
            /// does not compile.
            const fn page_source(self) -> &'static str {
                match self { $(Self::$variant => include_str!(concat!("explain/", $name, ".md")),)* }
            }
        }
    };
}

codes! {
    WebhookUnserved "webhook-unserved": "An admission webhook has no ready endpoint, so the API \
        server rejects or skips what it should check.";
    WebhookDeadlock "webhook-deadlock": "A webhook without a ready endpoint rejects the pods that \
        would serve it again.";
    WebhookBlocksEviction "webhook-blocks-eviction": "A webhook rejects or may reject requests of \
        the drain itself, such as evictions.";
    ApiServiceUnserved "apiservice-unserved": "An aggregated API has no ready endpoint.";
    ConversionWebhookUnserved "conversion-webhook-unserved": "A custom resource's conversion \
        webhook has no ready endpoint.";
    ServiceUnserved "service-unserved": "A Service has no ready endpoint.";
    LocalTrafficDropped "local-traffic-dropped": "A load balancer keeps sending requests to a node \
        that no longer has a pod for them.";
    PreStopMissing "pre-stop-missing": "A pod behind a Service has no preStop hook, so it may stop \
        while it still gets requests.";
    HostPortCollision "host-port-collision": "A replacement starts on a node where its host port \
        is in use, and crash-loops.";
    PdbBlocksDrain "pdb-blocks-drain": "A PDB rejects an eviction until you fix it.";
    PdbDelaysDrain "pdb-delays-drain": "A PDB rejects an eviction until a pod has started, or has \
        been replaced.";
    PdbOverlap "pdb-overlap": "Two PDBs select one pod, so its eviction always fails.";
    PdbStale "pdb-stale": "The status of a PDB is older than its spec, so evictions are rejected \
        until it is computed.";
    PdbStatusUncomputable "pdb-status-uncomputable": "The status of a PDB cannot be computed, so \
        it allows no eviction.";
    EvictionBypassesBudget "eviction-bypasses-budget": "Pods are deleted although a PDB would \
        reject their eviction.";
    DrainRefused "drain-refused": "kubectl refuses to drain the node with these flags.";
    ReplacementPending "replacement-pending": "The replacement of an evicted pod fits on no node \
        and stays Pending.";
    ReplacementNotCreated "replacement-not-created": "The replacement of an evicted pod is not \
        created.";
    ReplacementGated "replacement-gated": "A scheduling gate holds the replacement of an evicted \
        pod.";
    ReplacementReturns "replacement-returns": "The replacement may be scheduled on the drained \
        node again.";
    ReplacementNotRunning "replacement-not-running": "The replacement is scheduled on a node where \
        it cannot keep running.";
    ReplacementPreempts "replacement-preempts": "The replacement fits only if pods of a lower \
        priority are deleted.";
    ReplicaNeverReady "replica-never-ready": "The replacement of an evicted pod is not \
        expected to become Ready.";
    VolumePinned "volume-pinned": "A volume keeps the replacement off every other node.";
    VolumeDetachWait "volume-detach-wait": "A volume has to be detached from the drained node \
        before the replacement can start.";
    LeaderMoves "leader-moves": "A leader on the node stops, and another replica takes over.";
    LeaderWithoutStandby "leader-without-standby": "A leader on the node stops, and no other \
        replica can take over.";
    SingleReplica "single-replica": "A workload has no Ready pod for some time.";
    QuorumLost "quorum-lost": "A StatefulSet has half of its replicas or fewer Ready, so it may \
        lose its quorum.";
    UnmanagedPod "unmanaged-pod": "A pod has no controller, so it may not be recreated.";
    OrphanedPod "orphaned-pod": "A pod's controller no longer exists, so nothing recreates it.";
    LocalData "local-data": "Data that a pod keeps on its node is lost to its replacement.";
    DaemonSetPods "daemonset-pods": "DaemonSet pods stay on the node.";
    OrphanedDaemonSetPod "orphaned-daemonset-pod": "A pod's DaemonSet no longer exists, so kubectl \
        removes it only with `--force`.";
    PodAwaited "pod-awaited": "The drainer waits for a pod that it does not evict.";
    StuckTerminating "stuck-terminating": "A pod stays Terminating, or may need longer to stop \
        than `--timeout` allows.";
    FinalizerHoldsPod "finalizer-holds-pod": "A finalizer may keep an evicted pod Terminating.";
    NodeNotResponding "node-not-responding": "The node's kubelet does not respond, so its pods \
        stay Terminating.";
    NodePluginDown "node-plugin-down": "An evicted pod stays Terminating, because a CSI or DRA \
        plugin is down on its node.";
    JobInterrupted "job-interrupted": "A Job's pod is evicted.";
    GpuCapacityShort "gpu-capacity-short": "No other node has the accelerators that the \
        replacement requests.";
    FailureStaysDown "failure-stays-down": "After a node failure, a workload has no Ready pod and \
        does not recover by itself.";
    FailureOutage "failure-outage": "After a node failure, a workload has no Ready pod until its \
        replacement is Ready.";
    FailureFewerReplicas "failure-fewer-replicas": "After a node failure, a workload keeps a Ready \
        pod but does not get all of its replicas back by itself.";
    FailureCallsTimeOut "failure-calls-time-out": "Some requests to a Service go to a failed \
        node until it is marked unreachable.";
    ApiAddressMoves "api-address-moves": "The virtual IP of the API moves to another node.";
    NodeAlreadyCordoned "node-already-cordoned": "The node was cordoned before the drain.";
    ChangesLeft "changes-left": "A drain has changed the cluster, and has not undone that.";
    NodeForgotten "node-forgotten": "A node is drained and still cordoned.";
    AnotherNodeCordoned "another-node-cordoned": "Another node is cordoned, so no replacement is \
        scheduled there.";
    InstallNotFound "install-not-found": "GPUStack was not found, so only the general rules apply.";
    PdbMissing "pdb-missing": "No PDB protects a workload with several replicas.";
    PdbSelectsNothing "pdb-selects-nothing": "A PDB selects no pod.";
    PdbSelectsOthers "pdb-selects-others": "A PDB counts the pods of several workloads together.";
    PdbNeverAllows "pdb-never-allows": "A PDB never allows an eviction, even if all of its pods \
        are Ready.";
    HpaBudget "hpa-budget": "A PDB allows no eviction while an autoscaler runs its minimum of \
        replicas.";
    WorkloadDown "workload-down": "A workload has no Ready pod now, and is stuck.";
    PodRestarts "pod-restarts": "A pod keeps restarting, although it is Ready now.";
    ReplicaMayBeLoading "replica-may-be-loading": "The remaining replicas of a model are Ready, but \
        may not have loaded it yet.";
    WebhookDown "webhook-down": "An admission or conversion webhook does not answer now.";
    ApiServiceDown "apiservice-down": "An aggregated API does not answer now.";
    NodeNotReady "node-not-ready": "A node is NotReady now.";
    NodeUnhealthy "node-unhealthy": "A Ready node reports a fault, such as a missing network.";
    ClockSkewed "clock-skewed": "The clock of a Ready node is wrong, or the node has just frozen.";
    PdbHoldsPods "pdb-holds-pods": "A PDB allows no eviction now, because pods are stuck.";
    ReplicasNotReady "replicas-not-ready": "A workload has fewer Ready pods than its number of \
        replicas.";
    ReplicasShareNode "replicas-share-node": "Several replicas run on one node, though other nodes \
        could run them.";
    ReplicasShareZone "replicas-share-zone": "All replicas run in one zone, though nodes of \
        another zone could run them.";
    BelowHaReplicas "below-ha-replicas": "A component runs one replica, so no other takes over \
        when its node fails.";
    TooFewNodes "too-few-nodes": "Fewer nodes can run a component than it has replicas.";
    SpreadWithoutSelector "spread-without-selector": "A topology spread constraint has no label \
        selector, so it spreads nothing.";
    SpreadNotEnforced "spread-not-enforced": "The replicas of a component may be scheduled on the \
        same node.";
    SpreadSkewed "spread-skewed": "Replicas are spread less evenly than their constraint allows \
        for new pods.";
    StrategyRecreate "strategy-recreate": "A rollout stops every replica before the first new one \
        starts.";
    SurgePortCollision "surge-port-collision": "A rollout starts a new pod where an old one uses \
        the same host port.";
    RolloutStalls "rollout-stalls": "A rollout stalls because a new pod is not created, fits on no \
        node, or does not start.";
    RolloutRejected "rollout-rejected": "The API server rejects a change, so its rollout does not \
        start.";
    DependencyOutage "dependency-outage": "A workload stops working, because its storage or its \
        operator is down.";
    ChangeDeletes "change-deletes": "A change deletes a workload, a claim or another object that \
        is in use.";
    ChangeNotSimulated "change-not-simulated": "A changed field or custom resource may do harm, and \
        is not simulated.";
    ClientsCutOff "clients-cut-off": "A Service or a route no longer serves some of its clients.";
    SecretChanges "secret-changes": "A Secret gets a new value, and a reader keeps the old one.";
    AccessLost "access-lost": "A workload keeps its image, and loses permissions or network peers.";
    ReplicasLowered "replicas-lowered": "A change lowers the replicas to zero, by omitting them, or \
        below those of an autoscaler.";
    ServiceLosesEndpoints "service-loses-endpoints": "A change leaves a Service without endpoints, \
        through its selector or its ports.";
    RolloutSharesVolume "rollout-shares-volume": "A new and an old pod write to one ReadWriteOnce \
        volume at the same time.";
    RolloutBreaksSpread "rollout-breaks-spread": "A rollout leaves replicas less evenly spread than \
        their constraint allows.";
    ToleratesEverything "tolerates-everything": "A component tolerates the taint of a cordon or of \
        a drainer.";
    TaintNotTolerated "taint-not-tolerated": "A component does not tolerate the taint of a node \
        that it runs on or needs.";
    WebhookSingleEndpoint "webhook-single-endpoint": "One pod alone serves a webhook that the API \
        server needs.";
    LeaderElectionDisabled "leader-election-disabled": "Several replicas of a component run \
        without leader election.";
    ProbeMissing "probe-missing": "A workload has no readiness probe, so Ready says only that its \
        containers run.";
    LeaseMissing "lease-missing": "A component that elects a leader has no lease.";
    LeaseStale "lease-stale": "A lease has expired, and no replica renews it or takes it over.";
    LeaseHolderGone "lease-holder-gone": "A lease is held by a pod that no longer runs.";
    EtcdQuorumLost "etcd-quorum-lost": "A reboot leaves too few etcd members for a quorum, so the \
        API stops.";
    EtcdQuorumAtEdge "etcd-quorum-at-edge": "etcd has just enough members for its quorum and can \
        lose no other.";
    EtcdEvenMembers "etcd-even-members": "An even number of etcd members survives no more failures \
        than one member less.";
    EtcdSingleMember "etcd-single-member": "etcd has only one member.";
    LastControlPlaneNode "last-control-plane-node": "A reboot stops the last API server.";
    ApiEndpointOnNode "api-endpoint-on-node": "The address of the API belongs to the node that is \
        rebooted.";
    EndpointNotLoadBalanced "endpoint-not-load-balanced": "The address of the API belongs to one \
        node, though there are several API servers.";
    HpaMetricUnsupported "hpa-metric-unsupported": "An autoscaler waits for a resource metric that \
        nothing serves, so it never scales by it.";
    HpaVersionRemoved "hpa-version-removed": "The manifest of an autoscaler uses an API version \
        that the server no longer has.";
    HpaMinOne "hpa-min-one": "An autoscaler may scale down to one replica, which fails with its \
        node.";
    HpaTargetMissing "hpa-target-missing": "An autoscaler scales a workload that does not exist.";
    AutoscalerMarkIgnored "autoscaler-mark-ignored": "The drain evicts a pod that autoscalers are asked to leave \
        alone.";
    ValuesUnknownKey "values-unknown-key": "The chart does not have this key, so it has no effect.";
    ValuesWrongKey "values-wrong-key": "The setting has another name or place, so this key has no \
        effect.";
    ValuesIgnoredKey "values-ignored-key": "The chart ignores this key here, so it has no effect.";
    ValuesMissingSelector "values-missing-selector": "A topology spread constraint in the values \
        has no label selector, so it spreads nothing.";
    ValuesSelectorMismatch "values-selector-mismatch": "A topology spread constraint in the values \
        counts the wrong pods.";
    ValuesBudgetBlocks "values-budget-blocks": "A PDB in the values never allows an eviction.";
    ValuesRefused "values-refused": "Helm renders the values, but the API server or the program \
        rejects the result.";
    ValuesType "values-type": "A value has the wrong type.";
    ValuesReplacesDefault "values-replaces-default": "A value replaces a default that did more.";
    ValuesRecreate "values-recreate": "An upgrade stops every replica of a component before the \
        first new one starts.";
    ValuesSpreadRequired "values-spread-required": "Replicas that bind a port of their node may be \
        scheduled on the same one.";
    ValuesTooManyReplicas "values-too-many-replicas": "A component has more replicas than can run \
        or do any work.";
    ValuesNoNodeRedundancy "values-no-node-redundancy": "Nothing in the values keeps the replicas \
        of a component on different nodes.";
    ValuesRemovesComponent "values-removes-component": "The values disable a component, so an \
        upgrade deletes it.";
    NotAssessed "not-assessed": "Something that could change the verdict was not read or cannot be \
        decided.";
}

/// The prefix of a page's first line.
const SEVERITIES_PREFIX: &str = "Severity: ";

impl Code {
    /// Returns the severities that findings with this code can have, the usual one first.
    pub fn severities(self) -> impl Iterator<Item = &'static str> {
        let line = self.page_source().lines().next().unwrap_or_default();
        line.strip_prefix(SEVERITIES_PREFIX).unwrap_or_default().split(", ")
    }

    /// Returns the explanation as Markdown: when the code is reported and when not, an example, the
    /// fix, and the underlying rule.
    pub fn explanation(self) -> &'static str {
        self.page_source().split_once('\n').map_or("", |(_, page)| page.trim())
    }

    /// Returns the codes that contain `text`, or else the one with the closest name.
    pub(crate) fn similar_codes(text: &str) -> Vec<Self> {
        let text = text.trim().to_ascii_lowercase();
        let within = |code: &&Self| text.len() > 2 && code.as_str().contains(&text);
        let found: Vec<Self> = Self::ALL.iter().filter(within).copied().collect();
        if !found.is_empty() {
            return found;
        }
        let nearest = closest_name(&text, Self::ALL.iter().map(|code| code.as_str()));
        nearest.and_then(|name| name.parse().ok()).into_iter().collect()
    }
}

impl Serialize for Code {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl std::str::FromStr for Code {
    type Err = ();

    fn from_str(name: &str) -> Result<Self, ()> {
        Self::ALL.iter().copied().find(|code| code.as_str() == name).ok_or(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::markdown::{MarkdownBlock, parse_blocks};

    /// Headings of every page, in this order.
    const HEADINGS: [&str; 5] =
        ["When it is raised", "When it is not", "Example", "How to fix it", "The rule behind it"];

    #[test]
    fn every_page_has_all_headings() {
        for code in Code::ALL {
            let name = code.as_str();
            for severity in code.severities() {
                assert!(
                    ["unsafe", "at-risk", "unknown", "info"].contains(&severity),
                    "{name}: {severity:?}"
                );
            }
            let parts = parse_blocks(code.explanation());
            assert!(
                matches!(parts.first(), Some(MarkdownBlock::Text(_))),
                "{name} begins with what it means"
            );
            let headings: Vec<&str> = parts
                .iter()
                .filter_map(|part| match part {
                    MarkdownBlock::Heading(heading) => Some(*heading),
                    _ => None,
                })
                .collect();
            assert_eq!(headings, HEADINGS, "{name}");
            for pair in parts.windows(2) {
                assert!(
                    !matches!(pair, [MarkdownBlock::Heading(_), MarkdownBlock::Heading(_)]),
                    "{name}: nothing stands under a heading"
                );
            }
            let example = parts.iter().position(|part| *part == MarkdownBlock::Heading("Example"));
            let shows = |part: &MarkdownBlock<'_>| matches!(part, MarkdownBlock::Code(text) if text.contains(name));
            assert!(
                example.and_then(|index| parts.get(index + 1)).is_some_and(shows),
                "{name}: its example"
            );
            assert!(code.explanation().is_ascii(), "{name}");
            for line in code.explanation().lines() {
                assert!(line.chars().count() <= 110, "{name}: {line}");
            }
            for word in code.explanation().split(['`', ' ', '\n']).filter(|word| word.contains('-'))
            {
                // Every word that looks like a code must be an existing code.
                let begins = ["pdb-", "replacement-", "webhook-", "values-", "hpa-"];
                if begins.iter().any(|start| word.starts_with(start))
                    && word.chars().all(|c| c.is_ascii_lowercase() || c == '-')
                {
                    let page =
                        format!("{}/src/document/explain/{word}.md", env!("CARGO_MANIFEST_DIR"));
                    assert!(std::path::Path::new(&page).exists(), "{name} names {word}");
                }
            }
        }
    }

    #[test]
    fn typos_get_suggestions() {
        let like = |text: &str| {
            Code::similar_codes(text).into_iter().map(Code::as_str).collect::<Vec<_>>()
        };
        assert_eq!(like("pdb-block-drain"), ["pdb-blocks-drain"]);
        assert_eq!(like("Overlap"), ["pdb-overlap"]);
        assert!(like("pdb").len() > 3);
        assert!(like("zzzzzzzzz").is_empty() && like("").is_empty());
    }
}
