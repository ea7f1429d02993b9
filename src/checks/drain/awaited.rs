//! Reports `pod-awaited` for pods that a drainer other than kubectl waits for.

use crate::checks::{finding, graded, object};
use crate::document::codes::Code;
use crate::document::finding::{Finding, Remedy, Severity};
use crate::kubernetes::drain::{Exception, Filtered, Kept, Wait};

use super::{Check, Context};

pub(super) const CHECKS: &[Check] = &[awaited];

/// Annotation that allows cluster-autoscaler to evict a pod.
const MOVABLE: &str = "cluster-autoscaler.kubernetes.io/safe-to-evict=true";

/// Reports pods that the drainer does not evict, but that block the drain until they exit.
fn awaited(context: &Context<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let awaited = trace.model.candidates.iter().filter_map(|candidate| {
        let Filtered::Keep(Kept::Awaited(why)) = candidate.filtered else { return None };
        let reached = trace.outcomes(|end| end.ended.len() > candidate.turn);
        let (severity, certainty) = graded(reached, Severity::Unsafe, Severity::AtRisk)?;
        let meta = &candidate.pod.metadata;
        let (name, namespace) = (&meta.name, &meta.namespace);
        let (until, consequence) = match why {
            Wait::DoNotDisruptUntil(end) => (format!(" before {end}"), "or its protection expires"),
            _ => (String::new(), "by itself"),
        };
        let item = finding(
            Code::PodAwaited,
            severity,
            certainty,
            object("Pod", namespace, name),
            format!("{name} ({namespace}) is not evicted{until} ({why})"),
        )
        .on(trace.model.node_of(candidate))
        .shown_by(vec![why.to_string()])
        .so(format!("the node is not free before the pod ends {consequence}"));
        let (text, words) = match trace.model.flags.unlike_kubectl {
            Some(Exception::Movable) => {
                ("let cluster-autoscaler evict the pod:", ["annotate", "pod", name, MOVABLE])
            }
            _ => ("once its work may be interrupted, delete the pod:", ["delete", "pod", name, ""]),
        };
        // kubectl refuses to change an existing annotation without this flag.
        let overwrite = matches!(why, Wait::NotSafeToEvict | Wait::OnCompletion);
        let words = words.into_iter().filter(|word| !word.is_empty());
        let words = words.chain(overwrite.then_some("--overwrite"));
        Some(
            item.fix(
                Remedy::new(text.to_owned())
                    .command(context.kubectl.line(words.chain(["-n", namespace]))),
            ),
        )
    });
    awaited.collect()
}
