//! Applies `--resume` to a stopped run, and keeps other work from resuming it unasked.

use std::collections::BTreeMap;

use crate::cluster::objects::HasUid;
use crate::cluster::snapshot::Snapshot;
use crate::commands::execution::stop::Stop;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_sentence_list};
use crate::maintenance::next_action::NodeChange;
use crate::maintenance::records::progress::{NodePhase, NodeProgress, Progress, StepProgress};

use super::flags::Resume;

/// Returns the nodes of the current step whose work counts as done.
fn worked_nodes(progress: &Progress, nodes: &Snapshot) -> Vec<String> {
    let worked = progress.step.nodes.iter().filter(|(name, node)| {
        let is_changed =
            NodeChange::between(node, nodes.nodes.find("", name)) != NodeChange::Unchanged;
        let has_effect = node.phase >= NodePhase::Work && is_changed && !node.failed_after_reboot;
        (node.phase >= NodePhase::Return || has_effect) && !progress.deleted.contains(name)
    });
    worked.map(|(name, _)| name.clone()).collect()
}

/// Fails if a new command would pass over nodes that only got the earlier one. `undo` gives the run up.
pub(super) fn check_other_work(
    progress: &Progress,
    nodes: &Snapshot,
    undo: &str,
) -> Result<(), Stop> {
    let (finished, current) = (progress.finished_nodes(), worked_nodes(progress, nodes));
    if finished.is_empty() && current.is_empty() {
        return Ok(());
    }
    let started = progress.step.nodes.iter().filter(|(_, node)| node.phase >= NodePhase::Work);
    let with_started: Vec<String> =
        finished.iter().chain(started.map(|(name, _)| name)).cloned().collect();
    let omits = |names: &[String]| match names {
        [] => "gives every node the new work".to_owned(),
        _ => format!(
            "leaves {} without the new work",
            abbreviated_sentence_list(names, MAX_LISTED_NAMES)
        ),
    };
    let because = format!(
        "an unfinished maintenance of these nodes had another --exec or --until. It stopped {}",
        progress.describe()
    );
    Err(Stop::new(because).with_hint(format!(
        "add --resume redo, which {}, or --resume skip, which {}. To start over with all nodes, first run: {undo}",
        omits(&finished),
        omits(&with_started),
    )))
}

/// Applies `--resume` to a run whose work was another. Returns a sentence about its effect.
pub(super) fn resolve_other_work(
    progress: &mut Progress,
    how: Resume,
    nodes: &Snapshot,
) -> Option<String> {
    let worked = worked_nodes(progress, nodes);
    if how == Resume::Skip || worked.is_empty() {
        return resolve(progress, how, nodes);
    }
    (progress.step.stopped_at, progress.step.fault) = (None, None);
    let started = progress.step.nodes.iter_mut().filter(|(_, node)| node.phase >= NodePhase::Work);
    let mut names = Vec::new();
    for (name, node) in started.filter(|(name, _)| nodes.nodes.find("", name).is_some()) {
        node.start_over();
        names.push(name.clone());
    }
    (!names.is_empty()).then(|| format!("The work on {} runs again.", names.join(", ")))
}

/// Applies `--resume`, and returns a sentence about its effect.
pub(super) fn resolve(progress: &mut Progress, how: Resume, nodes: &Snapshot) -> Option<String> {
    let stopped_at = progress.step.stopped_at.take();
    progress.step.fault = None;
    // An answer about a finished node says nothing about the nodes of the current step.
    if let Some(name) = stopped_at.as_ref().filter(|name| progress.finished_nodes().contains(name))
    {
        return resolve_broken_node(progress, name.clone(), how, nodes);
    }

    let step = &mut progress.step;
    // In a step of several nodes, the answer is for the one that the user was asked about.
    let is_unfinished =
        |node: &NodeProgress| (NodePhase::Work..NodePhase::Settle).contains(&node.phase);
    let unfinished = step.nodes.iter_mut().filter(|(_, node)| is_unfinished(node));
    if let Some((name, node)) =
        unfinished.min_by_key(|(name, node)| (Some(*name) != stopped_at.as_ref(), node.phase))
    {
        if how == Resume::Redo {
            node.start_over();
            return Some(format!("The work on {name} runs again."));
        }
        // The user knows that this node has not returned.
        if nodes.nodes.find("", name).is_some_and(|node| !node.is_ready()) {
            progress.skipped.insert(name.clone());
        }
        (node.phase, node.failed_after_reboot) = (NodePhase::Settle, false);
        return Some(format!("The work on {name} counts as done."));
    }

    if let Some(name) = stopped_at
        && let Some(sentence) = resolve_broken_node(progress, name, how, nodes)
    {
        return Some(sentence);
    }
    let step = &mut progress.step;
    let is_settling =
        !step.nodes.is_empty() && step.nodes.values().all(|node| node.phase == NodePhase::Settle);
    (how == Resume::Skip && is_settling).then(|| {
        step.ready.clear();
        step.models = Some(Vec::new());
        "This step no longer waits for its workloads.".to_owned()
    })
}

/// Resolves the wait for a node that does not work as before.
fn resolve_broken_node(
    progress: &mut Progress,
    name: String,
    how: Resume,
    nodes: &Snapshot,
) -> Option<String> {
    let is_finished = progress.finished_nodes().contains(&name);
    let is_awaited =
        |node: &NodeProgress| node.phase == NodePhase::Settle && node.inventory.is_some();
    if !is_finished && !progress.step.nodes.get(&name).is_some_and(is_awaited) {
        return None;
    }
    if how == Resume::Skip {
        progress.skipped.insert(name.clone());
        return Some(format!("The run no longer waits for {name}."));
    }

    if !can_redo(progress, &name, nodes) {
        return Some(format!("The work on {name} cannot run again now, so the run waits for it."));
    }
    let uid = nodes.nodes.find("", &name)?.uid().to_owned();
    if is_finished {
        reopen(progress, &name, &uid, nodes)?;
    }
    let node = progress.step.nodes.entry(name.clone()).or_default();
    node.start_over();
    node.uid = uid;
    Some(format!("The work on {name} runs again."))
}

/// Returns whether a node can get its work again. A finished one cannot while others are out of service.
pub(super) fn can_redo(progress: &Progress, name: &str, nodes: &Snapshot) -> bool {
    let current = &progress.step.nodes;
    nodes.nodes.find("", name).is_some()
        && (current.contains_key(name)
            || !progress.step.is_moving_models && current.values().all(NodeProgress::is_untouched))
}

/// Moves a finished node into a step of its own, which comes next.
fn reopen(progress: &mut Progress, name: &str, uid: &str, nodes: &Snapshot) -> Option<()> {
    // The node is broken now, so only its first record says what it should have.
    let inventory = Some(progress.finished_inventory(name).cloned().unwrap_or_default());
    let steps = &mut progress.schedule.steps;
    let index = steps.iter().position(|step| step.contains_key(name))?;
    steps[index].remove(name);
    if steps[index].is_empty() {
        steps.remove(index);
        progress.finished_steps -= 1;
    }
    steps.insert(progress.finished_steps, BTreeMap::from([(name.to_owned(), uid.to_owned())]));

    let node = NodeProgress { inventory, ..NodeProgress::default() };
    let newest_node =
        nodes.nodes.loaded().iter().filter_map(|node| node.metadata.creation_timestamp.get()).max();
    progress.step = StepProgress {
        nodes: [(name.to_owned(), node)].into(),
        newest_node,
        ..StepProgress::default()
    };
    Some(())
}

#[cfg(test)]
mod tests {
    use super::NodePhase::{Drain, Failed, Prepare, Return, Settle, Work};
    use super::*;
    use crate::kubernetes::testing::snapshot;
    use crate::maintenance::inventory::Inventory;

    fn nodes() -> Snapshot {
        let node =
            |name| format!("{{apiVersion: v1, kind: Node, metadata: {{name: {name}}}}}\n---\n");
        snapshot(&["first", "a", "b"].map(node).concat())
    }

    /// Builds a run that has finished the node `first`, and has stopped at `b`.
    fn stopped(phases: &[NodePhase]) -> Progress {
        let steps = r#"[{"first": ""}, {"a": "", "b": ""}]"#;
        let text = format!(
            r#"{{"version": 1, "run": "7", "finishedSteps": 1, "schedule": {{"steps": {steps}}}}}"#
        );
        let mut progress = Progress::parse(&text).unwrap();
        progress.step.stopped_at = Some("b".to_owned());
        progress.step.ready.insert("deployment/app/web".to_owned(), 2);
        for (name, &phase) in ["a", "b"].into_iter().zip(phases) {
            progress
                .step
                .nodes
                .insert(name.to_owned(), NodeProgress { phase, ..NodeProgress::default() });
        }
        progress
    }

    fn phases(progress: &Progress) -> Vec<NodePhase> {
        progress.step.nodes.values().map(|node| node.phase).collect()
    }

    #[test]
    fn the_answer_of_the_user_resolves_one_thing() {
        for (how, before, after, still_waits) in [
            (Resume::Redo, [Work, Work], [Work, Prepare], true),
            (Resume::Skip, [Return, Failed], [Return, Settle], true),
            (Resume::Skip, [Work, Drain], [Settle, Drain], true),
            (Resume::Skip, [Drain, Drain], [Drain, Drain], true),
            (Resume::Skip, [Settle, Settle], [Settle, Settle], false),
            (Resume::Redo, [Settle, Settle], [Settle, Settle], true),
        ] {
            let mut progress = stopped(&before);
            resolve(&mut progress, how, &nodes());
            assert_eq!(phases(&progress), after, "{how:?} {before:?}");
            assert_ne!(progress.step.ready.is_empty(), still_waits);
        }
    }

    #[test]
    fn a_broken_node_is_skipped_or_redone_with_its_inventory() {
        for (how, phase, is_skipped) in
            [(Resume::Skip, Settle, true), (Resume::Redo, Prepare, false)]
        {
            let mut progress = stopped(&[Settle, Settle]);
            progress.step.nodes.get_mut("b").unwrap().inventory = Some(Inventory::default());
            resolve(&mut progress, how, &nodes());
            assert_eq!(
                (phases(&progress), progress.skipped.contains("b")),
                (vec![Settle, phase], is_skipped)
            );
            assert!(
                !progress.step.ready.is_empty() && progress.step.nodes["b"].inventory.is_some()
            );
        }
    }

    #[test]
    fn a_finished_node_is_redone_in_a_step_of_its_own() {
        let mut progress = stopped(&[]);
        progress.step.stopped_at = Some("first".to_owned());
        resolve(&mut progress, Resume::Redo, &nodes());
        assert_eq!(
            (progress.current_nodes(), phases(&progress)),
            (vec!["first".to_owned()], vec![Prepare])
        );
        assert_eq!(Progress::parse(&serde_json::json!(progress).to_string()), Ok(progress));
    }

    #[test]
    fn an_answer_about_a_finished_node_leaves_the_current_step_alone() {
        for how in [Resume::Skip, Resume::Redo] {
            let mut progress = stopped(&[Return, Drain]);
            progress.step.stopped_at = Some("first".to_owned());
            resolve(&mut progress, how, &nodes());
            assert_eq!(phases(&progress), [Return, Drain]);
            assert_eq!(progress.skipped.len(), usize::from(how == Resume::Skip));
        }
    }

    #[test]
    fn other_work_needs_a_choice_only_if_some_work_is_done() {
        let hint = check_other_work(&stopped(&[Prepare, Failed]), &nodes(), "undo")
            .unwrap_err()
            .hint
            .unwrap();
        assert!(
            hint.contains("redo, which leaves first without")
                && hint.contains("skip, which leaves first and b without")
        );

        let first_step = |phase| {
            let mut progress = stopped(&[phase]);
            progress.finished_steps = 0;
            progress
        };
        assert!(check_other_work(&first_step(Failed), &nodes(), "undo").is_ok());
        assert!(check_other_work(&first_step(Return), &nodes(), "undo").is_err());
    }
}
