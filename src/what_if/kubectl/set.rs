//! `kubectl set image`, `set env` and `set resources` (`k8s.io/kubectl/pkg/cmd/set`).

use serde_json::{Value, json};

use crate::simulation::apply::edit::{ObjectEdit, str_or_empty};

use super::args::{ObjectArgs, Set};
use super::targets::TargetResolver;

pub(super) fn edits_for_set_command(
    targets: &TargetResolver<'_>,
    set: &Set,
) -> Result<Vec<ObjectEdit>, String> {
    match set {
        Set::Image(objects) => {
            let (objects, pairs) = split_objects_and_assignments(objects);
            targets.edit_each(&objects, None, |_, object| {
                pairs.iter().try_for_each(|pair| {
                    let (name, image) = pair.split_once('=').ok_or("write CONTAINER=IMAGE")?;
                    edit_matching_containers(object, name, |it| it["image"] = image.into())
                })
            })
        }
        Set::Env { objects, containers } => {
            // Snapshots hold no variables, so any variable counts as a change.
            let variable = json!([{"name": "changed"}]);
            targets.edit_each(&split_objects_and_assignments(objects).0, None, |_, object| {
                edit_matching_containers(object, containers, |it| it["env"] = variable.clone())
            })
        }
        Set::Resources { objects, containers, requests, limits } => {
            let amounts = json!({"resources": {
                "requests": parse_resource_amounts(requests)?,
                "limits": parse_resource_amounts(limits)?,
            }});
            targets.edit_each(objects, None, |_, object| {
                edit_matching_containers(object, containers, |it| json_patch::merge(it, &amounts))
            })
        }
    }
}

/// Separates the objects from the `KEY=VALUE` and `KEY-` arguments that follow them.
fn split_objects_and_assignments(objects: &ObjectArgs) -> (ObjectArgs, Vec<String>) {
    let words = objects.words.iter().cloned();
    let (pairs, words) = words.partition(|word| word.contains('=') || word.ends_with('-'));
    (ObjectArgs { words, ..objects.clone() }, pairs)
}

fn parse_resource_amounts(pairs: &[String]) -> Result<Value, String> {
    let pairs =
        pairs.iter().map(|pair| pair.split_once('=').ok_or("write RESOURCE=AMOUNT".to_owned()));
    pairs.collect()
}

/// Changes the containers with this name, or all for `*`.
fn edit_matching_containers(
    object: &mut Value,
    name: &str,
    change: impl Fn(&mut Value),
) -> Result<(), String> {
    let spec = object.pointer_mut("/spec/template/spec").and_then(Value::as_object_mut);
    let lists = spec.ok_or("it has no pod template")?.iter_mut();
    let lists = lists.filter(|(key, _)| matches!(key.as_str(), "containers" | "initContainers"));
    let containers = lists.filter_map(|(_, list)| list.as_array_mut()).flatten();
    let mut selected =
        containers.filter(|it| name == "*" || str_or_empty(&it["name"]) == name).peekable();
    selected.peek().ok_or_else(|| format!("unable to find container named \"{name}\""))?;
    selected.for_each(change);
    Ok(())
}
