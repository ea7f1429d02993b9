//! Corrects the answers of dry runs for the other objects of the change, which the server has not
//! stored. An error counts as cured only if that is certain.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::cluster::change_lookups::{
    NotValidated, ObjectId, Rejection, RejectionCause, ServerAnswer,
};
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::what_if::definitions::{self, Fit};
use crate::what_if::hooks::Phase;
use crate::what_if::manifest::{Applier, Manifests};
use crate::what_if::{manifest, validation};
use crate::what_if::{other_kinds, references};

use super::changes_object;

/// Kinds that decide whether admission accepts other objects.
const ADMISSION_KINDS: [&str; 10] = [
    "LimitRange",
    "MutatingAdmissionPolicy",
    "MutatingAdmissionPolicyBinding",
    "MutatingWebhookConfiguration",
    "Namespace",
    "ResourceQuota",
    "StorageClass",
    "ValidatingAdmissionPolicy",
    "ValidatingAdmissionPolicyBinding",
    "ValidatingWebhookConfiguration",
];

struct Context<'a> {
    snapshot: &'a Snapshot,
    all: &'a [Manifests],
    /// The objects that the change creates or changes.
    changed: Vec<(ObjectId, &'a Value)>,
}

pub(super) fn apply(
    snapshot: &Snapshot,
    all: &[Manifests],
    answers: &mut BTreeMap<ObjectId, ServerAnswer>,
) {
    let objects = all.iter().flat_map(|it| it.written().chain(it.definitions()));
    let changed = objects.map(|it| (ObjectId::of(it), it));
    let changed = changed.filter(|(id, _)| answers.get(id).is_some_and(changes_object)).collect();
    let context = Context { snapshot, all, changed };
    for manifests in all {
        for object in manifests.written() {
            let Some(answer) = answers.get_mut(&ObjectId::of(object)) else { continue };
            if let Some(corrected) = context.correct(manifests, object, answer) {
                *answer = corrected;
            }
        }
    }
}

fn cured(what: &'static str) -> ServerAnswer {
    ServerAnswer::NotValidated(NotValidated::Cured(what))
}

fn no_verdict(why: &str) -> ServerAnswer {
    ServerAnswer::NotValidated(NotValidated::NoVerdict(why.to_owned()))
}

impl Context<'_> {
    fn changes(&self, kind: &str, name: &str) -> bool {
        self.changed.iter().any(|(id, _)| id.kind == kind && id.name == name)
    }

    fn correct(
        &self,
        manifests: &Manifests,
        object: &Value,
        answer: &ServerAnswer,
    ) -> Option<ServerAnswer> {
        let id = ObjectId::of(object);
        match answer {
            ServerAnswer::NotValidated(NotValidated::NotFound) => {
                let role =
                    ["kind", "name"].map(|it| object["roleRef"][it].as_str().unwrap_or_default());
                let is_new = self.snapshot.namespaces.find("", &id.namespace).is_none();
                if is_new && self.all.iter().any(|it| it.creates_namespace_for(object)) {
                    Some(cured("namespace"))
                } else {
                    self.changes(role[0], role[1]).then(|| cured("role"))
                }
            }
            ServerAnswer::Rejected(it) if it.cause == RejectionCause::Denied => {
                let needs = references::required(&object["spec"], &id.namespace);
                // The simulation of its pod checks admission again.
                if id.kind == "Pod"
                    && needs
                        .iter()
                        .any(|it| !it.is_config() && self.changes(&it.id.kind, &it.id.name))
                {
                    return Some(cured("account or class"));
                }
                let may_cure = |(other, _): &(ObjectId, _)| {
                    ADMISSION_KINDS.contains(&other.kind.as_str())
                        && *other != id
                        && (other.kind != "Namespace" || other.name == id.namespace)
                };
                let why = "admission denies it, but the change also alters admission";
                self.changed.iter().any(may_cure).then(|| no_verdict(why))
            }
            // The server lists the fields that may change, and not the one that did.
            ServerAnswer::Rejected(rejection)
                if rejection.cause == RejectionCause::Immutable && id.kind == "StatefulSet" =>
            {
                let edit =
                    manifest::resolve_name_and_namespace(Kind::StatefulSet, object, "").ok()?;
                validation::admit(self.snapshot, edit).err().map(ServerAnswer::Rejected)
            }
            _ if other_kinds::is_custom_resource(&id) => {
                self.correct_resource(manifests, object, answer)
            }
            _ => None,
        }
    }

    /// Corrects the answer for a custom resource whose definition changes first.
    fn correct_resource(
        &self,
        manifests: &Manifests,
        object: &Value,
        answer: &ServerAnswer,
    ) -> Option<ServerAnswer> {
        use RejectionCause::{Invalid, Schema, UnknownKind};
        let id = ObjectId::of(object);
        let rejection = match answer {
            ServerAnswer::Rejected(it) if matches!(it.cause, Invalid | Schema | UnknownKind) => {
                Some(it)
            }
            ServerAnswer::Stored { .. } => None,
            _ => return None,
        };
        let Some((_, definition)) =
            self.changed.iter().find(|(_, it)| definitions::defines(it, &id))
        else {
            // Helm looks up all kinds before it runs a hook.
            let rejection = rejection.filter(|it| it.cause != UnknownKind)?;
            let hook =
                manifests.running_hooks().find(|(_, it)| it.phase.includes(Phase::Before))?;
            let unless = format!("hook {} updates its definition", ObjectId::of(hook.0).name);
            return Some(ServerAnswer::Rejected(rejection.clone().unless(unless)));
        };
        let is_strict = manifests.applier(object) != Applier::HelmClient;
        let previous = manifests.previous_manifest(object).unwrap_or(&Value::Null);
        match (definitions::check(definition, object, previous, is_strict), rejection) {
            (Fit::Invalid(why), _) => {
                let new =
                    Rejection::new(Schema, &id, format!("does not fit its new schema: {why}"));
                match rejection {
                    Some(_) => Some(ServerAnswer::Rejected(new)),
                    // The stored definition prunes a new field, so the answer may show no change.
                    None if is_strict || previous["spec"] != object["spec"] => {
                        Some(ServerAnswer::Rejected(
                            new.unless("it is written before the new schema applies"),
                        ))
                    }
                    None => None,
                }
            }
            (Fit::Unserved, _) => {
                let why = "has a version that its new definition does not serve";
                Some(ServerAnswer::Rejected(Rejection::new(UnknownKind, &id, why)))
            }
            (_, None) => None,
            (Fit::Valid, Some(_)) => Some(cured("definition")),
            (Fit::Undecided, Some(_)) => {
                Some(no_verdict("a dry run does not see its new definition"))
            }
        }
    }
}
