//! Renders `drain-plan -o sh`: a script that executes the plan, and can be stopped and resumed at
//! any time.
//!
//! The steps are wrapped in a function, which the shell parses completely before running it. If the
//! script is piped to the shell, its commands therefore cannot consume the rest of it from stdin.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::DefaultHasher;
use std::hash::Hasher;

use jiff::Timestamp;

use crate::document::accepted::AcceptRule;
use crate::document::action::{PlanAction, PlanCommand, WaitCondition, WorkloadTargets};
use crate::document::drain_plan::{DrainPlan, PlanStep, TO_DO_TAINT};
use crate::document::header::Header;
use crate::document::models::MIGRATION_FUNCTIONS;
use crate::document::phrasing::pluralize;
use crate::document::plan::Plan;
use crate::document::preflight::DrainCall;
use crate::document::preparation::PreparationStep;
use crate::text::shell;

/// The part of the script that is the same for every plan.
const SCRIPT_TEMPLATE: &str = include_str!("plan_script.sh");

/// Builds the script for a plan.
pub(crate) fn script(plan: &DrainPlan) -> String {
    let read_at = plan.header.observed_at.as_deref();
    let nodes: usize = plan.steps.iter().map(|step| step.nodes.len()).sum();
    let definitions =
        [functions(plan), node_definitions(plan), model_functions(plan), plan_function(plan)]
            .concat();
    let lines = [
        "#!/bin/sh".to_owned(),
        format!(
            "# Drains {} in {}, by the cluster as it was at {}.",
            pluralize(nodes, "node"),
            pluralize(plan.steps.len(), "step"),
            read_at.unwrap_or("an unknown time")
        ),
        "# It may be stopped, and run again: it goes on where it was.".to_owned(),
        "#".to_owned(),
        "#   WORK='ssh $NODE sudo reboot' sh FILE    runs this for each drained node".to_owned(),
        "#   sh FILE                                 asks you to do the work, and waits for Enter"
            .to_owned(),
        "#".to_owned(),
        "# It stops before a step that has become worse than planned. With STOP_ON=unsafe, it only"
            .to_owned(),
        "# stops before one that is unsafe.".to_owned(),
        "#".to_owned(),
        "# With MOVE_MODELS=1, GPUSTACK_SERVER_URL and GPUSTACK_API_KEY, it first moves a model of GPUStack".to_owned(),
        "# that has no other replica. LOAD_TIME is the wait for a model whose engines it cannot ask.".to_owned(),
        "set -eu".to_owned(),
        String::new(),
        format!("RUN={}", run_id(read_at, &definitions)),
        "# Names the nodes that are done; without this file, each is drained again.".to_owned(),
        "DONE=${DONE:-drained-$RUN}".to_owned(),
        definitions,
    ];
    lines.join("\n") + SCRIPT_TEMPLATE
}

/// Returns a unique id for a script, so that it never resumes another plan.
pub(super) fn run_id(read_at: Option<&str>, definitions: &str) -> String {
    // `kubectl get` output has no timestamp, so use the current time to keep the name unique.
    let time = read_at.map_or_else(|| Timestamp::now().to_string(), str::to_owned);
    let mut hasher = DefaultHasher::new();
    hasher.write(time.as_bytes());
    hasher.write(definitions.as_bytes());
    let digits: String = time.chars().filter(char::is_ascii_digit).take(14).collect();
    format!("{digits}-{:08x}", hasher.finish() >> 32)
}

/// Defines `ha`, which runs a step in the plugin, and also returns its connection flags. They stay on
/// one cluster even if the current context changes while the script runs.
pub(super) fn plugin_function(
    header: &Header,
    call: &DrainCall,
    cordoned: &[String],
) -> (String, Connection) {
    let mut text = String::new();
    let mut flags = call.kubectl.get(1..).unwrap_or_default().to_vec();
    for (secret, flag) in [("TOKEN", "--token"), ("PASSWORD", "--password")] {
        if flags.iter().any(|word| word.starts_with(&format!("{flag}="))) {
            text.push_str(&format!(
                "# It is not written down here, as it is a secret.\n: \"${{{secret}:?set {secret} \
                    to what the plugin was given as {flag}}}\"\n"
            ));
        }
    }
    let given = flags.iter().any(|word| {
        ["--context", "--server"]
            .iter()
            .any(|flag| word == flag || word.starts_with(&format!("{flag}=")))
    });
    let live = header.source == "live";
    if live
        && !given
        && let Some(context) = &header.cluster.context
    {
        flags.push(format!("--context={}", shell_quote(context)));
    }
    let kubectl = [&["kubectl".to_owned()], flags.as_slice()].concat().join(" ");
    let mut shown = shell_quote(&kubectl);
    if !live && !given {
        // A plan made from files has no context, so pin the one that is current at startup.
        text.push_str(&format!(
            "CONTEXT=$({kubectl} config current-context 2> /dev/null || true)\n"
        ));
        flags.push(r#"${CONTEXT:+"--context=$CONTEXT"}"#.to_owned());
        shown.push_str(r#""${CONTEXT:+ --context=$CONTEXT}""#);
    }
    let flags: String = flags.iter().map(|flag| format!(" {flag}")).collect();

    let mut drain = quote_all(&call.flags);
    if !cordoned.is_empty() {
        drain.push_str(&format!(" --was-cordoned={}", shell_quote(&cordoned.join(","))));
    }
    // With `EXEC` set, kubectl replaces its shell, so that a signal reaches it directly.
    text.push_str(&format!(
        "# ha PHASE NODE...: the plugin checks the cluster again, and records each change on the node.\n\
         ha() {{ ${{EXEC-}} kubectl gpustack-ha drain --phase \"$@\" --yes \"--run=$RUN\"{flags} {drain} ${{STUCK_AFTER:+\"--stuck-after=$STUCK_AFTER\"}} ${{LOAD_TIME:+\"--load-time=$LOAD_TIME\"}}; }}\n"
    ));
    (text, Connection { flags, shown })
}

/// The connection of a script, as shell words.
pub(super) struct Connection {
    /// The flags, each after a space.
    flags: String,
    /// One word with kubectl and its flags, for messages.
    shown: String,
}

/// Defines the functions that call kubectl and the plugin.
fn functions(plan: &DrainPlan) -> String {
    let cordoned = plan.baseline.iter().filter(|node| node.cordoned);
    let cordoned: Vec<String> = cordoned.map(|node| node.node.clone()).collect();
    let (mut text, Connection { flags, shown }) =
        plugin_function(&plan.header, &plan.call, &cordoned);
    text.push_str(&format!("KUBECTL={shown} # as it is shown, to be pasted\n"));
    text.push_str(&format!("kube() {{ ${{EXEC-}} kubectl{flags} \"$@\"; }}\n"));

    let in_plan = format!(" --in-plan {}", quote_all(&plan.call.flags));
    for (function, command, more) in
        [("preflight", "drain-preflight", in_plan.as_str()), ("control_plane", "control-plane", "")]
    {
        text.push_str(&format!(
            "{function}() {{ kubectl gpustack-ha {command} --fail-on \"${{FAIL_ON:-unsafe}}\"{flags} \
                \"$@\"{more}; }}\n"
        ));
    }
    text
}

/// Defines the functions for GPUStack's models, if a step can have any.
fn model_functions(plan: &DrainPlan) -> String {
    if plan.call.may_pass_models() {
        ["MODELS=1\n\n", MIGRATION_FUNCTIONS, include_str!("plan_models.sh")].concat()
    } else {
        "MODELS=\n".to_owned()
    }
}

pub(super) fn quote_all(words: &[String]) -> String {
    words.iter().map(|word| shell_quote(word)).collect::<Vec<_>>().join(" ")
}

pub(super) fn prepare_flag(step: &PreparationStep) -> String {
    format!("--prepare={}", shell_quote(&serde_json::to_string(step).unwrap_or_default()))
}

/// Defines the node list, and the node UIDs that distinguish these nodes from those of another
/// cluster.
fn node_definitions(plan: &DrainPlan) -> String {
    let nodes: Vec<&str> =
        plan.steps.iter().flat_map(|step| &step.nodes).map(String::as_str).collect();
    let known = plan.baseline.iter().filter(|node| !node.uid.is_empty());
    let uids: Vec<String> = known.map(|node| format!("{}={}", node.node, node.uid)).collect();
    format!(
        "MARK={TO_DO_TAINT}\nNODES={}\nUIDS={}\n",
        shell_quote(&nodes.join(" ")),
        shell_quote(&uids.join(" "))
    )
}

/// Defines the `plan` function, which runs the steps.
fn plan_function(plan: &DrainPlan) -> String {
    let kubectl = format!("{} ", plan.call.kubectl.join(" "));
    let mut text = "\nplan() {\n".to_owned();
    let mut carried = InheritedState::default();
    for step in &plan.steps {
        text.push_str(&format!("  # Step {}, evictions: {}.\n", step.number, step.evictions));
        text.push_str(&carried.update(step));
        text.push_str(&step_call(step, &kubectl));
        if plan.call.may_pass_models() {
            text.push_str(&format!("  await_models {}\n", quote_all(&step.nodes)));
        }
    }
    for node in &plan.blocked {
        let line = format!("left out: {} ({})", node.node, node.why);
        text.push_str(&format!("  say {}\n", shell_quote(&crate::text::escape(&line, false))));
    }
    text.push_str(&format!("  LEFT_OUT={}\n}}\n\n", plan.blocked.len()));
    text
}

/// State that later steps inherit, because a pod that was moved may land on any later node.
#[derive(Default)]
struct InheritedState {
    /// The Deployments to restart if their pod is on the step's nodes, as
    /// `NAMESPACE/NAME/`.
    movable: BTreeSet<String>,
    /// The Deployments to scale up if a pod is on the step's nodes, as `NAMESPACE/NAME/FROM:TO`.
    scalable: BTreeSet<String>,
    /// Whether a step so far is unsafe until it is prepared.
    is_unsafe_unprepared: bool,
    /// The findings that the plan has announced, as `--accept` takes them.
    expected: BTreeSet<String>,
    /// The workloads whose outage the plan has announced.
    down: BTreeSet<String>,
}

impl InheritedState {
    /// Adds a step, and returns the shell assignments for what has changed.
    fn update(&mut self, step: &PlanStep) -> String {
        let mut text = String::new();
        let before = step.plan.iter().flat_map(|plan| &plan.before);
        let restarts: Vec<String> = before.flat_map(movable_entries).collect();
        let scale_ups: Vec<String> = step.plan.iter().flat_map(scalable_entries).collect();
        // A workload that goes down in this step cannot be prepared for it.
        let down = step.expected_findings.iter().map(|(_, object)| {
            format!("{}/{}", object.namespace.as_deref().unwrap_or(""), object.name)
        });
        let prepared =
            restarts.iter().chain(&scale_ups).map(|entry| deployment_of(entry).to_owned());
        let outdated: BTreeSet<String> = down.chain(prepared).collect();

        for (variable, entries, new) in
            [("MOVABLE", &mut self.movable, restarts), ("SCALABLE", &mut self.scalable, scale_ups)]
        {
            let known = entries.clone();
            entries.retain(|entry| !outdated.contains(deployment_of(entry)));
            entries.extend(new.into_iter().filter(|entry| survives_word_splitting(entry)));
            if *entries != known {
                let words = Vec::from_iter(entries.iter().cloned()).join(" ");
                text.push_str(&format!("  {variable}='{words}'\n"));
            }
        }
        if step.is_unsafe_unprepared && !self.is_unsafe_unprepared {
            self.is_unsafe_unprepared = true;
            text.push_str("  UNSAFE_UNPREPARED=1\n");
        }
        for rule in step.expected_findings.iter().map(|key| AcceptRule::announced(key).to_string())
        {
            if survives_word_splitting(&rule) && self.expected.insert(rule.clone()) {
                text.push_str(&format!("  EXPECTED=\"$EXPECTED {rule}\"\n"));
            }
        }
        for name in step.down.iter().map(|down| down.subject.flag_value()) {
            if survives_word_splitting(&name) && self.down.insert(name.clone()) {
                text.push_str(&format!("  DOWN=\"$DOWN {name}\"\n"));
            }
        }
        for row in step.only_replicas.iter().filter(|row| survives_word_splitting(&row.model)) {
            // A split model cannot be moved.
            let list = if row.role.is_some() { "DOWN" } else { "SINGLE" };
            text.push_str(&format!("  {list}=\"${list} {}\"\n", row.model));
        }
        text
    }
}

/// Returns the `MOVABLE` entries of a restart.
fn movable_entries(command: &PlanCommand) -> Vec<String> {
    let PlanAction::Restart { targets, .. } = &command.action else { return Vec::new() };
    let names = targets.references.iter().filter_map(|it| it.strip_prefix("deployment/"));
    names.map(|name| format!("{}/{name}/", targets.namespace)).collect()
}

/// Returns the `SCALABLE` entries of a plan: the Deployments that it scales, and waits for in full.
fn scalable_entries(plan: &Plan) -> Vec<String> {
    let awaited = replica_counts(&plan.before, true);
    let restored = replica_counts(&plan.after, false);
    let entries = replica_counts(&plan.before, false).into_iter().filter_map(|(name, to)| {
        let from = restored.get(&name).filter(|_| awaited.get(&name) == Some(&to))?;
        Some(format!("{name}/{from}:{to}"))
    });
    entries.collect()
}

/// Returns the replicas that commands set, or wait for, by the `NAMESPACE/NAME` of each Deployment.
fn replica_counts(commands: &[PlanCommand], of_waits: bool) -> BTreeMap<String, i64> {
    let mut counts = BTreeMap::new();
    for command in commands {
        let (targets, count) = match &command.action {
            PlanAction::Scale { targets, replicas, .. } if !of_waits => (targets, replicas),
            PlanAction::Wait {
                targets, condition: WaitCondition::ReadyReplicas(ready), ..
            } if of_waits => (targets, ready),
            _ => continue,
        };
        let names = targets.references.iter().filter_map(|it| it.strip_prefix("deployment/"));
        counts.extend(names.map(|name| (format!("{}/{name}", targets.namespace), *count)));
    }
    counts
}

/// Returns the `NAMESPACE/NAME` of an entry of `MOVABLE` or `SCALABLE`.
fn deployment_of(entry: &str) -> &str {
    entry.rsplit_once('/').map_or(entry, |(deployment, _)| deployment)
}

/// Returns the commands without the scaling that the script does by `SCALABLE`.
fn without_scalable(commands: &[PlanCommand], entries: &[String]) -> Vec<PlanCommand> {
    let mut commands = commands.to_vec();
    commands.retain_mut(|command| match &mut command.action {
        PlanAction::Scale { targets, .. }
        | PlanAction::Wait { targets, condition: WaitCondition::ReadyReplicas(_), .. } => {
            let WorkloadTargets { namespace, references } = targets;
            references.retain(|reference| {
                let name =
                    reference.strip_prefix("deployment/").map(|name| format!("{namespace}/{name}"));
                !entries.iter().any(|entry| Some(deployment_of(entry)) == name.as_deref())
            });
            !references.is_empty()
        }
        _ => true,
    });
    commands
}

/// Returns whether a word survives the shell's word splitting, as every valid object name does.
fn survives_word_splitting(word: &str) -> bool {
    shell_quote(word) == word
}

/// Quotes a word, and escapes control characters so that the script is safe to display.
pub(super) fn shell_quote(word: &str) -> String {
    shell::escape_command(&shell::shell_quote(word), false).into_owned()
}

/// Defines the function that adds the step's other extra replicas, such as those of an autoscaler.
/// Removing any may call a webhook that the drain took down, so it also defines `await_webhooks`.
fn scaling_functions(plan: &Plan) -> String {
    let mut text = String::new();
    let waits = plan
        .after
        .iter()
        .map(|command| &command.action)
        .filter(|action| matches!(action, PlanAction::Wait { .. }));
    let waits: Vec<String> = waits
        .filter_map(PlanAction::argv)
        .map(|words| format!("run kube {}", quote_all(&words)))
        .collect();
    if !waits.is_empty() {
        text.push_str(&shell_function("await_webhooks", &waits.join(" &&\n      ")));
    }

    let before = without_scalable(&plan.before, &scalable_entries(plan));
    let steps =
        before.iter().filter_map(|command| PreparationStep::from_action(&command.action)).flatten();
    let scaling = steps.filter(|step| {
        matches!(step, PreparationStep::Change(_) | PreparationStep::AwaitReady { .. })
    });
    let flags: String =
        scaling.flat_map(|step| [" \\\n        ".to_owned(), prepare_flag(&step)]).collect();
    if !flags.is_empty() {
        text.push_str(&shell_function("with_scaling", &format!("\"$@\"{flags}")));
        text.push_str("    SCALES=with_scaling\n");
    }
    text
}

fn shell_function(name: &str, body: &str) -> String {
    format!("    {name}() {{\n      {body}\n    }}\n")
}

fn step_call(step: &PlanStep, kubectl: &str) -> String {
    let nodes: Vec<String> = step.nodes.iter().map(|node| shell_quote(node)).collect();
    let nodes = nodes.join(" ");
    let members = if step.checks_etcd_members { "members" } else { "" };
    let setup = step.plan.as_ref().map(scaling_functions).unwrap_or_default();
    let mut text = format!(
        "  if done_before {nodes}; then\n    say 'step {} was done before'\n  else\n{setup}    \
            step '{members}' {nodes}\n  fi\n",
        step.number,
    );
    for (index, wait) in
        step.waits.iter().filter(|wait| Some(*wait) != step.model_wait.as_ref()).enumerate()
    {
        if index == 0 {
            text.push_str("  say 'waiting until what was evicted is Ready again'\n");
        }
        let words = wait.strip_prefix(kubectl).unwrap_or(wait);
        text.push_str(&format!("  run kube {}\n", shell::escape_command(words, false)));
    }
    text
}
