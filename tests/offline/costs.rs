//! The law on printed commands: each comes with its costs and its undo, in every format for people.

use libtest_mimic::Failed;
use serde_json::Value;

use crate::fields::{list, text};
use crate::laws::for_each_install;
use crate::runner::{Formats, Input};
use crate::screen_laws::{letters, without_markup};

/// The commands that can print advice. `NODE` stands for the first node.
const QUESTIONS: [&str; 11] = [
    "placement -A",
    "pdb -A",
    "leases -A",
    "verify",
    "audit",
    "stuck",
    "drain-plan",
    "rollout-preflight -A",
    "node-failure NODE",
    "drain-preflight NODE",
    "drain-preflight NODE --by-namespace",
];

/// Asks every command. The runner checks the law on each page that it renders.
pub fn check(cluster: &Input) -> Result<(), Failed> {
    for_each_install(cluster, |cluster| {
        let node = cluster.objects.iter().find(|object| object["kind"] == "Node");
        let node = text(&node.ok_or("no node")?["metadata"]["name"]);
        for question in QUESTIONS {
            let words = question.split(' ').chain(["--complete"]);
            let arguments: Vec<String> = words.map(|word| word.replace("NODE", node)).collect();
            cluster.run_in_process(&arguments, Formats::JsonAndText).map_err(|failed| {
                format!("{question}: {}", failed.message().unwrap_or_default())
            })?;
        }
        Ok(())
    })
}

/// Some commands of a document, and what must be printed with them.
struct Advice<'a> {
    commands: Vec<&'a str>,
    undo: Vec<&'a str>,
    costs: Vec<&'a str>,
    is_plan: bool,
}

impl<'a> Advice<'a> {
    /// Recognizes a plan, a cure or a remedy by its fields.
    fn from_object(object: &'a Value) -> Option<Self> {
        let texts = |field: &str| list(&object[field]).iter().map(text).collect::<Vec<_>>();
        let advice = if object["before"].is_array() {
            let mut commands = texts("before");
            // The side effects of an unchanged drain are the findings of the answer.
            let costs = if commands.is_empty() { Vec::new() } else { texts("sideEffects") };
            // The page puts a pause between the drains of several nodes.
            commands.extend(text(&object["drainCommand"]).split(" && ").next());
            Self { commands, undo: texts("after"), costs, is_plan: true }
        } else if object["costs"].is_array() {
            let (commands, costs) = (texts("commands"), texts("costs"));
            Self { commands, undo: Vec::new(), costs, is_plan: false }
        } else {
            let commands: Vec<&str> = object["command"].as_str()?.split(" && ").collect();
            let mut undo: Vec<&str> = object["undo"].as_str().into_iter().collect();
            if commands[0].starts_with("kubectl cordon ") {
                undo.push("kubectl uncordon");
            }
            // The sentences after the first are the costs of a fix.
            let costs = text(&object["text"]).split(". ").skip(1).collect();
            Self { commands, undo, costs, is_plan: false }
        };
        (!advice.commands.is_empty()).then_some(advice)
    }

    fn has_command(&self, command: &str) -> bool {
        letters(&self.commands.concat()).contains(&letters(command))
    }
}

fn collect<'a>(value: &'a Value, all: &mut Vec<Advice<'a>>) {
    match value {
        Value::Array(items) => items.iter().for_each(|item| collect(item, all)),
        Value::Object(fields) => {
            all.extend(Advice::from_object(value));
            fields.values().for_each(|field| collect(field, all));
        }
        _ => {}
    }
}

fn changes_cluster(command: &str) -> bool {
    !["get", "describe", "logs"].contains(&command.split(' ').nth(1).unwrap_or_default())
}

pub fn violations(document: &Value, outputs: &[(&str, String)]) -> Vec<String> {
    let mut all = Vec::new();
    collect(document, &mut all);

    let mut violations = Vec::new();
    for (format, output) in outputs {
        let plain = letters(&without_markup(output));
        let has = |words: &&str| plain.contains(&letters(words));
        let printed: Vec<&Advice<'_>> =
            all.iter().filter(|advice| advice.commands.iter().all(has)).collect();
        // Several cures may have one command, and each words the costs of all its commands together.
        let mut complete: Vec<&Advice<'_>> = all.iter().collect();
        complete.retain(|advice| !advice.is_plan && advice.costs.iter().all(has));
        let plans: Vec<&Advice<'_>> =
            printed.iter().copied().filter(|advice| advice.is_plan).collect();

        for advice in &printed {
            let is_within = |others: &[&Advice<'_>]| {
                let mut commands = advice.commands.iter().filter(|own| changes_cluster(own));
                !advice.is_plan
                    && commands.all(|own| others.iter().any(|other| other.has_command(own)))
            };
            // A plan has its own undo and its own costs.
            if is_within(&plans) {
                continue;
            }
            let mut wanted: Vec<&&str> = advice.undo.iter().collect();
            if !is_within(&complete) {
                wanted.extend(&advice.costs);
            }
            for missing in wanted.into_iter().filter(|words| !has(words)) {
                let first = advice.commands[0];
                violations
                    .push(format!("-o {format} has `{first}` without `{missing}`:\n{output}"));
            }
        }
    }
    violations
}
