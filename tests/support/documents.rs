//! Sample preflight documents for the rendering and schema tests.
//!
//! Imports start at the crate root, so that both unit tests and integration tests can include this
//! file.

use crate::document::action::{PlanAction, PlanCommand};
use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::finding::*;
use crate::document::harm::Harm;
use crate::document::header::*;
use crate::document::helm_values::HelmSetting;
use crate::document::kubectl::CommandBuilder;
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::*;
use crate::document::risk::{Cause, Cure, Risk};
use crate::document::script::Script;

fn strings(items: &[&str]) -> Vec<String> {
    items.iter().map(|item| (*item).to_owned()).collect()
}

fn command(action: PlanAction) -> PlanCommand {
    PlanCommand::new(&CommandBuilder::default(), action)
}

fn shell(line: &str) -> Script {
    command(PlanAction::Shell(line.to_owned())).into()
}

fn object(kind: &str, namespace: &str, name: &str) -> ObjectRef {
    ObjectRef {
        kind: kind.into(),
        namespace: (!namespace.is_empty()).then(|| namespace.into()),
        name: name.into(),
    }
}

fn finding(code: Code, severity: Severity, object: ObjectRef, message: &str) -> Finding {
    Finding {
        cause: None,
        origin: None,
        code,
        severity,
        certainty: Certainty::Certain,
        object,
        node: None,
        message: message.into(),
        evidence: Vec::new(),
        consequence: String::new(),
        remedy: Remedy::default(),
        fix: None,
        stays_up: false,
        is_minor: false,
        is_probe_ignored: false,
        waits_by_design: false,
        is_covered: false,
        is_about_unread_lists: false,
        effect: None,
        statement: None,
        why_harmless: None,
        condition: None,
        not_tolerated: None,
        harm: Harm::UNRATED,
        aliases: Vec::new(),
        unknown_directories: Vec::new(),
        occasion: String::new(),
        hazard: None,
        waits_only_for_taint: false,
        accepted: false,
        limit: None,
        location: None,
        values_key: None,
    }
}

/// Builds the eviction row of a ReplicaSet's pod whose replacement is scheduled on one of `nodes`,
/// which may be empty.
pub fn evicted_row(
    namespace: &str,
    owner: &str,
    suffix: &str,
    budget: &str,
    nodes: &[&str],
) -> EvictionRow {
    EvictionRow {
        pod: format!("{owner}-{suffix}"),
        original_pod: None,
        workload: None,
        namespace: namespace.into(),
        node: "cp-1".into(),
        owner: Some(OwnerInfo { kind: "ReplicaSet".into(), name: owner.into() }),
        action: PodAction::Evict,
        certainty: Certainty::Certain,
        budgets: strings(if budget.is_empty() { &[] } else { std::slice::from_ref(&budget) }),
        round: Some(1),
        replacement: ReplacementInfo {
            outcome: ReplacementOutcome::Lands,
            certainty: Certainty::Certain,
            nodes: strings(nodes).into(),
            reasons: vec![NodeReason {
                reason: "cordoned".into(),
                count: 1,
                nodes: strings(&["cp-1"]),
            }],
        },
        left_terminating: false,
    }
}

fn with_pending_replacement(row: EvictionRow) -> EvictionRow {
    let replacement = ReplacementInfo {
        outcome: ReplacementOutcome::Pending,
        certainty: Certainty::Certain,
        nodes: Vec::new().into(),
        reasons: vec![
            NodeReason { reason: "cordoned".into(), count: 1, nodes: strings(&["cp-1"]) },
            NodeReason {
                reason: "spread on kubernetes.io/hostname (1 here, 0 on cp-1, maxSkew 1)".into(),
                count: 2,
                nodes: strings(&["cp-2", "cp-3"]),
            },
        ],
    };
    EvictionRow { replacement, ..row }
}

fn kept_row(namespace: &str, kind: &str, owner: &str, pod: &str) -> EvictionRow {
    EvictionRow {
        pod: pod.into(),
        original_pod: None,
        workload: None,
        namespace: namespace.into(),
        node: "cp-1".into(),
        owner: Some(OwnerInfo { kind: kind.into(), name: owner.into() }),
        action: PodAction::Keep,
        certainty: Certainty::Certain,
        budgets: Vec::new(),
        round: None,
        replacement: ReplacementInfo {
            outcome: ReplacementOutcome::None,
            certainty: Certainty::Certain,
            nodes: Vec::new().into(),
            reasons: Vec::new(),
        },
        left_terminating: false,
    }
}

fn kept_pods() -> Vec<EvictionRow> {
    let daemons = [
        "csi-nfs-node",
        "csi-s3-node",
        "gpustack-operator-model-manager",
        "node-feature-discovery-worker",
    ];
    let statics = ["etcd-cp-1", "kube-apiserver-cp-1", "kube-scheduler-cp-1"];
    let daemons = daemons
        .iter()
        .map(|name| kept_row("gpustack-system", "DaemonSet", name, &format!("{name}-x7x2p")));
    daemons
        .chain(statics.iter().map(|name| kept_row("kube-system", "Node", "cp-1", name)))
        .collect()
}

fn document(outcome: DrainOutcome, why: &str) -> DrainPreflight {
    DrainPreflight {
        avoided_traps: Vec::new(),
        ready_counts: Default::default(),
        risks: Default::default(),
        header: Header {
            broken_now: Vec::new(),
            other_dead_nodes: None,
            still_starting: Vec::new(),
            api_version: API_VERSION,
            kind: "DrainPreflight",
            tool_version: "0.1.0",
            cluster: ClusterInfo {
                context: Some("prod".into()),
                server: Some("https://10.0.0.1:6443".into()),
                server_version: Some("v1.36.3".into()),
            },
            source: "live",
            observed_at: Some("2026-11-30T12:00:00Z".into()),
            install: Some(InstallInfo {
                release: "gpustack-operator".into(),
                namespace: "gpustack-system".into(),
                chart_version: Some("0.9.2".into()),
            }),
            assumed: Vec::new(),
            provided: None,
        },
        nodes: strings(&["cp-1"]),
        flags: strings(&["--ignore-daemonsets", "--delete-emptydir-data"]),

        drain: DrainResult {
            wait_seconds: None,
            outcome,
            certainty: Certainty::Certain,
            why: why.into(),
            cause: None,
            per_node: vec![NodeResult {
                node: "cp-1".into(),
                outcome,
                certainty: Certainty::Certain,
                why: (outcome != DrainOutcome::Finishes).then(|| why.into()),
                cause: None,
            }],
        },
        findings: Default::default(),
        evictions: kept_pods(),
        unserved: Vec::new(),
        leaders: Vec::new(),
        losses: Vec::new(),
        preempted: Vec::new(),
        models: Vec::new(),
        moving: Vec::new(),
        node_loads: Vec::new(),
        reboot: crate::document::control_plane::Reboot { findings: Default::default() },
        after: Aftermath {
            pending: Vec::new(),
            pending_pods: CountRange::default(),
            exhausted_budgets: Vec::new(),
            next_node_may_follow: true,
            why: String::new(),
        },
        drain_with_pauses: None,
        call: Default::default(),
        uncordon: Some(command(PlanAction::Uncordon(strings(&["cp-1"])))),
        cordoned: Vec::new(),
        drain_command:
            "kubectl --context prod drain cp-1 --ignore-daemonsets --delete-emptydir-data".into(),
        not_assessed: Vec::new(),
        ways: Vec::new(),
        no_way_out: Vec::new(),
        other_drainers: Vec::new(),
    }
}

/// Adds a risk for each finding that counts, as the commands do.
fn with_risks(mut doc: DrainPreflight) -> DrainPreflight {
    for finding in doc.findings.iter().filter(|finding| finding.affects_verdict()) {
        let problem = Problem {
            platform: None,
            pod_node: None,
            event: EventKind::Drain,
            node: finding.node.clone(),
            code: finding.code,
            object: finding.object.clone(),
            message: finding.message.clone(),
            subject: finding.object.clone(),
            cause: Cause::Other(finding.code),
            blocks: false,
            stops_asked_drain: false,
            loses_pool: false,
            culprits: Vec::new(),
            finding: Box::new(finding.clone()),
        };
        doc.risks.counted.push(Risk {
            limit: None,
            cause: problem.cause,
            severity: finding.severity,
            text: crate::document::statement::Statement::new(&finding.message),
            workloads: vec![finding.object.clone()],
            cure: Cure { text: finding.remedy.text.clone(), ..Cure::default() },
            problems: vec![problem],
            fixes: Vec::new(),
        });
    }
    doc
}

fn leader_row(lease: &str, holder: &str, successors: &[&str], gap_seconds: [u32; 2]) -> LeaderRow {
    LeaderRow {
        lease: lease.into(),
        namespace: "gpustack-system".into(),
        holder: holder.into(),
        successors: strings(successors),
        gap_seconds,
    }
}

const WORKER: &str = "gpustack-operator-worker-645ff7d7c5";
const KUEUE: &str = "kueue-controller-manager-74f7d7bd55";

/// Builds a drain that hangs, because a PDB requires both of Kueue's two replicas.
pub fn hanging_drain() -> DrainPreflight {
    let mut doc = document(
        DrainOutcome::Hangs,
        "kueue-manager-pdb wants 2 of Kueue's 2 replicas and never allows an eviction",
    );
    doc.findings.extend([Finding {
        evidence: strings(&["minAvailable 2, 2 replicas, 2 ready", "allows 0 now and for ever"]),
        consequence: "The eviction gets 429 every 5 s until you stop it; cp-1 stays cordoned, and \
            the worker's third replica, already evicted by then, stays Pending"
            .into(),
        remedy: Remedy {
            text: "run 3 replicas of Kueue:".into(),
            command: Some(shell(
                "kubectl --context prod scale deployment/kueue-controller-manager -n \
                gpustack-system --replicas=3",
            )),
            values_key: Some(HelmSetting::new("kueue.controllerManager.replicas", 3)),
            ..Remedy::default()
        },
        ..finding(
            Code::PdbBlocksDrain,
            Severity::Unsafe,
            object("PodDisruptionBudget", "gpustack-system", "kueue-manager-pdb"),
            "kueue-manager-pdb wants 2 of Kueue's 2 replicas and never allows an eviction",
        )
    }]);
    doc.findings.extend([finding(
        Code::LeaderMoves,
        Severity::Info,
        object("Lease", "gpustack-system", "worker.gpustack.ai"),
        "cp-1 -> cp-2 or cp-3, about 2 s",
    )]);
    let kueue = evicted_row("gpustack-system", KUEUE, "gq6tc", "kueue-manager-pdb", &[]);
    let none = kept_pods().remove(0).replacement;
    doc.evictions.extend([
        with_pending_replacement(evicted_row(
            "gpustack-system",
            WORKER,
            "dv2rt",
            "gpustack-operator-worker",
            &[],
        )),
        evicted_row(
            "gpustack-system",
            "csi-s3-controller-65d776b67f",
            "vxst2",
            "",
            &["cp-2", "cp-3"],
        ),
        EvictionRow { action: PodAction::Stuck, round: None, replacement: none, ..kueue },
    ]);
    doc.leaders.push(leader_row(
        "worker.gpustack.ai",
        &format!("{WORKER}-dv2rt"),
        &[&format!("{WORKER}-8m4zk"), &format!("{WORKER}-wq9sj")],
        [0, 2],
    ));
    doc.after = Aftermath {
        pending: strings(&["deployment/gpustack-system/gpustack-operator-worker"]),
        pending_pods: CountRange::default(),
        exhausted_budgets: strings(&[
            "gpustack-system/gpustack-operator-worker",
            "gpustack-system/kueue-manager-pdb",
        ]),
        next_node_may_follow: false,
        why: "gpustack-operator-worker has 2 of 3 replicas Ready and its budget allows 0; an \
            uncordon moves nothing back"
            .into(),
    };
    with_risks(doc)
}

/// Builds a safe drain that leaves a Pending replica: three nodes with the values from the
/// operator's high-availability guide.
pub fn safe_drain() -> DrainPreflight {
    let mut doc = document(
        DrainOutcome::Finishes,
        "every budget allows its pod to go, and everything stays served",
    );
    doc.findings.extend([finding(
        Code::LeaderMoves,
        Severity::Info,
        object("Lease", "gpustack-system", "c1f6bfd2.kueue.x-k8s.io"),
        "its holder on cp-1 ends, and a standby on cp-2 or cp-3 takes over",
    )]);
    for workload in ["gpustack-operator-worker", "kueue-controller-manager"] {
        doc.findings.extend([finding(
            Code::ReplacementPending,
            Severity::Info,
            object("Deployment", "gpustack-system", workload),
            "its third replica stays Pending until cp-1 is uncordoned; 2 of 3 stay Ready",
        )]);
    }
    doc.evictions.extend([
        with_pending_replacement(evicted_row(
            "gpustack-system",
            WORKER,
            "dv2rt",
            "gpustack-operator-worker",
            &[],
        )),
        with_pending_replacement(evicted_row(
            "gpustack-system",
            KUEUE,
            "gq6tc",
            "kueue-manager-pdb",
            &[],
        )),
        evicted_row(
            "gpustack-system",
            "node-feature-discovery-master-7b66674c5d",
            "kx2vh",
            "node-feature-discovery-master",
            &["cp-2", "cp-3"],
        ),
        evicted_row(
            "gpustack-system",
            "csi-s3-controller-65d776b67f",
            "vxst2",
            "",
            &["cp-2", "cp-3"],
        ),
    ]);
    doc.leaders.push(leader_row(
        "c1f6bfd2.kueue.x-k8s.io",
        &format!("{KUEUE}-gq6tc"),
        &[&format!("{KUEUE}-2hbbm")],
        [0, 2],
    ));
    doc.after = Aftermath {
        pending: strings(&[
            "deployment/gpustack-system/gpustack-operator-worker",
            "deployment/gpustack-system/kueue-controller-manager",
        ]),
        pending_pods: CountRange::default(),
        exhausted_budgets: strings(&[
            "gpustack-system/gpustack-operator-worker",
            "gpustack-system/kueue-manager-pdb",
        ]),
        next_node_may_follow: false,
        why: "two workloads have 2 of 3 replicas Ready, and their budgets allow 0; an uncordon \
            moves nothing back"
            .into(),
    };
    with_risks(doc)
}

/// Builds an `unknown` result: the user may not list PDBs.
pub fn unknown_drain() -> DrainPreflight {
    let mut doc = document(
        DrainOutcome::Unknown,
        "the budgets of team-a were not readable, and one could refuse an eviction",
    );
    doc.findings.extend([Finding {
        evidence: strings(&[
            "poddisruptionbudgets.policy is forbidden: User \"viewer\" cannot list resource \
                \"poddisruptionbudgets\" in API group \"policy\" in the namespace \"team-a\"",
        ]),
        consequence: "A budget there may hold back llm-0 for ever".into(),
        remedy: Remedy {
            text: "ask for permission to list budgets, or have somebody who has it run this".into(),
            command: Some(shell(
                "kubectl --context prod auth can-i list poddisruptionbudgets.policy -n \
                team-a",
            )),
            values_key: None,
            ..Remedy::default()
        },
        ..finding(
            Code::NotAssessed,
            Severity::Unknown,
            object("Namespace", "", "team-a"),
            "The budgets of team-a were not readable",
        )
    }]);
    let mut row = evicted_row("team-a", "llm", "0", "", &["gpu-2"]);
    row.owner = Some(OwnerInfo { kind: "StatefulSet".into(), name: "llm".into() });
    row.replacement.outcome = ReplacementOutcome::Unknown;
    row.replacement.certainty = Certainty::Possible;
    doc.evictions.push(row);
    doc.not_assessed.push(NotAssessed {
        what: "poddisruptionbudgets in team-a".into(),
        why: "Forbidden. They would have decided whether llm-0 may be evicted".into(),
        affects_verdict: true,
        absent_kind: None,
        missing_right: Some(MissingPermission {
            verb: "list".into(),
            group: "policy".into(),
            resource: "poddisruptionbudgets".into(),
            namespace: Some("team-a".into()),
        }),
    });
    doc.not_assessed.push(NotAssessed {
        what: "leases in kube-system".into(),
        why: "Forbidden".into(),
        affects_verdict: false,
        absent_kind: None,
        missing_right: Some(MissingPermission {
            verb: "list".into(),
            group: "coordination.k8s.io".into(),
            resource: "leases".into(),
            namespace: None,
        }),
    });
    doc.after.next_node_may_follow = false;
    doc.after.why = "not known, as the budgets were not readable".into();
    with_risks(doc)
}

/// Builds a drain of single-replica workloads, which finishes but causes short outages.
pub fn at_risk_drain() -> DrainPreflight {
    let mut doc = document(DrainOutcome::Finishes, "no budget holds anything back");
    doc.findings.extend([Finding {
        node: Some("cp-2".into()),
        certainty: Certainty::Possible,
        evidence: strings(&[
            "csi-nfs-controller binds localhost:29652 on the host",
            "cp-2: taken by csi-nfs-controller-6f9d",
            "cp-3: free",
        ]),
        consequence: "Where it lands on cp-2 it crash-loops, and volumes are not provisioned \
            until somebody deletes it"
            .into(),
        remedy: Remedy {
            text: "spread the replicas over the nodes".into(),
            command: None,
            values_key: Some(HelmSetting::new("csi-driver-nfs.controller.replicas", 2)),
            ..Remedy::default()
        },
        ..finding(
            Code::HostPortCollision,
            Severity::AtRisk,
            object("Deployment", "gpustack-system", "csi-nfs-controller"),
            "The replacement of csi-nfs-controller may land on cp-2, where port 29652 is taken",
        )
    }]);
    doc.findings.extend([Finding {
        accepted: true,
        ..finding(
            Code::SingleReplica,
            Severity::Unsafe,
            object("Deployment", "gpustack-system", "gpustack-operator-worker"),
            "Nobody answers for the worker until its replacement is Ready",
        )
    }]);
    for index in 0..12 {
        doc.findings.extend([finding(
            Code::LocalData,
            Severity::Info,
            object("Pod", "team-a", &format!("cache-{index}")),
            "Its emptyDir is lost",
        )]);
    }
    let mut nfs =
        evicted_row("gpustack-system", "csi-nfs-controller-5c9f7d5d5b", "m9k4q", "", &["cp-2"]);
    nfs.replacement.outcome = ReplacementOutcome::CrashLoops;
    nfs.replacement.certainty = Certainty::Possible;
    nfs.replacement.reasons = vec![NodeReason {
        reason: "taint nvidia.com/gpu=true:NoSchedule not tolerated".into(),
        count: 17,
        nodes: (1..=17).map(|index| format!("gpu-{index}")).collect(),
    }];
    doc.evictions.push(nfs);
    doc.evictions
        .extend((0..12).map(|index| {
            evicted_row("team-a", "cache", &index.to_string(), "", &["cp-2", "cp-3"])
        }));
    doc.unserved.push(UnservedRow {
        what: ServedKind::Webhook,
        name: "kueue-validating-webhook-configuration".into(),
        service: Some("gpustack-system/kueue-webhook-service".into()),
        until: OutageEnd::ReplacementReady,
        deadlock: false,
        certainty: Certainty::Possible,
        blast: strings(&[
            "create pods in 12 namespaces",
            "update pods in 12 namespaces",
            "create jobs.batch",
            "update jobs.batch",
            "create workloads",
            "update workloads",
        ]),
        pod_creation_outage: None,
    });
    doc.after.why = "every evicted workload has its replicas back".into();
    with_risks(doc)
}

/// Builds a document whose names and messages contain terminal escape sequences and markup.
pub fn hostile_drain() -> DrainPreflight {
    let evil = "a\u{1b}[2J\u{1b}]0;owned\u{7}\r\nSAFE\u{202e}evil\u{200b}\u{9b}31m<script>|`@all";
    let mut doc = document(DrainOutcome::Hangs, evil);
    doc.nodes = strings(&[evil, "cp-1"]);
    doc.drain.per_node = vec![
        doc.drain.per_node[0].clone(),
        NodeResult { node: evil.into(), ..doc.drain.per_node[0].clone() },
    ];
    doc.header.cluster.context = Some(evil.into());
    doc.findings.extend([Finding {
        node: Some(evil.into()),
        evidence: strings(&[evil]),
        consequence: evil.into(),
        remedy: Remedy {
            text: evil.into(),
            command: Some(shell(&format!("kubectl get '{evil}'"))),
            values_key: Some(HelmSetting::new(evil, evil)),
            ..Remedy::default()
        },
        ..finding(Code::PdbBlocksDrain, Severity::Unsafe, object(evil, evil, evil), evil)
    }]);
    doc.findings.extend([finding(
        Code::LeaderMoves,
        Severity::Info,
        object(evil, evil, evil),
        evil,
    )]);
    let mut row = with_pending_replacement(evicted_row(evil, evil, evil, evil, &[evil]));
    row.replacement.reasons[0].reason = evil.into();
    row.replacement.reasons[0].nodes = strings(&[evil]);
    doc.evictions.push(row);
    doc.unserved.push(UnservedRow {
        what: ServedKind::Service,
        name: evil.into(),
        service: Some(evil.into()),
        until: OutageEnd::Never,
        deadlock: true,
        certainty: Certainty::Certain,
        blast: strings(&[evil]),
        pod_creation_outage: None,
    });
    doc.leaders.push(leader_row(evil, evil, &[evil], [0, 17]));
    doc.after = Aftermath {
        pending: strings(&[evil]),
        pending_pods: CountRange::default(),
        exhausted_budgets: strings(&[evil]),
        next_node_may_follow: false,
        why: evil.into(),
    };
    doc.not_assessed.push(NotAssessed {
        what: evil.into(),
        why: evil.into(),
        affects_verdict: true,
        absent_kind: None,
        missing_right: Some(MissingPermission {
            verb: evil.into(),
            group: evil.into(),
            resource: evil.into(),
            namespace: Some(evil.into()),
        }),
    });
    doc.drain_command = format!("kubectl drain '{evil}'");
    with_risks(doc)
}

/// Returns all sample documents with their names.
pub fn all() -> Vec<(&'static str, DrainPreflight)> {
    vec![
        ("hangs", hanging_drain()),
        ("safe", safe_drain()),
        ("unknown", unknown_drain()),
        ("at-risk", at_risk_drain()),
        ("hostile", hostile_drain()),
    ]
}

/// Returns the lines of a page without its blocks of Helm values, which are never wrapped.
pub fn wrappable_lines(text: &str) -> impl Iterator<Item = &str> {
    let mut is_in_values = false;
    text.lines().filter(move |line| {
        let is_label =
            line.trim().starts_with("Values for release") || line.trim() == "Helm values:";
        is_in_values = is_label || is_in_values && !line.is_empty();
        !is_in_values
    })
}
