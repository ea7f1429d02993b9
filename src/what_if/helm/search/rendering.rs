//! One rendering of a chart, and its difference from another.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use serde_json::Value;

use crate::cluster::change_lookups::ObjectId;
use crate::document::helm_values::overlay;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::apply::edit::str_or_empty;
use crate::what_if::helm::output;

/// Helm puts this between two objects, followed by the path of the template.
const SEPARATOR: &str = "---\n# Source: ";

const WORKLOAD_KINDS: [&str; 3] = ["Deployment", "StatefulSet", "DaemonSet"];

/// The objects and the values of a dry run.
#[derive(Clone, Debug)]
pub(super) struct Rendering {
    /// The release as Helm printed it.
    pub output: Rc<str>,
    /// Each object with the path of its template.
    objects: BTreeMap<ObjectId, (String, Value)>,
    /// The values that the user supplied.
    pub config: Value,
    /// The defaults of the chart and its subcharts, with `config` on top.
    pub values: Value,
}

/// A field of an object, as a JSON pointer. It is empty if the object is added or removed.
pub(super) type Field = (ObjectId, String);

impl Rendering {
    /// Parses what `helm upgrade --dry-run -o json` prints.
    pub(super) fn parse(output: &str) -> Option<Self> {
        let mut release: Value = output::printed_release(output)?;
        let mut objects = BTreeMap::new();
        for part in release["manifest"].as_str()?.split(SEPARATOR).skip(1) {
            let (source, text) = part.split_once('\n')?;
            // Definitions are most of a large chart, and no key that is searched is about them.
            if text.lines().any(|line| line == "kind: CustomResourceDefinition") {
                continue;
            }
            for object in output::parse_objects(text, 0).ok()? {
                let mut id = ObjectId::of(&object);
                if id.namespace.is_empty() {
                    str_or_empty(&release["namespace"]).clone_into(&mut id.namespace);
                }
                objects.insert(id, (source.to_owned(), object));
            }
        }

        let config = release.get_mut("config").map(Value::take).unwrap_or_default();
        let mut values = release["chart"]["values"].clone();
        if config.is_object() {
            overlay(&mut values, &config);
        }
        Some(Self { output: output.into(), objects, config, values })
    }

    /// Returns the path of a workload's template, and the workload.
    pub(super) fn workload(&self, key: &WorkloadKey) -> Option<(&str, &Value)> {
        let (source, object) = self.objects.get(&id_of(key))?;
        Some((source, object))
    }

    pub(super) fn of_kind<'a>(
        &'a self,
        kind: &'a str,
    ) -> impl Iterator<Item = (&'a ObjectId, &'a Value)> {
        let own = self.objects.iter().filter(move |(id, _)| id.kind == kind);
        own.map(|(id, (_, object))| (id, object))
    }

    /// Returns the fields in which another rendering differs.
    pub(super) fn difference(&self, other: &Self) -> BTreeSet<Field> {
        let mut fields = BTreeSet::new();
        let ids: BTreeSet<_> = self.objects.keys().chain(other.objects.keys()).collect();
        for id in ids {
            match (self.objects.get(id), other.objects.get(id)) {
                (Some((_, old)), Some((_, new))) => {
                    let patch = json_patch::diff(old, new);
                    fields.extend(patch.iter().map(|step| (id.clone(), step.path().to_string())));
                }
                _ => fields.extend([(id.clone(), String::new())]),
            }
        }
        fields
    }

    pub(super) fn contains(&self, id: &ObjectId) -> bool {
        self.objects.contains_key(id)
    }
}

pub(super) fn id_of(key: &WorkloadKey) -> ObjectId {
    ObjectId::new("apps", &key.kind, &key.namespace, &key.name)
}

pub(super) fn is_workload(id: &ObjectId) -> bool {
    id.group == "apps" && WORKLOAD_KINDS.contains(&id.kind.as_str())
}
