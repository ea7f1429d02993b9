//! Proposes permanent changes for the workloads that have problems. `search` simulates them.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::json;

use crate::catalog::operators;
use crate::checks::{create_pdb_command, raise_min_replicas_remedy};
use crate::cluster::objects::{
    Deployment, PodDisruptionBudget, TopologySpreadConstraint, from_json,
};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{ActionObject, PlanAction};
use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::finding::ObjectRef;
use crate::document::harm::HarmClass;
use crate::document::outcome::BLOCKING_CODES;
use crate::gpustack::components::ComponentId;
use crate::gpustack::serving::{self, ServingComponent};
use crate::gpustack::setting::ValuesLocation;
use crate::gpustack::values::{self, HOSTNAME_LABEL};
use crate::kubernetes::node_lifecycle::zone_key;
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::{WorkloadKey, find_autoscaler};
use crate::simulation::extra_pod::{ExtraPodBlocker, ExtraPodMethod, can_add_pod};

use super::events::{Evaluator, is_lasting, total_weight};

/// Another replica of a larger workload rarely prevents an outage, and is slow to simulate.
const MAX_REPLICAS: i64 = 8;

/// A change that may prevent problems.
#[derive(Clone, Debug, Default)]
pub(super) struct Candidate {
    pub text: String,
    pub actions: Vec<PlanAction>,
    pub values: Vec<String>,
    pub warnings: Vec<String>,
    /// The workload that it changes.
    pub workload: Option<WorkloadKey>,
    /// The node of which it adds a copy.
    pub node_like: Option<String>,
    /// Whether nothing shows that the workload tolerates it, so that it gets no command.
    pub is_unproven: bool,
}

/// Returns groups of alternatives, each mildest first. The most promising group comes first.
pub(super) fn propose(
    evaluator: &Evaluator<'_>,
    snapshot: &Snapshot,
    problems: &[&Problem],
) -> Vec<Vec<Candidate>> {
    let mut by_subject: BTreeMap<&ObjectRef, Vec<&Problem>> = BTreeMap::new();
    let mut by_node: BTreeMap<&String, Vec<&Problem>> = BTreeMap::new();
    for problem in problems {
        by_subject.entry(&problem.subject).or_default().push(problem);
        if let Some(node) = problem.node.as_ref().filter(|_| is_lasting(&problem.finding)) {
            by_node.entry(node).or_default().push(problem);
        }
    }
    let mut groups = Vec::new();
    for (subject, own) in by_subject {
        let namespace = subject.namespace.clone().unwrap_or_default();
        let key = WorkloadKey {
            kind: subject.kind.as_str().into(),
            namespace,
            name: subject.name.clone(),
        };
        // Other workloads may wait for a webhook that this one serves.
        let blocked = own.iter().filter(|it| it.finding.harm.class == HarmClass::Cascade);
        let blocked = blocked.filter_map(|it| by_node.get(it.node.as_ref()?)).flatten();
        let promise = total_weight(own.iter().chain(blocked).copied());
        let proposer = Proposer::new(evaluator, snapshot, &key);
        groups.extend(proposer.iter().flat_map(|it| it.alternatives(&own)).map(|it| (promise, it)));
    }
    let mut shapes = BTreeSet::new();
    for (name, lasting) in by_node {
        let Some(node) = snapshot.nodes.find("", name) else { continue };
        let lacks_room = |it: &&&Problem| {
            matches!(
                it.code,
                Code::ReplacementPending | Code::GpuCapacityShort | Code::VolumePinned
            )
        };
        let promise = total_weight(lasting.iter().filter(lacks_room).copied());
        let zone = zone_key(node).1;
        if promise > 0 && shapes.insert((zone, format!("{:?}", node.status.allocatable))) {
            let place = if zone.is_empty() { String::new() } else { format!(" in {zone}") };
            let text = format!("add a node like {name}{place}");
            groups.push((
                promise,
                vec![Candidate { text, node_like: Some(name.clone()), ..Candidate::default() }],
            ));
        }
    }
    groups.retain(|(_, group)| !group.is_empty());
    groups.sort_by_key(|(promise, group)| -promise / if group[0].is_unproven { 2 } else { 1 });
    groups.into_iter().map(|(_, group)| group).collect()
}

/// Builds the candidates for one Deployment.
struct Proposer<'a> {
    evaluator: &'a Evaluator<'a>,
    snapshot: &'a Snapshot,
    key: &'a WorkloadKey,
    deployment: &'a Deployment,
    replicas: i64,
    component: Option<(ValuesLocation, ComponentId)>,
}

impl<'a> Proposer<'a> {
    /// Returns `None` for another kind, and for a Deployment whose operator would revert a change.
    fn new(
        evaluator: &'a Evaluator<'a>,
        snapshot: &'a Snapshot,
        key: &'a WorkloadKey,
    ) -> Option<Self> {
        let deployment = snapshot.deployments.find(&key.namespace, &key.name);
        let deployment = deployment
            .filter(|it| key.kind.as_str() == "Deployment" && it.metadata.controller().is_none())?;
        let component = evaluator.install.and_then(|it| {
            Some((it.values_location()?, it.component_of(&key.namespace, &key.name)?))
        });
        let replicas = deployment.spec.replicas.unwrap_or(1);
        Some(Self { evaluator, snapshot, key, deployment, replicas, component })
    }

    fn alternatives(&self, problems: &[&Problem]) -> Vec<Vec<Candidate>> {
        let has_blocked_drain = problems.iter().any(|it| BLOCKING_CODES.contains(&it.code));
        let mut placement = Vec::new();
        placement.extend(self.loosen_budget().filter(|_| has_blocked_drain));
        if (2..=MAX_REPLICAS).contains(&self.replicas) {
            placement.extend(
                self.add_spread(self.candidate(format!("spread {} over nodes", self.key.name))),
            );
            placement.extend(self.add_budget(
                self.candidate(format!("add a PDB for {}", self.key.name)),
                self.replicas,
            ));
        }
        placement.extend(self.scale());
        vec![placement, self.fix_rollout(problems)]
    }

    fn candidate(&self, text: String) -> Candidate {
        let git = operators::replicas_reverted_by(self.snapshot, self.key);
        let warning =
            git.map(|it| format!("Change {} in git, too, or {it} undoes it", self.key.name));
        Candidate {
            text,
            workload: Some(self.key.clone()),
            warnings: Vec::from_iter(warning),
            ..Candidate::default()
        }
    }

    fn object(&self, resource: &'static str, name: &str) -> ActionObject {
        ActionObject { resource, namespace: self.key.namespace.clone(), name: name.to_owned() }
    }

    fn budget(&self) -> Option<&'a PodDisruptionBudget> {
        let labels = &self.deployment.spec.template.metadata.labels;
        let mut budgets = self.snapshot.budgets.loaded_in_namespace(&self.key.namespace).iter();
        budgets
            .find(|it| it.spec.selector.as_ref().is_some_and(|it| selectors::matches(it, labels)))
    }

    /// Returns one more replica: alone, and with a spread in case that both land on one node.
    fn scale(&self) -> Vec<Candidate> {
        let (name, replicas) = (&self.key.name, self.replicas + 1);
        let mut plain = self.candidate(format!("run {replicas} replicas of {name}"));
        match can_add_pod(self.snapshot, self.key, ExtraPodMethod::Scale) {
            Ok(_) if replicas <= MAX_REPLICAS => {}
            Err(ExtraPodBlocker::NoEvidence) if self.component.is_none() => {
                (plain.text, plain.is_unproven) =
                    (format!("{}, if it supports that", plain.text), true);
            }
            _ => return Vec::new(),
        }
        plain.actions = match find_autoscaler(self.snapshot, self.key) {
            Some(scaler) => {
                let remedy =
                    raise_min_replicas_remedy(&self.evaluator.options.kubectl, scaler, replicas);
                remedy.command.iter().flat_map(|it| it.actions()).cloned().collect()
            }
            None => vec![PlanAction::Scale { targets: self.key.into(), replicas }],
        };
        let Some((location, id)) = self.component else {
            let key = serving::identify_component(self.snapshot, self.key)
                .and_then(ServingComponent::replicas_key);
            plain.warnings.extend(key.map(|it| {
                format!("In the values of GPUStack's server chart, set {it}: {replicas}")
            }));
            return std::iter::once(plain.clone()).chain(self.add_spread(plain)).collect();
        };
        // `values lint` expects a PDB with more than one replica, and a spread with a host port.
        plain.values.extend(
            u32::try_from(replicas).ok().and_then(|it| values::replicas_advice(location, id, it)),
        );
        let plain = self.add_budget(plain.clone(), replicas).unwrap_or(plain);
        let spread = self.add_spread(plain.clone());
        let needs_spread = spread.is_some() && id.info().health_port_key.is_some();
        (!needs_spread).then_some(plain).into_iter().chain(spread).collect()
    }

    /// Adds a spread over nodes before the other actions, unless the Deployment has one.
    fn add_spread(&self, mut candidate: Candidate) -> Option<Candidate> {
        let mut constraints =
            self.deployment.spec.template.spec.topology_spread_constraints.to_vec();
        if constraints.iter().any(|it| it.topology_key == HOSTNAME_LABEL) {
            return None;
        }
        let constraint = json!({
            "maxSkew": 1, "topologyKey": HOSTNAME_LABEL, "whenUnsatisfiable": "DoNotSchedule",
            "labelSelector": self.deployment.spec.selector,
            // Without these, the pods of the last revision and a failed node would count.
            "matchLabelKeys": ["pod-template-hash"], "nodeTaintsPolicy": "Honor",
        });
        let mut constraint: TopologySpreadConstraint = from_json(&constraint).ok()?;
        // A new pod must also avoid the host port of an old one.
        if self.component.is_some_and(|(_, id)| id.info().health_port_key.is_some()) {
            constraint.match_label_keys = Default::default();
        }
        constraints.push(constraint);
        if let Some((location, id)) = self.component {
            candidate.values.push(values::spread_constraints(location, id, &constraints)?);
        }
        let patch =
            json!({"spec": {"template": {"spec": {"topologySpreadConstraints": constraints}}}});
        candidate.actions.insert(
            0,
            PlanAction::Patch { object: self.object("deployment", &self.key.name), patch },
        );
        candidate.warnings.push(format!("The spread restarts {}", self.key.name));
        Some(candidate)
    }

    fn add_budget(&self, mut candidate: Candidate, replicas: i64) -> Option<Candidate> {
        let selector = &self.deployment.spec.selector;
        if self.budget().is_some() || !selector.match_expressions.is_empty() {
            return None;
        }
        if let Some((location, id)) = self.component {
            candidate.values.push(values::budget_advice(
                location,
                id,
                u32::try_from(replicas - 1).ok()?,
            )?);
        }
        let WorkloadKey { namespace, name, .. } = self.key;
        let script = create_pdb_command(
            &self.evaluator.options.kubectl,
            namespace,
            name,
            &selector.match_labels,
        )?;
        candidate.actions.extend(script.actions().cloned());
        Some(candidate)
    }

    fn loosen_budget(&self) -> Option<Candidate> {
        let budget = self.budget().filter(|it| {
            self.replicas > 1
                && it.metadata.controller().is_none()
                && operators::identify_manager(self.snapshot, it).is_none()
        })?;
        let name = &budget.metadata.name;
        let mut candidate = self.candidate(format!("let PDB {name} allow one eviction"));
        if let Some((location, id)) = self.component {
            candidate.values.extend(values::budget_advice(
                location,
                id,
                u32::try_from(self.replicas - 1).ok()?,
            ));
        }
        let patch = json!({"spec": {"minAvailable": null, "maxUnavailable": 1}});
        candidate.actions.push(PlanAction::Patch { object: self.object("pdb", name), patch });
        Some(candidate)
    }

    /// Returns the patches that the simulation of the rollout found.
    fn fix_rollout(&self, problems: &[&Problem]) -> Vec<Candidate> {
        let is_worker = self.component.is_some_and(|(_, id)| id == ComponentId::Worker);
        let own = problems.iter().filter(|it| it.event == EventKind::Rollout);
        let own = own.filter(|it| !is_worker || it.code == Code::RolloutBreaksSpread);
        let candidates = own.filter_map(|Problem { code, finding, .. }| {
            let change = match code {
                Code::RolloutBreaksSpread => "count the spread by revision for",
                Code::RolloutSharesVolume => "use Recreate for",
                _ => "change the rollout strategy of",
            };
            Some(Candidate {
                actions: finding.remedy.mutating_command()?.actions().cloned().collect(),
                values: Vec::from_iter(finding.remedy.values_key.clone()),
                ..self.candidate(format!("{change} {}", self.key.name))
            })
        });
        candidates.collect()
    }
}
