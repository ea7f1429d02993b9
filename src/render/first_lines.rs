//! Builds the headline of `drain-preflight`: what happens, what to do, and the result of doing it.

use crate::document::accepted::accepted;
use crate::document::codes::Code;
use crate::document::downtime::{self, Downtime, Fate};
use crate::document::finding::{Certainty, Finding, Helps, Severity, Verdict};
use crate::document::harm::HarmClass;
use crate::document::outcome::DrainOutcome;
use crate::document::plan;
use crate::document::plan::Way;
use crate::document::preflight::{DrainPreflight, ReplacementOutcome, WorkloadLoss};
use crate::document::run::OtherDrainer;
use crate::document::words::{self, agreeing, says, sentence, sentences};
use crate::render::accepted::reminder;
use crate::render::page::{self, Headline, Prose, RESULT, TO_DO};
use crate::render::{losses, next_node, ways};

pub fn headline(doc: &DrainPreflight, wide: bool) -> Headline {
    let text = what_happens(doc);
    let way = doc.ways.first();
    let mut notes = Vec::new();
    // A safe drain may be followed by an unsafe reboot, so that warning comes first.
    notes.extend(doc.reboot.line().filter(|_| doc.reboot.verdict == Verdict::Unsafe));
    let changed = way.filter(|way| !way.as_it_is);
    notes.extend(other_outages(doc).filter(|_| changed.is_some()));
    notes.push(Prose::labelled(TO_DO, format!("{}{}", before_a_reboot(doc), to_do(doc))));
    notes.extend(match changed {
        Some(way) => Some(Prose::labelled(RESULT, ways::result(way))),
        None => what_else(doc, way, &text),
    });
    // A plan's result already mentions the models that go down with the reboot.
    let of_models = doc.reboot.findings.iter().all(|finding| finding.code == Code::SingleReplica);
    notes.extend(
        doc.reboot
            .line()
            .filter(|_| doc.reboot.verdict != Verdict::Unsafe && !(of_models && changed.is_some())),
    );
    if !doc.moving.is_empty() && !wide {
        notes.push(Prose::text("To interrupt no model, move it first: -o wide has the commands."));
    }
    let drains_now = way.map_or(doc.worst().is_none(), |way| way.as_it_is);
    notes.extend(
        next_node::line(doc).filter(|_| drains_now && doc.drain.outcome == DrainOutcome::Finishes),
    );
    notes.extend(cordoned_before(doc));
    notes.extend(OtherDrainer::notes(&doc.other_drainers));
    notes.extend(page::origin(&doc.header, wide).map(Prose::text));
    Headline {
        verdict: doc.verdict,
        accepted: accepted(&doc.findings).next().is_some(),
        text,
        notes,
    }
}

/// Returns the finding that the first line describes.
pub fn lead(doc: &DrainPreflight) -> Option<&Finding> {
    let stops = |finding: &&Finding| finding.counts() && finding.message == doc.drain.why;
    doc.findings.iter().find(stops).filter(|_| doc.header.provided.is_none()).or(doc.worst())
}

/// Returns the finding whose remedy becomes the "To do" text. Returns `None` if there is a plan.
pub fn to_fix(doc: &DrainPreflight) -> Option<&Finding> {
    let lead = lead(doc).filter(|_| doc.ways.is_empty())?;
    let helped = |finding: &&Finding| finding.counts() && !finding.remedy.text.is_empty();
    let all = || std::iter::once(lead).chain(&doc.findings).filter(helped);
    // Prefer a remedy that helps before the drain, even if it belongs to another finding.
    let before = all().find(|finding| matches!(finding.remedy.helps, Helps::First | Helps::Before));
    before.or_else(|| all().next()).or(Some(lead))
}

/// Returns the first line: the drain's outcome and the reason for the verdict.
fn what_happens(doc: &DrainPreflight) -> String {
    if let Some(provided) = &doc.header.provided {
        let outcome = provided.outcome.unwrap_or(DrainOutcome::Finishes);
        let start = outcome_in_words(&doc.nodes, outcome, provided.certainty);
        return sentence(&format!("{start}, {}", provided.clause()));
    }
    let start = outcome_in_words(&doc.nodes, doc.drain.outcome, doc.drain.certainty);
    let finishes =
        doc.drain.outcome == DrainOutcome::Finishes && doc.drain.certainty == Certainty::Certain;
    match lead(doc) {
        // If the drain finishes, the worst finding is what explains the verdict.
        Some(lead) if finishes => {
            let cost = |it: &Finding| losses::cost(doc, it).unwrap_or_else(|| it.message.clone());
            let all = worse_than(doc, lead).into_iter().chain([lead]);
            format!("{start}, but {}", sentences(&Vec::from_iter(all.map(cost))))
        }
        None if finishes
            && doc.gone().count() > 0
            && !doc.losses.iter().any(WorkloadLoss::is_down) =>
        {
            format!("{start}: {}. No workload loses its last Ready pod.", doc.drain.why)
        }
        _ => format!("{start}: {}", sentence(&doc.drain.why)),
    }
}

/// Returns a finding of a lower severity than `lead` that does a worse kind of harm. For example,
/// lost data is only `at-risk`, while a pause of a webhook can be `unsafe`.
fn worse_than<'a>(doc: &'a DrainPreflight, lead: &Finding) -> Option<&'a Finding> {
    let counting = doc.findings.iter().filter(|finding| finding.counts());
    let worst = counting.rev().max_by_key(|finding| finding.rank())?;
    let is_worse = worst.harm.class > lead.harm.class.max(HarmClass::Dependency);
    (is_worse && lead.code != Code::NotAssessed).then_some(worst)
}

/// Returns the note that names the worst outage that the first line leaves out, and counts the
/// rest. Without it, a page with advice would only say what goes down after that advice.
fn other_outages(doc: &DrainPreflight) -> Option<Prose> {
    let lead = lead(doc).filter(|_| doc.header.provided.is_none())?;
    let finishes = doc.drain.outcome == DrainOutcome::Finishes;
    let first = worse_than(doc, lead).filter(|_| finishes).into_iter().chain([lead]);
    let first = first.filter(|finding| finding.code != Code::LocalData);
    let told = Vec::from_iter(first.flat_map(|finding| losses::of_first_line(doc, finding)));
    let counts = |loss: &WorkloadLoss| doc.findings.iter().any(|it| it.counts() && loss.is(it));
    let untold = doc.losses.iter().filter(|loss| {
        loss.is_down()
            && counts(loss)
            && !told.contains(loss)
            && !loss.impact.services.contains(&lead.object)
    });
    let clauses = downtime::worst_and_count(&Vec::from_iter(
        untold.map(|loss| Downtime { harm: loss.outage_harm(), ..Downtime::of(loss) }),
    ));
    (!clauses.is_empty()).then(|| Prose::labelled("Also", sentences(&clauses)))
}

fn outcome_in_words(nodes: &[String], outcome: DrainOutcome, certainty: Certainty) -> String {
    let nodes = words::nodes(nodes);
    let (certain, possible) = match outcome {
        DrainOutcome::Finishes => ("finishes", "may hang"),
        DrainOutcome::NotReached => ("does not begin", "may not begin"),
        DrainOutcome::Refused => ("is refused", "may be refused"),
        DrainOutcome::Fails => ("fails", "may fail"),
        DrainOutcome::Hangs => ("hangs", "may hang"),
        DrainOutcome::Unknown => return format!("Cannot tell whether draining {nodes} finishes"),
    };
    format!("Draining {nodes} {}", if certainty == Certainty::Certain { certain } else { possible })
}

/// Returns the prefix of the "To do" text when a reboot would lose etcd quorum.
fn before_a_reboot(doc: &DrainPreflight) -> String {
    let lost = doc.reboot.findings.iter().find(|finding| {
        finding.code == Code::EtcdQuorumLost
            && finding.severity == Severity::Unsafe
            && finding.counts()
    });
    lost.map(|lost| format!("{}. If you do not reboot, ", lost.remedy.alone())).unwrap_or_default()
}

fn to_do(doc: &DrainPreflight) -> String {
    if let Some(way) = doc.ways.first() {
        return ways::to_do(doc, way);
    }
    if let Some(finding) = to_fix(doc) {
        return match lead(doc).filter(|lead| lead.object != finding.object) {
            Some(lead) => for_another_object(lead, finding),
            None => finding.remedy.to_do(),
        };
    }
    reminder(&doc.findings).unwrap_or_else(|| {
        let given = doc.header.assumed.iter().any(|assumed| assumed.given);
        let first = match below_quorum(doc) {
            Some(loss) => format!("if {} needs a quorum, repair it first. Otherwise ", loss.name),
            None if given => "make this change. Then ".to_owned(),
            None => String::new(),
        };
        format!(
            "{first}drain, do your work, and uncordon {} (commands below).",
            words::nodes(&doc.nodes)
        )
    })
}

/// Returns a "To do" text that says why it is about something else than the first line.
fn for_another_object(lead: &Finding, other: &Finding) -> String {
    let unavoidable = format!("no command avoids that for {}", lead.object.name);
    format!("{unavoidable}. For {}, {}", other.object.name, other.remedy.to_do())
}

/// Returns the "Also" note: effects of the unchanged drain that the first line does not mention.
fn what_else(doc: &DrainPreflight, way: Option<&Way>, first: &str) -> Option<Prose> {
    // If some data could not be read, the numbers are only a worst case.
    if doc.verdict == Verdict::Unknown || doc.drain.outcome == DrainOutcome::Unknown {
        return None;
    }
    let lead = lead(doc);
    // The first line may cover the object without naming it, as part of "and 48 more".
    let in_first = |lead: &Finding| {
        says(first, &lead.object.name)
            || losses::cost(doc, lead).is_some_and(|cost| says(first, &cost))
    };
    let told = lead
        .filter(|lead| lead.code != Code::ReplacementPreempts && in_first(lead))
        .into_iter()
        .chain(lead.and_then(|lead| worse_than(doc, lead)).filter(|worse| in_first(worse)))
        .filter(|finding| finding.code != Code::LocalData)
        .flat_map(|finding| losses::of_first_line(doc, finding))
        .collect::<Vec<_>>();
    let told = |name: &str| told.iter().any(|loss| loss.title() == name);
    let of_service = lead.is_some_and(|lead| lead.object.kind == "Service");
    let down = doc.losses.iter().filter(|loss| loss.is_down()).map(Downtime::of);
    let mut down = way.map_or_else(|| down.collect(), |way| way.downtime.clone());
    down.retain(|down| {
        !(told(&down.name) || of_service && matches!(down.fate, Fate::Fails | Fate::NoEndpoint))
    });
    let mut clauses = downtime::clauses(&down);
    let fewer = way.into_iter().flat_map(|way| &way.fewer_replicas);
    clauses.extend(ways::fewer(fewer.filter(|fewer| !told(&fewer.name))));
    match lead.map(|lead| lead.code) {
        None => clauses.extend(though_safe(doc)),
        Some(Code::ReplacementPending | Code::GpuCapacityShort | Code::ReplacementNotCreated) => {
            let cordoned =
                doc.findings.iter().find(|other| other.code == Code::AnotherNodeCordoned);
            clauses.extend(cordoned.map(|other| other.message.clone()));
        }
        Some(_) => {}
    }
    clauses.extend(plan::remarks(doc).into_iter().filter(|remark| !says(first, remark)));
    (!clauses.is_empty()).then(|| Prose::labelled("Also", sentences(&clauses)))
}

/// Returns the side effects of a drain that has no finding against it.
fn though_safe(doc: &DrainPreflight) -> impl Iterator<Item = String> {
    let waits = |finding: &&Finding| {
        matches!(
            finding.code,
            Code::ReplacementPending | Code::GpuCapacityShort | Code::VolumePinned
        )
    };
    let pending = match Vec::from_iter(doc.findings.iter().filter(waits)).as_slice() {
        [one] if !doc.losses.iter().any(|loss| loss.is(one) && loss.is_down()) => {
            Some(one.message.clone())
        }
        _ => losses::pending(doc)
            .map(|pods| format!("{pods} until you uncordon {}", words::nodes(&doc.nodes))),
    };
    let few = below_quorum(doc).map(|loss| {
        let WorkloadLoss { name, lowest, wanted, .. } = loss;
        format!("{name} lacks replicas already, and has {lowest} of {wanted} during the drain")
    });
    let open = doc.gone().find(|row| row.replacement.outcome == ReplacementOutcome::Unknown);
    let open = open.map(|row| format!("it is unknown whether pod {} is replaced", row.pod));
    let alone = doc.losses.iter().filter(|loss| loss.after.least == 1 && loss.after.most > 1);
    let alone = Vec::from_iter(alone.map(|loss| loss.name.clone()));
    let alone = (doc.after.pending.len() > 1 && !alone.is_empty())
        .then(|| format!("{} may be left with one replica", words::some_in_words(&alone, 2)));
    pending.into_iter().chain(alone).chain(few).chain(open)
}

/// Returns a workload that is already short of replicas and drops to half or fewer during the
/// drain.
fn below_quorum(doc: &DrainPreflight) -> Option<&WorkloadLoss> {
    doc.losses
        .iter()
        .find(|loss| loss.lowest > 0 && loss.before < loss.wanted && 2 * loss.lowest <= loss.wanted)
}

/// Warns about nodes that are already cordoned, because the final uncordon could disrupt someone
/// else's maintenance.
fn cordoned_before(doc: &DrainPreflight) -> Option<Prose> {
    let (names, is) = (words::nodes(&doc.cordoned), agreeing(doc.cordoned.len(), "is", "are"));
    let text = format!("{names} {is} cordoned already. If you did not do that, find out who did.");
    (!doc.cordoned.is_empty()).then(|| Prose::text(text))
}
