//! Reports each workload's loss of pods: `host-port-collision`, `gpu-capacity-short`,
//! `volume-pinned`, `replacement-*`, `leader-without-standby`, `single-replica` and
//! `replica-never-ready`.
//!
//! Only a workload's first finding carries the severity of the loss. The others keep their own
//! severity, which is often informational.

use crate::checks::{finding, graded, object};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::preflight::name_with_role;
use crate::gpustack::components::{ComponentId, Loss};
use crate::gpustack::{models, serving};
use crate::kubernetes::workloads::Owner;
use crate::simulation::ids::{BackendId, CandidateId, WorkloadId};
use crate::simulation::model::{Controller, Workload};
use crate::simulation::state::{PodFate, Progress};
use crate::simulation::trace::{FinalState, Outcomes, Trace};

use super::causes::applying;
use super::issue::Applies;
use super::leaders::{self, Leader};
use super::remaining::{left, left_ready};
use super::{Check, Context, operators, preemption};

pub(super) const CHECKS: &[Check] = &[losses];

/// Returns whether a replacement is gated but schedulable, or is Ready on the drained node again.
/// Either may or may not restore the workload.
fn may_return<'a>(trace: &Trace<'a>, end: &FinalState<'a>, workload: WorkloadId) -> bool {
    end.replacements_of(workload).any(|(position, replacement)| {
        let admissible =
            replacement.progress == Progress::Gated && trace.placeable_once_admitted(end, position);
        admissible || trace.returns(replacement) && end.ready(&trace.model, replacement)
    })
}

/// Whether every final state leaves some workload with no Ready replica (`gone`), or with at most
/// one of several (`one`).
///
/// If so, each workload that may be the affected one is graded as if its loss were certain.
struct OneOfThem {
    gone: bool,
    one: bool,
}

impl OneOfThem {
    fn new(context: &Context<'_>) -> Self {
        let trace = context.trace;
        // With a single final state or workload, the ordinary grading is already exact.
        if trace.final_states.len() < 2 || trace.model.workloads.len() < 2 {
            return Self { gone: false, one: false };
        }
        let workloads = trace.model.workloads.ids_where(|entry| serves(context, entry));
        Self {
            gone: one_always_left_with(trace, &workloads, 1, 0),
            one: one_always_left_with(trace, &workloads, 2, 1),
        }
    }

    /// Like [`graded`], but gives a possible outcome the `certain` severity if `always` is set.
    fn graded(
        outcomes: Outcomes,
        always: bool,
        certain: Severity,
        possible: Severity,
    ) -> Option<(Severity, Certainty)> {
        match outcomes {
            Outcomes::Sometimes if always => Some((certain, Certainty::Possible)),
            _ => graded(outcomes, certain, possible),
        }
    }
}

/// Returns whether losing the workload's pods interrupts a service.
fn serves(context: &Context<'_>, entry: &Workload<'_>) -> bool {
    let component = context.component(&entry.key.kind, &entry.key.namespace, &entry.key.name);
    component.is_none_or(|id| id.info().loss == Loss::Served)
        && entry.counted
        && entry.wanted != Some(0)
        && entry.key.kind != "Job"
}

/// Returns whether, in every final state, a workload that had at least `least` Ready pods is left
/// with at most `most`.
fn one_always_left_with(
    trace: &Trace<'_>,
    workloads: &[WorkloadId],
    least: i64,
    most: i64,
) -> bool {
    let had = |index: &&WorkloadId| trace.model.workloads[**index].ready_before >= least;
    let always = trace.outcomes(|end| {
        workloads
            .iter()
            .filter(had)
            .any(|index| left(trace, end, *index, true) <= most && !may_return(trace, end, *index))
    });
    always == Outcomes::Always
}

/// Grades a workload's loss of pods, taking the worst of the rules that apply.
fn severity(
    context: &Context<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    component: Option<ComponentId>,
    of_them: &OneOfThem,
) -> Option<(Severity, Certainty)> {
    let trace = context.trace;
    let loss = component.map(|id| id.info().loss).filter(|loss| *loss != Loss::Served);
    let before = if loss.is_some() { entry.pods_before } else { entry.ready_before };
    if before == 0 || entry.wanted == Some(0) {
        return None;
    }
    let surely_gone =
        trace.outcomes(|end| left(trace, end, index, true) == 0 && !may_return(trace, end, index));
    let gone = match (surely_gone, trace.outcomes(|end| left(trace, end, index, true) == 0)) {
        (Outcomes::Always, _) => Outcomes::Always,
        (_, Outcomes::Never) => Outcomes::Never,
        _ => Outcomes::Sometimes,
    };
    let zero = trace.outcomes(|end| end.workload_lows[index].certain == 0);
    let maybe_zero = trace.outcomes(|end| end.workload_lows[index].possible == 0);
    let paused = match (zero, maybe_zero) {
        (Outcomes::Always, _) => Outcomes::Always,
        (Outcomes::Never, Outcomes::Never) => Outcomes::Never,
        _ => Outcomes::Sometimes,
    };
    let worst = |rows: &[Option<(Severity, Certainty)>]| {
        rows.iter().flatten().copied().max_by_key(|(severity, certainty)| (*severity, *certainty))
    };
    match loss {
        Some(Loss::FeatureLabels) => worst(&[
            graded(gone, Severity::AtRisk, Severity::Info),
            graded(paused, Severity::AtRisk, Severity::Info),
        ]),
        Some(Loss::Storage) => worst(&[
            graded(gone, Severity::AtRisk, Severity::Info),
            graded(paused, Severity::Info, Severity::Info),
        ]),
        Some(_) => worst(&[
            graded(paused, Severity::Info, Severity::Info),
            graded(gone, Severity::Info, Severity::Info),
        ]),
        None => {
            let one = if entry.ready_before >= 2 {
                trace.outcomes(|end| left(trace, end, index, true) == 1)
            } else {
                Outcomes::Never
            };
            worst(&[
                OneOfThem::graded(
                    gone,
                    of_them.gone && surely_gone != Outcomes::Never,
                    Severity::Unsafe,
                    Severity::AtRisk,
                ),
                graded(paused, Severity::AtRisk, Severity::Info),
                OneOfThem::graded(one, of_them.one, Severity::AtRisk, Severity::Info),
                Some((Severity::Info, Certainty::Certain)).filter(|_| {
                    gone != Outcomes::Never || paused != Outcomes::Never || one != Outcomes::Never
                }),
            ])
        }
    }
}

/// Reports the losses of all workloads.
fn losses(context: &Context<'_>) -> Vec<Finding> {
    let leaders = leaders::leaders(context);
    let of_them = OneOfThem::new(context);
    let workloads = context.trace.model.workloads.with_ids();
    let mut found: Vec<Finding> = Vec::new();
    for item in workloads.flat_map(|(id, entry)| lost(context, id, entry, &leaders, &of_them)) {
        // The roles of one owner share an object, which gets one finding per code.
        match found.iter_mut().find(|it| it.code == item.code && it.object == item.object) {
            Some(known) if known.severity >= item.severity => known.evidence.push(item.message),
            Some(known) => *known = item.fact(known.message.clone()),
            None => found.push(item),
        }
    }
    found
}

/// Builds the findings for one workload.
fn lost(
    context: &Context<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    leaders: &[Leader],
    of_them: &OneOfThem,
) -> Vec<Finding> {
    if !entry.counted || !is_touched(context.trace, entry) || is_model(context.trace, entry) {
        return Vec::new();
    }
    let mut controllers = context.trace.model.controllers_of(index);
    if controllers.clone().all(is_told_elsewhere) {
        return last_of_a_custom_resource(context, index, entry).into_iter().collect();
    }
    // Jobs are reported in `jobs.rs`, except when their replacements do not run.
    let job = controllers.all(|controller| matches!(controller.owner, Owner::Job(_)));
    let component = context.component(&entry.key.kind, &entry.key.namespace, &entry.key.name);
    let loss = severity(context, index, entry, component, of_them).filter(|_| !job);
    let mut carried = false;
    let mut found = Vec::new();
    for applies in applying(context, index, entry, leaders) {
        let Some(certainty) = applies.outcomes.certainty() else { continue };
        if job && !stops_a_job(applies.code) {
            continue;
        }
        // The first issue carries the loss's severity, but may be less certain than the loss
        // itself.
        let carries = loss.filter(|_| !carried);
        carried |= carries.is_some() || applies.own > Severity::Info;
        let own = match applies.outcomes {
            Outcomes::Always if job => applies.own.max(Severity::AtRisk),
            _ => applies.own,
        };
        let (severity, of) = carries.map_or((own, certainty), |loss| loss.max((own, certainty)));
        found.push(told(context, index, entry, applies, severity, certainty.min(of)));
    }
    found
}

/// Returns whether the workload has a pod on a drained node, or one that may be preempted.
fn is_touched(trace: &Trace<'_>, entry: &Workload<'_>) -> bool {
    entry.members.iter().any(|candidate| {
        let victim = trace.model.candidates[*candidate].victim;
        !victim || trace.final_states.iter().any(|end| end.fates[*candidate] != PodFate::Here)
    })
}

/// Returns whether GPUStack created the workload's pods. Models are reported in `models.rs`.
fn is_model(trace: &Trace<'_>, entry: &Workload<'_>) -> bool {
    let mut members = entry.members.iter().map(|member| trace.model.candidates[*member].pod);
    members.any(models::is_made_by_gpustack)
}

/// Returns whether other checks cover the controller's pods, because nothing recreates them or
/// their owner is unknown.
fn is_told_elsewhere(controller: &Controller<'_>) -> bool {
    matches!(controller.owner, Owner::Gone(_) | Owner::DaemonSet(_))
        || matches!(controller.owner, Owner::Custom(_)) && controller.unknown
        || controller.owner.terminating()
}

/// Converts a workload's issue into a finding.
fn told(
    context: &Context<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    applies: Applies,
    severity: Severity,
    certainty: Certainty,
) -> Finding {
    let mut item = finding(
        applies.code,
        severity,
        certainty,
        object(&entry.key.kind, &entry.key.namespace, &entry.key.name),
        applies.message,
    )
    .shown_by(applies.evidence)
    .so(match applies.code {
        Code::ReplacementPreempts => preemption::consequence(context, index),
        code => format!("{}{}", cause(code, certainty), consequence(context, index, entry)),
    })
    .fix(applies.remedy);
    item.node = first_node(context.trace, index);
    let pending = matches!(applies.code, Code::ReplacementPending | Code::GpuCapacityShort);
    let mut ends = context.trace.final_states.iter();
    item.stays_up = pending && ends.all(|end| end.workload_lows[index].possible > 0);
    if pending && let Some(scaler) = context.trace.model.before.autoscaler() {
        item.evidence.push(format!("{scaler} may add a node, which the verdict does not assume"));
    }
    if let Some(part) = serving::part(context.snapshot, &entry.key)
        && applies.code == Code::SingleReplica
    {
        part.stops().clone_into(&mut item.consequence);
    }
    item
}

/// Reports the loss of the last Ready pod of a custom resource with an unknown controller, or of a
/// Service in front of it. The eviction is certain, but a replacement is not.
fn last_of_a_custom_resource(
    context: &Context<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
) -> Option<Finding> {
    let mut controllers = context.trace.model.controllers_of(index);
    if entry.ready_before == 0 || !controllers.any(Controller::is_unfamiliar) {
        return None;
    }
    let key = &entry.key;
    let info = operators::of_workload(context, index)?;
    if entry.ready_staying > 0 {
        let service = last_behind(context, index)?;
        let mut item = finding(
            Code::SingleReplica,
            Severity::AtRisk,
            Certainty::Certain,
            object(&key.kind, &key.namespace, &key.name),
            format!(
                "Service {service} loses its last Ready pod. {} {} may not recreate it",
                key.kind, key.name
            ),
        )
        .shown_by(vec![info.does()])
        .so(format!("connections to {service} fail until another pod is Ready"))
        .fix(operators::first_step(context.kubectl, &info));
        item.node = first_node(context.trace, index);
        return Some(item);
    }
    let mut item = finding(
        Code::SingleReplica,
        Severity::AtRisk,
        Certainty::Certain,
        object(&key.kind, &key.namespace, &key.name),
        format!(
            "{} loses its last Ready pod. Its controller may not recreate it",
            name_with_role(&format!("{} {}", key.kind, key.name), entry.role)
        ),
    )
    .shown_by(vec![
        format!("Ready pods before: {}, none of them on another node", entry.ready_before),
        info.does(),
    ])
    .so(info.loss())
    .fix(operators::first_step(context.kubectl, &info));
    item.node = first_node(context.trace, index);
    Some(item)
}

/// Returns a Service backed by the workload that may have no ready endpoint at some point.
fn last_behind(context: &Context<'_>, workload: WorkloadId) -> Option<String> {
    let trace = context.trace;
    let model = &trace.model;
    let mine = |candidate: &CandidateId| model.candidates[*candidate].workload == Some(workload);
    let lost =
        |id: &BackendId| trace.final_states.iter().any(|end| end.backend_lows[*id].possible == 0);
    let services = model.plain_services.iter().copied();
    let backend =
        services.filter(|id| model.backends[*id].candidates.iter().any(mine)).find(lost)?;
    Some(format!("{}/{}", model.backends[backend].namespace, model.backends[backend].name))
}

/// Returns whether the finding code means that a Job cannot restart.
fn stops_a_job(code: Code) -> bool {
    matches!(
        code,
        Code::ReplacementNotRunning
            | Code::ReplacementPending
            | Code::GpuCapacityShort
            | Code::VolumePinned
            | Code::ReplacementNotCreated
            | Code::ReplacementGated
    )
}

fn first_node(trace: &Trace<'_>, workload: WorkloadId) -> Option<String> {
    let first = trace.model.workloads[workload].members.first()?;
    Some(trace.model.node_of(&trace.model.candidates[*first]).to_owned())
}

/// Returns a sentence that gives the cause of the loss, for codes whose message does not.
fn cause(code: Code, certainty: Certainty) -> &'static str {
    match (code, certainty) {
        (Code::ReplacementPending, Certainty::Certain) => "its replacement stays Pending. ",
        (Code::ReplacementPending, Certainty::Possible) => "its replacement may stay Pending. ",
        (Code::GpuCapacityShort, _) => "other nodes lack free accelerators. ",
        (Code::VolumePinned, _) => "other nodes cannot use its volume. ",
        _ => "",
    }
}

fn consequence(context: &Context<'_>, index: WorkloadId, entry: &Workload<'_>) -> String {
    let trace = context.trace;
    let fewest =
        trace.final_states.iter().map(|end| end.workload_lows[index].possible).min().unwrap_or(0);
    let after = left_ready(trace, index).least;
    let during =
        if fewest == after { String::new() } else { format!(", {fewest} at the worst moment") };
    format!("Ready pods: {} before{during}, {after} after the drain", entry.ready_before,)
}
