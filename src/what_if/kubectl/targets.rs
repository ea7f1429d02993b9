//! Resolves the objects that a command names (`k8s.io/cli-runtime/pkg/resource/builder.go`).

use serde_json::Value;

use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::selectors;
use crate::simulation::apply::edit::{ObjectEdit, existing_object, was_read};

use super::args::ObjectArgs;

const SHORT_NAMES: [(&str, Kind); 18] = [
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
    ("sa", Kind::ServiceAccount),
    ("sc", Kind::StorageClass),
    ("quota", Kind::ResourceQuota),
    ("limits", Kind::LimitRange),
    ("pc", Kind::PriorityClass),
];

/// The cluster and the namespace in which a command looks up objects.
pub(super) struct TargetResolver<'a> {
    pub snapshot: &'a Snapshot,
    pub namespace: &'a str,
}

impl TargetResolver<'_> {
    /// Applies `change` to each named object. A bare name has the kind `default_kind`.
    pub(super) fn edit_each(
        &self,
        objects: &ObjectArgs,
        default_kind: Option<Kind>,
        mut change: impl FnMut(Kind, &mut Value) -> Result<(), String>,
    ) -> Result<Vec<ObjectEdit>, String> {
        let mut edits = self.resolve(objects, default_kind)?;
        if edits.is_empty() {
            return Err("no object matches".to_owned());
        }
        for edit in &mut edits {
            let mut object =
                existing_object(self.snapshot, edit.kind, &edit.namespace, &edit.name)?;
            change(edit.kind, &mut object)?;
            edit.object = Some(object);
        }
        Ok(edits)
    }

    /// Returns a deletion of each named object, whether or not it exists.
    pub(super) fn resolve(
        &self,
        objects: &ObjectArgs,
        default_kind: Option<Kind>,
    ) -> Result<Vec<ObjectEdit>, String> {
        let (kinds, names) = match (default_kind, objects.words.split_first()) {
            (None, Some((first, names))) if !first.contains('/') => {
                (first.split(',').map(parse_kind).collect::<Result<_, _>>()?, names)
            }
            _ => (Vec::from_iter(default_kind), objects.words.as_slice()),
        };
        match (objects.all || objects.selector.is_some(), names.is_empty()) {
            (true, false) => {
                return Err("a name cannot be combined with a selector or --all".into());
            }
            (true, true) if !kinds.is_empty() => return self.select_by_label(&kinds, objects),
            (_, true) => return Err("no object is named".to_owned()),
            (false, false) => {}
        }
        let mut targets = Vec::new();
        for word in names {
            match word.split_once('/') {
                Some(_) if default_kind.is_none() && !kinds.is_empty() => {
                    return Err(format!("{word} cannot follow a resource type"));
                }
                Some((kind, name)) => targets.push(self.target(parse_kind(kind)?, name)),
                None if kinds.is_empty() => return Err(format!("{word} lacks a resource type")),
                None => targets.extend(kinds.iter().map(|kind| self.target(*kind, word))),
            }
        }
        Ok(targets)
    }

    fn select_by_label(
        &self,
        kinds: &[Kind],
        objects: &ObjectArgs,
    ) -> Result<Vec<ObjectEdit>, String> {
        let selector = selectors::parse(objects.selector.as_deref().unwrap_or_default())
            .map_err(|error| error.to_string())?;
        let mut targets = Vec::new();
        for &kind in kinds {
            let namespace = self.namespace_of(kind);
            let metas = self.snapshot.objects.metas(kind);
            let mut matching = metas
                .filter(|meta| *meta.namespace == *namespace)
                .filter(|meta| selectors::matches(&selector, &meta.labels))
                .peekable();
            if matching.peek().is_none() && !was_read(self.snapshot, kind, namespace) {
                return Err(format!("{} were not read", kind.info().plural));
            }
            targets.extend(matching.map(|meta| self.target(kind, &meta.name)));
        }
        Ok(targets)
    }

    fn namespace_of(&self, kind: Kind) -> &str {
        if kind.info().namespaced { self.namespace } else { "" }
    }

    fn target(&self, kind: Kind, name: &str) -> ObjectEdit {
        let namespace = self.namespace_of(kind).to_owned();
        ObjectEdit { kind, namespace, name: name.to_owned(), object: None }
    }
}

/// Parses `NAME[.VERSION][.GROUP]`, where the name is plural, singular or short.
fn parse_kind(word: &str) -> Result<Kind, String> {
    let lowercase = word.to_lowercase();
    let (name, group) = lowercase.split_once('.').unwrap_or((&lowercase, ""));
    let kind = Kind::simulated().find(|kind| {
        let info = kind.info();
        let group = group.strip_prefix(info.version).map_or(group, |it| it.trim_start_matches('.'));
        // Custom resources reuse names: `statefulsets.apps.kruise.io` is another kind.
        info.group.starts_with(group)
            && (info.plural == name
                || info.kind.eq_ignore_ascii_case(name)
                || SHORT_NAMES.contains(&(name, *kind)))
    });
    kind.ok_or_else(|| format!("changes of {word} are not simulated"))
}
