//! Accounts for every object of a change: it is simulated, runs no pods, or is reported.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::checks::rollout::{CustomResource, Hook};
use crate::cluster::change_lookups::{ObjectId, ServerAnswer};
use crate::cluster::objects::from_json;
use crate::cluster::snapshot::Snapshot;
use crate::document::gap::Gap;
use crate::document::rollout::{ChangeSummary, ReleaseRef};
use crate::simulation::apply::edit::{ObjectEdit, str_or_empty};
use crate::simulation::apply::store_all;

use super::hooks::{self, Phase};
use super::manifest::{Manifests, key_of};
use super::{other_kinds, server};

/// What is known about the objects of a change, besides its edits.
#[derive(Debug, Default)]
pub(super) struct Account {
    pub summary: ChangeSummary,
    pub hooks: Vec<Hook>,
    pub custom: Vec<CustomResource>,
    pub gaps: BTreeSet<Gap>,
    /// The kinds that are not simulated, because they run no pods.
    pub other_kinds: BTreeSet<String>,
    /// The Secrets and ConfigMaps that the change lacks, each with the workload that needs it.
    pub missing_config: Vec<(ObjectId, String)>,
}

impl Account {
    /// Adds manifests, which turn the cluster `before` into `after`.
    pub(super) fn add(&mut self, manifests: &Manifests, before: &Snapshot, after: &Snapshot) {
        let ids = Vec::from_iter(manifests.documents().map(ObjectId::of));
        self.count(manifests, before, &ids);
        self.add_hooks(manifests, before, after);
        let answer = |object| before.change_lookups.answers.get(&ObjectId::of(object));
        for object in &manifests.others {
            if !other_kinds::runs_pods(before, object) {
                self.summary.without_pods += 1;
                self.other_kinds.insert(str_or_empty(&object["kind"]).to_owned());
                continue;
            }
            self.summary.custom_resources += 1;
            let release = manifests.release_of(object);
            let previous = release.and_then(|it| it.previous_manifest(&ObjectId::of(object)));
            let changes = match answer(object) {
                Some(ServerAnswer::NotValidated(_)) | None => {
                    previous.is_none_or(|it| it["spec"] != object["spec"])
                }
                Some(answer) => server::changes_object(answer),
            };
            self.custom
                .extend(changes.then(|| CustomResource { key: key_of(object), is_deleted: false }));
        }
        for object in manifests.releases.iter().flat_map(|it| it.dropped(&ids)) {
            let runs_pods = other_kinds::runs_pods(before, object);
            self.custom.extend(
                runs_pods.then(|| CustomResource { key: key_of(object), is_deleted: true }),
            );
        }
        for object in manifests.objects.iter().filter_map(|it| it.object.as_ref()) {
            let used = match answer(object) {
                Some(ServerAnswer::Stored { live: Some(live), .. }) => required_config(live),
                _ => Vec::new(),
            };
            let id = ObjectId::of(object);
            for (kind, name) in required_config(object).into_iter().filter(|it| !used.contains(it))
            {
                if !ids.iter().any(|it| it.kind == kind && it.name == name) {
                    self.missing_config.push((id.clone(), format!("{kind} {name}")));
                }
            }
        }
        let forgotten = manifests.forgotten_namespace(before);
        let missing = manifests.missing_namespace(before).map(|name| {
            format!("namespace {name} does not exist, and the change does not create it; check -n")
        });
        let gap = |why| Gap::undecided("which namespace the change is for", why).decisive();
        self.gaps.extend(forgotten.or(missing).map(gap));
    }

    /// Adds the edits of a kubectl command, which is not sent to the API server.
    pub(super) fn add_edits(&mut self, edits: &[ObjectEdit]) {
        self.summary.objects += edits.len();
        self.summary.simulated += edits.len();
        self.add_namespaces(edits);
    }

    fn add_namespaces(&mut self, edits: &[ObjectEdit]) {
        let namespaces = edits.iter().map(|it| it.namespace.clone()).filter(|it| !it.is_empty());
        self.summary.namespaces.extend(namespaces);
    }

    fn count(&mut self, manifests: &Manifests, snapshot: &Snapshot, ids: &[ObjectId]) {
        self.add_edits(&manifests.objects);
        let summary = &mut self.summary;
        summary.objects += manifests.others.len() + manifests.hooks.len();
        summary.hooks += manifests.hooks.len();
        summary.releases.extend(
            manifests
                .releases
                .iter()
                .map(|it| ReleaseRef { name: it.name.clone(), namespace: it.namespace.clone() }),
        );
        for answer in ids.iter().filter_map(|id| snapshot.change_lookups.answers.get(id)) {
            match answer {
                ServerAnswer::NotValidated(why) => drop(summary.not_validated.insert(why.clone())),
                _ => summary.validated += 1,
            }
        }
    }

    fn add_hooks(&mut self, manifests: &Manifests, before: &Snapshot, after: &Snapshot) {
        let is_install = match manifests.releases.first() {
            Some(release) => release.is_install,
            None => manifests.objects.iter().all(|it| it.current_object(before).is_none()),
        };
        let phase = |object: &Value| hooks::phase(object, is_install);
        // A hook that runs first sees only the objects that are hooks, too.
        let early = manifests
            .objects
            .iter()
            .filter(|it| it.object.as_ref().and_then(phase) == Some(Phase::Before));
        let early = store_all(before, &Vec::from_iter(early.cloned()));
        let early = early.as_ref().map_or(before, |(snapshot, _)| snapshot);
        for hook in &manifests.hooks {
            let (runs_first, cluster) = match phase(hook) {
                Some(Phase::Before) => (true, early),
                Some(Phase::After) => (false, after),
                _ => continue,
            };
            let mut key = key_of(hook);
            key.name.push_str(str_or_empty(&hook["metadata"]["generateName"]));
            match hooks::pod_template(hook).map(from_json) {
                Some(Ok(template)) => {
                    self.hooks.push(Hook { key, template, runs_first, cluster: cluster.clone() });
                }
                _ => {
                    let what = format!("whether hook {} runs", key.name);
                    self.gaps.insert(Gap::undecided(what, "its pod is malformed").decisive());
                }
            }
        }
    }
}

fn required_config(workload: &Value) -> Vec<(&'static str, &str)> {
    other_kinds::required_config(&workload["spec"]["template"]["spec"])
}
