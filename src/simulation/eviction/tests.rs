//! Tests for inputs that case files cannot express, such as capture times and partially read lists.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::cluster::ids::NodeId;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{NotRead, NotReadReason, Scope, ServerVersion, Snapshot};
use crate::document::gap::{Gap, GapClass};
use crate::document::outcome::DrainOutcome;
use crate::kubernetes::drain::DrainFlags;
use crate::kubernetes::scheduling::NodeSet;
use crate::kubernetes::testing::{snapshot, snapshot_without};

use super::assumptions::Assumptions;
use super::baseline::Baseline;
use super::ids::{CandidateId, ControllerId};
use super::model::{DeletionBlocker, Model, PodTemplates};
use super::pending::pending_rivals;
use super::state::{
    PodFate, ReplacementStage, RetryState, RunState, SimulatedPod, TerminationGrace,
};
use super::trace::{FinalState, Trace};

const NODE: &str = "{apiVersion: v1, kind: Node, metadata: {name: n1}, status: {conditions: \
    [{type: Ready, status: 'True'}], allocatable: {pods: 9}}}";
const PRIORITY_CLASS: &str =
    "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 10}";
const REPLICA_SET: &str = "{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: web, namespace: app}, \
    spec: {replicas: 1, template: {}}}";

fn pod(name: &str, node: &str, metadata: &str) -> String {
    format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, namespace: app, ownerReferences: \
            [{{apiVersion: apps/v1, kind: ReplicaSet, name: web, controller: true}}]{metadata}}}, \
            spec: {{nodeName: {node}}}, status: {{phase: Running}}}}"
    )
}

fn candidate_named(model: &Model<'_>, pod: &str) -> CandidateId {
    model.candidates.find(|candidate| candidate.pod.metadata.name == pod).expect("the pod")
}

/// Builds the model for draining `n1` and passes it to `inspect`.
fn with_model<T>(
    snapshot: &Snapshot,
    assumptions: Assumptions,
    inspect: impl FnOnce(&Model<'_>) -> T,
) -> T {
    let nodes = ["n1".to_owned()];
    let pod_templates = PodTemplates::new(snapshot, &nodes, &BTreeSet::new());
    inspect(&Model::new(
        &Baseline::new(snapshot),
        &pod_templates,
        &nodes,
        &DrainFlags::default(),
        assumptions,
    ))
}

#[test]
fn a_pod_is_overdue_after_its_deletion_timestamp() {
    let quota = "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: app}, spec: \
        {hard: {pods: 9}}, status: {hard: {pods: 9}, used: {pods: 1}}}";
    let ending = pod("web-1", "n1", ", deletionTimestamp: '2026-01-01T00:00:10Z'");
    let mut cluster = snapshot(&[NODE, REPLICA_SET, quota, &ending].join("\n---\n"));
    for (now, overdue) in [
        ("2026-01-01T00:00:09Z", false),
        ("2026-01-01T00:00:10Z", false),
        ("2026-01-01T00:00:11Z", true),
        ("", true),
    ] {
        cluster.observed_at = now.parse().ok();
        with_model(&cluster, Assumptions::default(), |model| {
            assert_eq!(
                model.candidates[0.into()].deletion_blockers.contains(&DeletionBlocker::Overdue),
                overdue,
                "{now}"
            );
            // An overdue pod may no longer count against its quota, so it frees nothing.
            assert_eq!(model.quotas[0].candidates.is_empty(), overdue, "{now}");
        });
    }
}

#[test]
fn partial_pod_list_still_yields_candidates() {
    let cluster = snapshot_without(
        &[Kind::Pod],
        &[NODE, REPLICA_SET, &pod("web-1", "n1", ""), &pod("web-2", "n2", "")].join("\n---\n"),
    );
    with_model(&cluster, Assumptions::default(), |model| {
        let names: Vec<&str> =
            model.candidates.iter().map(|candidate| candidate.pod.metadata.name.as_str()).collect();
        assert_eq!(names, ["web-1"]);
        assert!(model.workloads.iter().all(|workload| !workload.fully_read));
    });
}

#[test]
fn kueue_is_assumed_both_ways_if_pods_are_unread() {
    let held = pod("web-1", "n1", ", finalizers: [kueue.x-k8s.io/managed]");
    let cluster = snapshot_without(&[Kind::Pod], &[NODE, REPLICA_SET, &held].join("\n---\n"));
    let combinations = Assumptions::combinations(&BTreeSet::from([GapClass::Webhooks]));
    let clears: Vec<bool> = combinations
        .into_iter()
        .map(|assumptions| {
            with_model(&cluster, assumptions, |model| {
                let state = RunState::new(model, true, TerminationGrace::No);
                let deletion_blockers = &model.candidates[0.into()].deletion_blockers;
                assert!(!deletion_blockers.is_empty());
                deletion_blockers
                    .iter()
                    .all(|blocker| state.blocker_clears(model, 0.into(), blocker))
            })
        })
        .collect();
    assert_eq!(clears, [true, false]);
}

#[test]
fn terminating_kueue_may_still_remove_its_finalizer() {
    let labels = ", labels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}";
    let kueue = pod("kueue-1", "n1", labels)
        .replace("phase: Running", "phase: Running, conditions: [{type: Ready, status: 'True'}]");
    let held = pod("web-1", "n1", ", finalizers: [kueue.x-k8s.io/managed]");
    let cluster = snapshot(&[NODE, REPLICA_SET, &kueue, &held].join("\n---\n"));
    with_model(&cluster, Assumptions::default(), |model| {
        assert!(model.depends_on_termination_grace());
        let index = |name: &str| candidate_named(model, name);
        let (kueue, web) = (index("kueue-1"), index("web-1"));
        for (end, termination_grace, clears) in [
            (PodFate::Terminating(1), TerminationGrace::UntilCreated, true),
            (PodFate::Terminating(1), TerminationGrace::No, false),
            (PodFate::Terminating(0), TerminationGrace::UntilBound, false),
            (PodFate::Gone(1), TerminationGrace::UntilBound, false),
        ] {
            let mut state = RunState::new(model, false, termination_grace);
            state.round = 1;
            state.fates[kueue] = end;
            let blocker = DeletionBlocker::Kueue { worker: false };
            assert_eq!(state.blocker_clears(model, web, &blocker), clears, "{termination_grace:?}");
            assert!(!state.blocker_clears(model, web, &DeletionBlocker::Kueue { worker: true }));
        }
    });
}

fn single_cpu_node(name: &str) -> String {
    format!(
        "{{apiVersion: v1, kind: Node, metadata: {{name: {name}}}, status: {{conditions: \
            [{{type: Ready, status: 'True'}}], allocatable: {{pods: 9, cpu: 1}}}}}}"
    )
}

fn containers_requesting(cpu: &str) -> String {
    format!("containers: [{{name: c, resources: {{requests: {{cpu: {cpu}}}}}}}]")
}

fn pod_on_n2(namespace: &str, priority: i64, cpu: &str) -> String {
    format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: other, namespace: {namespace}}}, \
            spec: {{nodeName: n2, priority: {priority}, {}}}, status: {{phase: Running}}}}",
        containers_requesting(cpu)
    )
}

#[test]
fn unread_victim_pdbs_matter_only_if_preemption_succeeds() {
    let controller = format!(
        "{{apiVersion: apps/v1, kind: ReplicaSet, metadata: {{name: web, namespace: app}}, spec: \
            {{replicas: 1, template: {{spec: {{priorityClassName: high, {}}}}}}}}}",
        containers_requesting("900m")
    );
    for (lesser, equal, unread) in [("500m", "500m", 0), ("500m", "50m", 1)] {
        let others = [pod_on_n2("low", 0, lesser), pod_on_n2("same", 10, equal)].join("\n---\n");
        let mut cluster = snapshot_without(
            &[Kind::PodDisruptionBudget],
            &[
                &single_cpu_node("n1"),
                &single_cpu_node("n2"),
                PRIORITY_CLASS,
                &controller,
                &pod("web-1", "n1", ""),
                &others,
            ]
            .join("\n---\n"),
        );
        let own = crate::cluster::snapshot::Scope::Namespace("app".to_owned());
        cluster.objects.record_coverage(Kind::PodDisruptionBudget, own, Ok(()));
        let nodes = ["n1".to_owned()];
        let pod_templates = PodTemplates::new(&cluster, &nodes, &BTreeSet::new());
        let trace = super::trace::simulate(
            &Baseline::new(&cluster),
            &pod_templates,
            &nodes,
            &DrainFlags::default(),
            Assumptions::default(),
        );
        let gaps: Vec<_> = trace.gaps.iter().filter(|gap| gap.missing.is_some()).collect();
        assert_eq!(gaps.len(), unread, "{lesser} {equal}: {gaps:?}");
    }
}

const READY: &str = "phase: Running, conditions: [{type: Ready, status: 'True'}]";

fn ready_pod(name: &str, node: &str, metadata: &str) -> String {
    pod(name, node, metadata).replace("phase: Running", READY)
}

/// Returns a pod without a controller, with the given priority and CPU request.
fn bare_pod(name: &str, node: &str, priority: i64, cpu: &str) -> String {
    format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, namespace: app}}, spec: \
            {{nodeName: {node}, priority: {priority}, containers: [{{name: c, resources: \
            {{requests: {{cpu: {cpu}}}}}}}]}}, status: {{phase: Running}}}}"
    )
}

fn node(name: &str, cpu: usize) -> String {
    format!(
        "{{apiVersion: v1, kind: Node, metadata: {{name: {name}}}, status: {{conditions: [{{type: \
            Ready, status: 'True'}}], allocatable: {{pods: 110, cpu: {cpu}}}}}}}"
    )
}

/// Returns a replacement that runs on `node`. It is Ready if its controller's pods become Ready.
fn running_replacement(
    controller: ControllerId,
    replaces: Option<CandidateId>,
    node: usize,
) -> SimulatedPod {
    let node = NodeId::from(node);
    SimulatedPod {
        controller,
        replaces,
        waiting: None,
        progress: ReplacementStage::Placed { node, crashes: false },
        nodes: NodeSet::from_iter([node]),
        certainly_ready: false,
        status_updated: true,
        in_endpoints: true,
        retry: RetryState::OnNextChange,
    }
}

fn budget(name: &str, spec: &str, status: &str) -> String {
    format!(
        "{{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {{name: {name}, namespace: \
            app}}, spec: {{{spec}}}, status: {{{status}}}}}"
    )
}

#[test]
fn pod_fate_reports_its_removal_round() {
    assert_eq!(PodFate::InPlace.round(), None);
    assert_eq!(
        [PodFate::Terminating(2).round(), PodFate::Gone(3).round(), PodFate::Failed(4).round()],
        [Some(2), Some(3), Some(4)]
    );
}

/// Sets the only replacement, and returns what the PDB of `evicted` allows before and after that
/// pod starts terminating.
fn allowed_around_eviction<'a>(
    model: &Model<'a>,
    state: &mut RunState<'a>,
    evicted: CandidateId,
    replacement: Option<SimulatedPod>,
) -> (i64, i64) {
    let budget = model.candidates[evicted].budgets[0];
    state.replacements = super::state::Replacements::new(model, replacement);
    state.recompute_budgets(model);
    let before = state.allowances[budget].allowed;
    state.fates[evicted] = PodFate::Terminating(1);
    state.recompute_budgets(model);
    (before, state.allowances[budget].allowed)
}

#[test]
fn unread_pdb_may_allow_one_disruption_per_workload() {
    let elsewhere = ready_pod("away-1", "n1", "")
        .replace("namespace: app", "namespace: away")
        .replace("name: web, ", "name: away, ");
    let other = ready_pod("other-1", "n1", "").replace("name: web, ", "name: other, ");
    let pending = pod("web-3", "n1", "").replace("phase: Running", "phase: Pending");
    let controllers = [
        REPLICA_SET.to_owned(),
        REPLICA_SET.replace("name: web, ", "name: other, "),
        REPLICA_SET.replace("name: web, namespace: app", "name: away, namespace: away"),
    ];
    let objects = [
        node("n1", 9),
        node("n2", 9),
        controllers.join("\n---\n"),
        ready_pod("web-1", "n1", ""),
        ready_pod("web-2", "n1", ""),
        pending,
        other,
        elsewhere,
    ];
    let mut cluster = snapshot_without(&[Kind::PodDisruptionBudget], &objects.join("\n---\n"));
    let own = crate::cluster::snapshot::Scope::Namespace("away".to_owned());
    cluster.objects.record_coverage(Kind::PodDisruptionBudget, own, Ok(()));
    let combinations = Assumptions::combinations(&BTreeSet::from([GapClass::Budgets]));
    with_model(&cluster, combinations[0].clone(), |model| assert!(model.budgets.is_empty()));
    with_model(&cluster, combinations[2].clone(), |model| {
        let state = RunState::new(model, true, TerminationGrace::No);
        assert!(
            !model.budgets.is_empty()
                && state.allowances.iter().all(|allowance| allowance.allowed == 0)
        );
    });
    with_model(&cluster, combinations[1].clone(), |model| {
        let index = |name: &str| candidate_named(model, name);
        let (first, second, other) = (index("web-1"), index("web-2"), index("other-1"));
        let budgets: Vec<Vec<CandidateId>> =
            model.budgets.iter().map(|budget| budget.candidates.clone()).collect();
        assert_eq!(budgets.len(), 2);
        assert!(budgets.contains(&vec![first, second]) && budgets.contains(&vec![other]));
        let controller = model.candidates[first].controller.expect("its set");
        let mut state = RunState::new(model, true, TerminationGrace::No);
        assert_eq!(allowed_around_eviction(model, &mut state, first, None), (1, 0));
        let mut pending = running_replacement(controller, Some(first), 1);
        pending.progress = ReplacementStage::Pending;
        for (replacement, now) in [
            (running_replacement(controller, Some(first), 1), 1),
            (pending, 0),
            (running_replacement(controller, None, 1), 0),
            (
                running_replacement(
                    model.candidates[other].controller.expect("its set"),
                    Some(other),
                    1,
                ),
                0,
            ),
        ] {
            let (_, allowed) =
                allowed_around_eviction(model, &mut state, first, Some(replacement.clone()));
            assert_eq!(allowed, now, "{replacement:?}");
        }
    });
}

/// Returns what the first PDB allows if only `gone` are deleted, and `replacement` is the only one.
fn allowed_without<'a>(
    model: &Model<'a>,
    state: &mut RunState<'a>,
    gone: &[CandidateId],
    replacement: Option<SimulatedPod>,
) -> i64 {
    state.fates.fill(PodFate::InPlace);
    for index in gone {
        state.fates[*index] = PodFate::Gone(1);
    }
    state.replacements = super::state::Replacements::new(model, replacement);
    state.recompute_budgets(model);
    state.allowances[0.into()].allowed
}

#[test]
fn a_budget_whose_scale_was_not_read_starts_from_its_status() {
    let controller = REPLICA_SET.replace(
        "namespace: app}",
        "namespace: app, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, \
            controller: true}]}",
    );
    let own = ", labels: {app: web}";
    let objects = [
        node("n1", 9),
        node("n2", 9),
        controller.replace("template: {}", "template: {metadata: {labels: {app: web}}}"),
        REPLICA_SET.replace("name: web, ", "name: other, "),
        ready_pod("web-1", "n1", own),
        ready_pod("web-2", "n1", own),
        ready_pod("other-1", "n1", "").replace("name: web, ", "name: other, "),
        budget(
            "web",
            "maxUnavailable: 2, selector: {matchLabels: {app: web}}",
            "disruptionsAllowed: 2",
        ),
    ];
    let cluster = snapshot_without(&[Kind::Deployment], &objects.join("\n---\n"));
    for (assumptions, recovered) in
        Assumptions::combinations(&BTreeSet::from([GapClass::Budgets])).into_iter().zip([1, 1, 0])
    {
        with_model(&cluster, assumptions, |model| {
            let index = |name: &str| candidate_named(model, name);
            let (first, second, other) = (index("web-1"), index("web-2"), index("other-1"));
            assert!(model.budgets[0.into()].missing_for_status.is_some());
            let controller = model.candidates[first].controller.expect("its set");
            let mut state = RunState::new(model, true, TerminationGrace::No);
            assert_eq!(allowed_without(model, &mut state, &[], None), 2);
            assert_eq!(allowed_without(model, &mut state, &[first], None), 1);
            assert_eq!(allowed_without(model, &mut state, &[first, second], None), 0);
            assert_eq!(
                allowed_without(
                    model,
                    &mut state,
                    &[first],
                    Some(running_replacement(controller, Some(first), 1))
                ),
                1 + recovered
            );
            assert_eq!(
                allowed_without(
                    model,
                    &mut state,
                    &[],
                    Some(running_replacement(controller, Some(first), 1))
                ),
                2
            );
            assert_eq!(
                allowed_without(
                    model,
                    &mut state,
                    &[first],
                    Some(running_replacement(controller, None, 1))
                ),
                1
            );
            let foreign = model.candidates[other].controller.expect("its set");
            assert_eq!(
                allowed_without(
                    model,
                    &mut state,
                    &[first],
                    Some(running_replacement(foreign, Some(other), 1))
                ),
                1
            );
        });
    }
}

#[test]
fn overlapping_pdb_resyncs_after_losing_an_exclusive_pod() {
    let both = ready_pod("web-2", "n2", ", labels: {app: web, also: this}");
    for (observed, before) in [("observedGeneration: 1", 1), ("observedGeneration: 0", 0)] {
        let objects = [
            node("n1", 9),
            node("n2", 9),
            REPLICA_SET.to_owned(),
            ready_pod("web-1", "n1", ", labels: {app: web}"),
            both.clone(),
            budget(
                "web",
                "minAvailable: 5, selector: {matchLabels: {app: web}}",
                &format!("disruptionsAllowed: 1, {observed}"),
            ),
            budget("also", "minAvailable: 0, selector: {matchLabels: {also: this}}", observed),
        ];
        let mut cluster = snapshot(&objects.join("\n---\n"));
        // Kubernetes 1.38 and later update every PDB that selects a pod.
        cluster.server_version = Some(ServerVersion { git_version: "v1.37.2".to_owned() });
        with_model(&cluster, Assumptions::default(), |model| {
            let mut state = RunState::new(model, true, TerminationGrace::No);
            assert_eq!(state.allowances[0.into()].allowed, before);
            state.fates[0.into()] = PodFate::Gone(1);
            state.recompute_budgets(model);
            assert_eq!(state.allowances[0.into()].allowed, 0);
        });
    }
}

#[test]
fn pdb_counts_the_pending_pods_it_selects() {
    let waiting = pod("web-2", "", ", labels: {app: web, new: this}")
        .replace("phase: Running", "phase: Pending");
    let objects = [
        node("n1", 9),
        node("n2", 9),
        REPLICA_SET.replace("replicas: 1", "replicas: 2"),
        ready_pod("web-1", "n1", ", labels: {app: web, old: this}"),
        waiting,
        budget("all", "minAvailable: 1, selector: {matchLabels: {app: web}}", ""),
        budget("old", "minAvailable: 1, selector: {matchLabels: {old: this}}", ""),
    ];
    let cluster = snapshot(&objects.join("\n---\n"));
    with_model(&cluster, Assumptions::default(), |model| {
        let mut state = RunState::new(model, true, TerminationGrace::No);
        let allowed = |state: &RunState<'_>| {
            state.allowances.iter().map(|now| (now.allowed, now.healthy)).collect::<Vec<_>>()
        };
        assert_eq!(allowed(&state), [(0, 1), (0, 1)]);
        assert_eq!(state.replacements[0.into()].waiting, Some(0.into()));
        state.replacements[0.into()] = SimulatedPod {
            waiting: Some(0.into()),
            ..running_replacement(state.replacements[0.into()].controller, None, 1)
        };
        state.recompute_budgets(model);
        assert_eq!(allowed(&state), [(1, 2), (0, 1)]);
    });
}

#[test]
fn pdb_is_overfull_above_two_thousand_disrupted_pods() {
    for (pods, overfull) in [(2000, false), (2001, true)] {
        let disrupted: Vec<String> =
            (0..pods).map(|index| format!("p{index}: '2026-01-01T00:00:00Z'")).collect();
        let status = format!("disruptedPods: {{{}}}", disrupted.join(", "));
        let objects = [
            node("n1", 9),
            REPLICA_SET.to_owned(),
            ready_pod("web-1", "n1", ", labels: {app: web}"),
            budget("web", "minAvailable: 1, selector: {matchLabels: {app: web}}", &status),
        ];
        with_model(&snapshot(&objects.join("\n---\n")), Assumptions::default(), |model| {
            assert_eq!(model.budgets[0.into()].initial.too_many_disrupted, overfull, "{pods}");
        });
    }
}

/// Returns whether a candidate with this fate is stuck, and whether it timed out, if the drain of
/// its node ends with `outcome`.
fn stuck_or_timed_out(
    trace: &Trace<'_>,
    outcome: Option<DrainOutcome>,
    fate: PodFate,
    candidate: CandidateId,
) -> (bool, bool) {
    let mut end = RunState::clone(&trace.final_states[0]);
    end.node_outcomes = outcome.into_iter().collect();
    end.fates[candidate] = fate;
    (trace.is_stuck(&end, candidate), trace.timed_out(&end, candidate))
}

#[test]
fn distinguishes_stuck_pods_from_timed_out_pods() {
    let mirror = ready_pod("mirror", "n1", ", annotations: {kubernetes.io/config.mirror: x}");
    let cluster =
        snapshot(&[NODE, REPLICA_SET, &ready_pod("web-1", "n1", ""), &mirror].join("\n---\n"));
    let nodes = ["n1".to_owned()];
    let pod_templates = PodTemplates::new(&cluster, &nodes, &BTreeSet::new());
    for (timeout, skip) in [(None, 0), (None, 5), (Some(Duration::from_secs(60)), 0)] {
        let flags =
            DrainFlags { timeout, skip_wait_for_delete_timeout: skip, ..DrainFlags::default() };
        let trace = super::trace::simulate(
            &Baseline::new(&cluster),
            &pod_templates,
            &nodes,
            &flags,
            Assumptions::default(),
        );
        let index = |name: &str| candidate_named(&trace.model, name);
        let (web, mirror) = (index("web-1"), index("mirror"));
        let (hangs, fails, finishes) =
            (Some(DrainOutcome::Hangs), Some(DrainOutcome::Fails), Some(DrainOutcome::Finishes));
        assert_eq!(stuck_or_timed_out(&trace, hangs, PodFate::InPlace, web), (true, false));
        assert_eq!(stuck_or_timed_out(&trace, hangs, PodFate::Terminating(1), web), (true, false));
        assert_eq!(stuck_or_timed_out(&trace, hangs, PodFate::Gone(1), web), (false, false));
        assert_eq!(stuck_or_timed_out(&trace, hangs, PodFate::InPlace, mirror), (false, false));
        assert_eq!(stuck_or_timed_out(&trace, finishes, PodFate::InPlace, web), (false, false));
        assert_eq!(
            stuck_or_timed_out(&trace, finishes, PodFate::Terminating(1), web),
            (skip > 0, false)
        );
        assert_eq!(
            stuck_or_timed_out(&trace, finishes, PodFate::Terminating(1), mirror),
            (false, false)
        );
        assert_eq!(
            stuck_or_timed_out(&trace, fails, PodFate::InPlace, web),
            (false, timeout.is_some())
        );
        assert_eq!(
            stuck_or_timed_out(&trace, fails, PodFate::Terminating(1), web),
            (skip > 0, false)
        );
        assert_eq!(stuck_or_timed_out(&trace, fails, PodFate::InPlace, mirror), (false, false));
        assert_eq!(stuck_or_timed_out(&trace, None, PodFate::Terminating(1), web), (false, false));
    }
}

fn high_priority_replica_set(cpu: usize) -> String {
    REPLICA_SET.replace(
        "template: {}",
        &format!(
            "template: {{spec: {{priorityClassName: high, containers: [{{name: c, \
            resources: {{requests: {{cpu: {cpu}}}}}}}]}}}}"
        ),
    )
}

#[test]
fn preemption_victims_are_collected_up_to_the_limit() {
    let victims_in = |cluster: &Snapshot| {
        super::trace::possible_victims(cluster, &["n1".to_owned()], &DrainFlags::default())
    };
    for (pods, expected) in [(1, 1), (64, 64), (65, 0)] {
        let mut objects = vec![
            PRIORITY_CLASS.to_owned(),
            node("n1", 99),
            node("n2", pods),
            high_priority_replica_set(pods),
            ready_pod("web-1", "n1", ""),
        ];
        objects.extend((0..pods).map(|index| bare_pod(&format!("low-{index}"), "n2", 0, "1")));
        let cluster = snapshot(&objects.join("\n---\n"));
        let victims = victims_in(&cluster);
        let nodes = ["n1".to_owned()];
        let pod_templates = PodTemplates::new(&cluster, &nodes, &victims);
        let trace = super::trace::simulate(
            &Baseline::new(&cluster),
            &pod_templates,
            &nodes,
            &DrainFlags::default(),
            Assumptions::default(),
        );
        let why = "pods of a lower priority have to give way to it, and too many may";
        assert_eq!(trace.gaps.iter().any(|gap| gap.why == why), expected == 0, "{pods}");
        assert_eq!(victims.len(), expected, "{pods}");
        assert!(
            victims.iter().all(|(namespace, name)| namespace == "app" && name.starts_with("low-"))
        );
    }
    let equal = [
        PRIORITY_CLASS.to_owned(),
        node("n1", 9),
        node("n2", 1),
        high_priority_replica_set(1),
        ready_pod("web-1", "n1", ""),
        bare_pod("same", "n2", 10, "1"),
    ];
    assert!(victims_in(&snapshot(&equal.join("\n---\n"))).is_empty());
}

#[test]
fn a_default_class_that_may_not_be_read_could_let_a_replacement_preempt() {
    let controller = REPLICA_SET.replace(
        "template: {}",
        "template: {spec: {containers: [{name: c, resources: {requests: {cpu: 1}}}]}}",
    );
    for (free, reason, matters) in [
        (1, NotReadReason::Forbidden, true),
        (2, NotReadReason::Forbidden, false),
        (1, NotReadReason::NotInFiles, true),
        (1, NotReadReason::IncompleteCapture, true),
    ] {
        let objects = [
            node("n1", 9),
            node("n2", free),
            controller.clone(),
            ready_pod("web-1", "n1", ""),
            bare_pod("same", "n2", 0, "1"),
        ];
        let mut cluster = snapshot_without(&[Kind::PriorityClass], &objects.join("\n---\n"));
        let (kind, scope) = (Kind::PriorityClass, Scope::Cluster);
        cluster.objects.record_coverage(kind, scope.clone(), Err(NotRead { kind, scope, reason }));
        let nodes = ["n1".to_owned()];
        let pod_templates = PodTemplates::new(&cluster, &nodes, &BTreeSet::new());
        let trace = super::trace::simulate(
            &Baseline::new(&cluster),
            &pod_templates,
            &nodes,
            &DrainFlags::default(),
            Assumptions::default(),
        );
        let unread = |gap: &Gap| {
            gap.decisive && gap.missing.as_ref().is_some_and(|missing| missing.kind == kind)
        };
        assert_eq!(trace.gaps.iter().any(unread), matters, "{free}");
    }
}

fn has_ready_replacement<'a>(trace: &Trace<'a>, end: &FinalState<'a>) -> bool {
    end.replacements.iter().any(|replacement| trace.is_ready_elsewhere(end, replacement))
}

#[test]
fn preemption_is_tried_on_sixty_four_nodes() {
    let controller = REPLICA_SET.replace(
        "template: {}",
        "template: {spec: {priorityClassName: high, containers: [{name: c, resources: {requests: \
            {cpu: 1}}}]}}",
    );
    for (many, tried) in [(64, true), (65, false)] {
        let mut objects = vec![
            PRIORITY_CLASS.to_owned(),
            node("n1", 9),
            controller.clone(),
            ready_pod("web-1", "n1", ""),
        ];
        for index in 0..many {
            objects.push(node(&format!("m{index}"), 1));
            objects.push(bare_pod(&format!("low-{index}"), &format!("m{index}"), 0, "1"));
        }
        let cluster = snapshot(&objects.join("\n---\n"));
        let nodes = ["n1".to_owned()];
        let pod_templates = PodTemplates::new(&cluster, &nodes, &BTreeSet::new());
        for (assumptions, gets_node) in
            Assumptions::combinations(&BTreeSet::from([GapClass::Nodes]))
                .into_iter()
                .zip([true, false])
        {
            let trace = super::trace::simulate(
                &Baseline::new(&cluster),
                &pod_templates,
                &nodes,
                &DrainFlags::default(),
                assumptions,
            );
            assert_eq!(!trace.victims.is_empty(), tried, "{many}");
            let why = "on many nodes pods of a lower priority may have to give way to it";
            assert_eq!(trace.gaps.iter().any(|gap| gap.why == why), !tried, "{many}");
            if !tried {
                assert_eq!(
                    trace.final_states.iter().all(|end| has_ready_replacement(&trace, end)),
                    gets_node
                );
            }
        }
    }
}

/// Returns a ReplicaSet and its Ready pods on `n1`.
fn replica_set_on_n1(
    namespace: &str,
    name: &str,
    pods: usize,
    labels: &str,
    spec: &str,
) -> Vec<String> {
    let mut objects = vec![format!(
        "{{apiVersion: apps/v1, kind: ReplicaSet, metadata: {{name: {name}, namespace: \
            {namespace}}}, spec: {{replicas: {pods}, template: {{metadata: {{labels: \
            {{{labels}}}}}, spec: {{{spec}}}}}}}}}"
    )];
    objects.extend((0..pods).map(|index| {
        format!(
            "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}-{index}, namespace: \
                {namespace}, labels: {{{labels}}}, ownerReferences: [{{apiVersion: apps/v1, kind: \
                ReplicaSet, name: {name}, controller: true}}]}}, spec: {{nodeName: n1, {spec}}}, \
                status: {{{READY}}}}}"
        )
    }));
    objects
}

fn spread_constraint(key: &str, when: &str) -> String {
    format!(
        "{{maxSkew: 1, topologyKey: {key}, whenUnsatisfiable: {when}, labelSelector: \
            {{matchLabels: {{app: web}}}}}}"
    )
}

#[test]
fn order_independent_drain_needs_one_run() {
    let hard =
        format!("topologySpreadConstraints: [{}]", spread_constraint("zone", "DoNotSchedule"));
    let soft = format!(
        "topologySpreadConstraints: [{}, {}, {}]",
        spread_constraint("zone", "DoNotSchedule"),
        spread_constraint("rack", "ScheduleAnyway"),
        spread_constraint("hall", "ScheduleAnyway")
    );
    let apart = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: \
        [{topologyKey: zone, labelSelector: {matchLabels: {app: web}}}]}}";
    let web = |pods: usize, spec: &str| replica_set_on_n1("app", "web", pods, "app: web", spec);
    let with = |mut objects: Vec<String>, namespace: &str, name: &str, labels: &str, spec: &str| {
        objects.extend(replica_set_on_n1(namespace, name, 1, labels, spec));
        objects
    };
    for (what, objects) in [
        ("one", web(1, "")),
        ("two alike", web(2, "")),
        ("spread", web(3, &hard)),
        ("softly spread", web(3, &soft)),
        ("apart", web(3, apart)),
        ("two workloads", with(web(1, ""), "app", "other", "app: other", "")),
        ("of another namespace", with(web(1, &hard), "away", "web", "app: web", "")),
        ("not counted", with(web(1, &hard), "app", "other", "app: other", "")),
    ] {
        let mut all = vec![node("n1", 9)];
        all.extend((2..6).map(|index| {
            node(&format!("n{index}"), 9).replace(
                "metadata: {",
                &format!(
                    "metadata: {{labels: {{zone: z{index}, rack: r{}, hall: h{}}}, ",
                    index % 2,
                    index % 3
                ),
            )
        }));
        all.extend(objects);
        let cluster = snapshot(&all.join("\n---\n"));
        let nodes = ["n1".to_owned()];
        let pod_templates = PodTemplates::new(&cluster, &nodes, &BTreeSet::new());
        let trace = super::trace::simulate(
            &Baseline::new(&cluster),
            &pod_templates,
            &nodes,
            &DrainFlags::default(),
            Assumptions::default(),
        );
        assert_eq!(trace.final_states.len(), 1, "{what}");
        assert_eq!(
            trace.node_outcome(0),
            (DrainOutcome::Finishes, crate::simulation::frequency::Frequency::Always),
            "{what}"
        );
    }
}

#[test]
fn equivalent_pending_pods_are_grouped() {
    let waiting = |name: &str, label: &str, cpu: &str| {
        bare_pod(name, "''", 0, cpu)
            .replace("metadata: {", &format!("metadata: {{labels: {{is: {label}}}, "))
    };
    let apart = "spec: {affinity: {podAntiAffinity: \
        {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: host, labelSelector: \
        {matchLabels: {is: shunned}}}]}}, ";
    let cluster = snapshot(
        &[
            node("n1", 4).replace("metadata: {", "metadata: {labels: {host: n1}, "),
            node("n2", 4).replace("metadata: {", "metadata: {labels: {host: n2}, "),
            node("n3", 4),
            REPLICA_SET.to_owned(),
            pod("web-1", "n1", ""),
            bare_pod("other", "n2", 0, "1").replace("spec: {", apart),
            waiting("p1", "a", "1"),
            waiting("p2", "b", "1"),
            waiting("p3", "c", "2"),
            waiting("p4", "shunned", "1"),
            waiting("p5", "a", "1"),
        ]
        .join("\n---\n"),
    );
    with_model(&cluster, Assumptions::default(), |model| {
        let pending_rivals = pending_rivals(model);
        let first =
            pending_rivals.iter().map(|pending_rival| pending_rival.pod.metadata.name.as_str());
        assert_eq!(first.collect::<Vec<_>>(), ["p1", "p3", "p4"]);
    });
}

#[test]
fn any_pod_under_a_pdb_may_be_evicted_first() {
    let mut objects = vec![node("n1", 99)];
    objects.extend(
        (0..8)
            .flat_map(|index| replica_set_on_n1("app", &format!("web{index}"), 1, "app: web", "")),
    );
    objects.push(budget("web", "minAvailable: 7, selector: {matchLabels: {app: web}}", ""));
    let cluster = snapshot(&objects.join("\n---\n"));
    let nodes = ["n1".to_owned()];
    let pod_templates = PodTemplates::new(&cluster, &nodes, &BTreeSet::new());
    let trace = super::trace::simulate(
        &Baseline::new(&cluster),
        &pod_templates,
        &nodes,
        &DrainFlags::default(),
        Assumptions::default(),
    );
    let evicted: BTreeSet<CandidateId> = trace
        .final_states
        .iter()
        .flat_map(|end| {
            end.fates.with_ids().filter(|(_, fate)| !fate.is_in_place()).map(|(index, _)| index)
        })
        .collect();
    assert_eq!(evicted.len(), 8);
}
