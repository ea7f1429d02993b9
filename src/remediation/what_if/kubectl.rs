//! `--with 'COMMAND'`: what people type to change a cluster.

use std::path::Path;

use clap::{Args, Parser, Subcommand};
use serde_json::{Value, json};

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::selectors;
use crate::text::arguments;

use super::edit::{Edit, both_thresholds, existing, merge};
use super::manifest;

/// What kubectl calls kinds for short.
const SHORT: [(&str, Kind); 17] = [
    ("no", Kind::Node),
    ("ns", Kind::Namespace),
    ("po", Kind::Pod),
    ("deploy", Kind::Deployment),
    ("rs", Kind::ReplicaSet),
    ("rc", Kind::ReplicationController),
    ("sts", Kind::StatefulSet),
    ("ds", Kind::DaemonSet),
    ("hpa", Kind::HorizontalPodAutoscaler),
    ("pdb", Kind::PodDisruptionBudget),
    ("svc", Kind::Service),
    ("pvc", Kind::PersistentVolumeClaim),
    ("pv", Kind::PersistentVolume),
    ("sc", Kind::StorageClass),
    ("quota", Kind::ResourceQuota),
    ("limits", Kind::LimitRange),
    ("pc", Kind::PriorityClass),
];

/// More replicas than this would take minutes to schedule.
const MOST: i64 = 200;

#[derive(Parser)]
#[command(name = "kubectl", disable_help_flag = true, disable_help_subcommand = true)]
struct Line {
    #[command(flatten)]
    connection: ConnectionFlags,
    #[command(subcommand)]
    verb: Verb,
}

#[derive(Subcommand)]
enum Verb {
    Scale {
        #[command(flatten)]
        objects: Objects,
        #[arg(long, value_parser = clap::value_parser!(i64).range(0..=MOST))]
        replicas: i64,
        #[arg(long)]
        current_replicas: Option<i64>,
        #[arg(long)]
        timeout: Option<String>,
    },
    Cordon(Objects),
    Uncordon(Objects),
    Delete {
        #[command(flatten)]
        objects: Objects,
        #[arg(long, num_args = 0..=1, require_equals = true)]
        wait: Option<Option<String>>,
        #[arg(long, num_args = 0..=1, require_equals = true)]
        cascade: Option<Option<String>>,
        #[arg(long)]
        grace_period: Option<i64>,
        #[arg(long)]
        timeout: Option<String>,
        #[arg(long)]
        force: bool,
        #[arg(long)]
        now: bool,
        #[arg(long)]
        ignore_not_found: bool,
    },
    Patch {
        #[command(flatten)]
        objects: Objects,
        #[arg(short, long)]
        patch: String,
        #[arg(long = "type", default_value = "strategic")]
        kind: String,
    },
    Label(Pairs),
    Annotate(Pairs),
    Taint(Pairs),
    Apply(Files),
    Create(New),
    /// Changes nothing.
    Wait(Words),
    /// Changes nothing but for `restart` and `undo`.
    Rollout(Words),
}

#[derive(Args)]
struct Objects {
    #[arg(num_args = 0..)]
    words: Vec<String>,
    #[arg(short = 'l', long)]
    selector: Option<String>,
    #[arg(long)]
    all: bool,
}

#[derive(Args)]
struct Pairs {
    #[command(flatten)]
    objects: Objects,
    #[arg(long)]
    overwrite: bool,
}

#[derive(Args)]
struct Files {
    #[arg(short = 'f', long = "filename", required = true)]
    files: Vec<String>,
    #[arg(long)]
    server_side: bool,
}

#[derive(Args)]
struct New {
    #[command(subcommand)]
    object: Option<NewObject>,
    #[arg(short = 'f', long = "filename")]
    files: Vec<String>,
}

#[derive(Subcommand)]
enum NewObject {
    #[command(name = "poddisruptionbudget", visible_alias = "pdb")]
    Budget {
        name: String,
        #[arg(long)]
        selector: String,
        #[arg(long)]
        min_available: Option<String>,
        #[arg(long, conflicts_with = "min_available")]
        max_unavailable: Option<String>,
    },
}

#[derive(Args)]
struct Words {
    #[arg(num_args = 0.., trailing_var_arg = true, allow_hyphen_values = true)]
    words: Vec<String>,
}

/// The commands of a text, a line each; comments are none. Of a printed way out, those before its
/// drain.
pub fn lines(text: &str) -> Vec<String> {
    let joined = text.replace("\\\n", " ");
    let lines = joined.lines().map(|line| line.trim().trim_start_matches("$ "));
    let mut lines = Vec::from_iter(lines.filter(|line| !line.starts_with('#')).flat_map(chained));
    if let Some(drain) = lines.iter().position(|line| line.contains(" drain ")).filter(|at| *at > 0)
    {
        lines.truncate(drain);
    }
    lines
}

/// The commands of a line, between its `&&`.
fn chained(line: &str) -> Vec<String> {
    let words = arguments(line);
    let commands = words.split(|word| *word == "&&").filter(|command| !command.is_empty());
    commands.map(|command| command.join(" ")).collect()
}

/// Whether a command makes a change that may help or not. A node is uncordoned after its maintenance
/// in any case.
pub fn may_help(snapshot: &Snapshot, line: &str) -> bool {
    !line.contains(" uncordon ") && edits(snapshot, line).is_ok_and(|edits| !edits.is_empty())
}

/// What a command changes.
///
/// # Errors
/// It cannot be simulated, or names what is not there.
pub fn edits(snapshot: &Snapshot, line: &str) -> Result<Vec<Edit>, String> {
    let mut words = shlex::split(line).ok_or("a quote is not closed")?;
    if words.first().is_none_or(|word| word != "kubectl") {
        return Err("it is neither a file nor a kubectl command".to_owned());
    }
    // kubectl's own place for its global flags.
    let verb = words.iter().skip(1).position(|word| !word.starts_with('-')).map_or(0, |at| at + 1);
    if words.get(verb).is_some_and(|word| word == "drain") {
        return Err("name the nodes of a drain as arguments instead".to_owned());
    }
    let line = Line::try_parse_from(std::mem::take(&mut words)).map_err(|error| {
        let text = error.to_string();
        let said = text.lines().take_while(|line| !line.starts_with("Usage"));
        let said = said.map(str::trim).filter(|line| !line.is_empty()).collect::<Vec<_>>();
        let first = said.join(" ").trim_start_matches("error: ").to_owned();
        match error.kind() {
            clap::error::ErrorKind::InvalidSubcommand => format!(
                "{first}; these can be simulated: scale, cordon, uncordon, delete, patch, label, \
                    annotate, taint, apply"
            ),
            _ => first,
        }
    })?;
    let namespace = line.connection.namespace.as_deref().unwrap_or("default");
    let target = Target { snapshot, namespace };
    match line.verb {
        Verb::Scale { objects, replicas, current_replicas, .. } => {
            target.each(&objects, None, |_, object| {
                let now = object["spec"]["replicas"].as_i64().unwrap_or(1);
                if current_replicas.is_some_and(|expected| expected >= 0 && expected != now) {
                    return Err(format!("kubectl rejects it, as --current-replicas is not {now}"));
                }
                object["spec"]["replicas"] = replicas.into();
                Ok(())
            })
        }
        Verb::Cordon(nodes) => target.cordon(&nodes, true),
        Verb::Uncordon(nodes) => target.cordon(&nodes, false),
        Verb::Delete { cascade: Some(Some(how)), .. } if how == "orphan" || how == "false" => {
            Err("pods that lose their controller are not simulated".to_owned())
        }
        Verb::Delete { objects, .. } => {
            let mut edits = target.each(&objects, None, |kind, _| match kind {
                Kind::Namespace => Err("what a namespace takes along is not simulated".to_owned()),
                _ => Ok(()),
            })?;
            edits.iter_mut().for_each(|edit| edit.object = None);
            Ok(edits)
        }
        Verb::Patch { objects, patch, kind } => {
            let patch: Value = serde_saphyr::from_str(&patch)
                .map_err(|error| format!("the patch: {}", error.without_snippet()))?;
            target.each(&objects, None, |of, object| patched(of, object, &patch, &kind))
        }
        Verb::Label(pairs) => target.pairs(&pairs.objects, "labels"),
        Verb::Annotate(pairs) => target.pairs(&pairs.objects, "annotations"),
        Verb::Taint(pairs) => target.taint(&pairs.objects),
        Verb::Apply(files) => applied(snapshot, &files.files),
        Verb::Create(New { object: None, files }) if files.is_empty() => {
            Err("say what to create".to_owned())
        }
        Verb::Create(New { object: None, files }) => applied(snapshot, &files),
        Verb::Create(New { object: Some(object), .. }) => created(&object, namespace),
        Verb::Wait(_) => Ok(Vec::new()),
        Verb::Rollout(words) => match words.words.first().map(String::as_str) {
            Some("status" | "history") => Ok(Vec::new()),
            _ => Err("a rollout is not simulated".to_owned()),
        },
    }
}

fn applied(snapshot: &Snapshot, files: &[String]) -> Result<Vec<Edit>, String> {
    let mut edits = Vec::new();
    for file in files {
        edits.extend(manifest::edits(snapshot, Path::new(file))?);
    }
    Ok(edits)
}

fn created(object: &NewObject, namespace: &str) -> Result<Vec<Edit>, String> {
    let NewObject::Budget { name, selector, min_available, max_unavailable } = object;
    let selector = selectors::parse(selector).map_err(|error| error.to_string())?;
    let number = |text: &Option<String>| {
        text.as_ref().map(|text| text.parse::<i64>().map_or_else(|_| json!(text), Value::from))
    };
    let budget = json!({
        "apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {
            "selector": selector,
            "minAvailable": number(min_available),
            "maxUnavailable": number(max_unavailable),
        },
    });
    let (kind, namespace, name) = (Kind::PodDisruptionBudget, namespace.to_owned(), name.clone());
    Ok(vec![Edit { kind, namespace, name, object: Some(budget) }])
}

fn patched(kind: Kind, object: &mut Value, patch: &Value, by: &str) -> Result<(), String> {
    match by {
        "json" => {
            let patch: json_patch::Patch =
                serde_json::from_value(patch.clone()).map_err(|error| error.to_string())?;
            json_patch::patch(object, &patch).map_err(|error| error.to_string())
        }
        "merge" | "strategic" => {
            merge(object, patch, by == "strategic");
            both_thresholds(kind, object)
        }
        _ => Err(format!("there is no patch type {by}")),
    }
}

struct Target<'a> {
    snapshot: &'a Snapshot,
    namespace: &'a str,
}

impl Target<'_> {
    /// Changes each of the objects that are named, which are of a kind or say of which.
    fn each(
        &self,
        objects: &Objects,
        kind: Option<Kind>,
        mut change: impl FnMut(Kind, &mut Value) -> Result<(), String>,
    ) -> Result<Vec<Edit>, String> {
        let mut edits = Vec::new();
        for (kind, name) in self.named(objects, kind)? {
            let namespace = if kind.info().namespaced { self.namespace } else { "" };
            let mut object = existing(self.snapshot, kind, namespace, &name)?;
            change(kind, &mut object)?;
            let namespace = namespace.to_owned();
            edits.push(Edit { kind, namespace, name, object: Some(object) });
        }
        match edits.is_empty() {
            true => Err("no object is named".to_owned()),
            false => Ok(edits),
        }
    }

    /// `TYPE NAME…`, `TYPE/NAME…`, or `TYPE` with a selector.
    fn named(&self, objects: &Objects, kind: Option<Kind>) -> Result<Vec<(Kind, String)>, String> {
        let mut words = objects.words.iter().map(String::as_str).peekable();
        let kind = match (kind, words.peek()) {
            (None, Some(word)) if !word.contains('/') => {
                words.next();
                Some(kind_called(objects.words[0].as_str())?)
            }
            _ => kind,
        };
        let mut named = Vec::new();
        for word in words {
            named.push(match (word.split_once('/'), kind) {
                (Some((kind, name)), _) => (kind_called(kind)?, name.to_owned()),
                (None, Some(kind)) => (kind, word.to_owned()),
                (None, None) => return Err(format!("of which kind is {word}?")),
            });
        }
        let Some(kind) = kind.filter(|_| objects.all || objects.selector.is_some()) else {
            return Ok(named);
        };
        let selector = selectors::parse(objects.selector.as_deref().unwrap_or_default())
            .map_err(|error| error.to_string())?;
        let metas = self.snapshot.objects.metas(kind);
        let here = metas.filter(|meta| {
            (!kind.info().namespaced || *meta.namespace == *self.namespace)
                && (objects.all || selectors::matches(&selector, &meta.labels))
        });
        named.extend(here.map(|meta| (kind, meta.name.clone())));
        Ok(named)
    }

    fn cordon(&self, nodes: &Objects, on: bool) -> Result<Vec<Edit>, String> {
        self.each(nodes, Some(Kind::Node), |_, node| {
            node["spec"]["unschedulable"] = on.into();
            if let (false, Some(taints)) = (on, node["spec"]["taints"].as_array_mut()) {
                taints.retain(|taint| taint["key"] != "node.kubernetes.io/unschedulable");
            }
            Ok(())
        })
    }

    /// `KEY=VALUE` sets, `KEY-` removes.
    fn pairs(&self, objects: &Objects, field: &str) -> Result<Vec<Edit>, String> {
        let (pairs, named) = apart(objects, |word| word.contains('=') || word.ends_with('-'));
        self.each(&named, None, |_, object| {
            for pair in &pairs {
                let (key, value) = match pair.split_once('=') {
                    Some((key, value)) => (key, json!(value)),
                    None => (pair.trim_end_matches('-'), Value::Null),
                };
                merge(object, &json!({"metadata": {field: {key: value}}}), false);
            }
            Ok(())
        })
    }

    /// `KEY=VALUE:EFFECT` adds, `KEY:EFFECT-` and `KEY-` remove.
    fn taint(&self, objects: &Objects) -> Result<Vec<Edit>, String> {
        let (taints, named) = apart(objects, |word| word.contains(':') || word.ends_with('-'));
        if taints.iter().any(|taint| taint.ends_with(":NoExecute")) {
            return Err("what NoExecute evicts is not simulated".to_owned());
        }
        self.each(&named, None, |_, node| {
            for taint in &taints {
                let removed = taint.ends_with('-');
                let taint = taint.trim_end_matches('-');
                let (pair, effect) = taint.split_once(':').unwrap_or((taint, ""));
                let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
                if !node["spec"]["taints"].is_array() {
                    node["spec"]["taints"] = json!([]);
                }
                let Some(all) = node["spec"]["taints"].as_array_mut() else { continue };
                all.retain(|other| {
                    other["key"] != key || !effect.is_empty() && other["effect"] != effect
                });
                if !removed {
                    all.push(json!({"key": key, "value": value, "effect": effect}));
                }
            }
            Ok(())
        })
    }
}

/// The words that are changes, and the others.
fn apart(objects: &Objects, is_change: impl Fn(&str) -> bool) -> (Vec<String>, Objects) {
    let (changes, words) = objects.words.iter().cloned().partition(|word| is_change(word));
    (changes, Objects { words, selector: objects.selector.clone(), all: objects.all })
}

/// A kind by its plural, singular or short name, with or without its group.
fn kind_called(word: &str) -> Result<Kind, String> {
    let plain = word.split('.').next().unwrap_or_default().to_lowercase();
    let short = SHORT.iter().find(|(short, _)| *short == plain).map(|(_, kind)| *kind);
    let named = |kind: &&Kind| {
        let info = kind.info();
        info.plural == plain || info.kind.to_lowercase() == plain
    };
    let kind = short.or_else(|| Kind::ALL.iter().find(named).copied());
    kind.ok_or_else(|| format!("changes of {word} are not simulated"))
}
