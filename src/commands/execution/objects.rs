//! Reads single objects, and writes them conditionally, through kubectl. Every call blocks, so that
//! a signal never abandons a write, and so that a panic hook can undo.

use std::io::ErrorKind;

use serde_json::{Value, json};

use crate::cluster::objects::FIELD_MANAGER;
use crate::document::object_change::{Field, ObjectChange, PlanObject};
use crate::maintenance::records::evidence;

use super::child::{KubectlRunner, trimmed_output};
use super::stop::Stop;

/// The attempts of one write, while others keep updating its object.
const MAX_ATTEMPTS: usize = 8;

/// The attempts of one request after errors of the server. A failure of its storage arrives as a 500.
const MAX_ATTEMPTS_AFTER_ERRORS: usize = 2;

const AS_JSON: [&str; 2] = ["-o=json", "--show-managed-fields"];

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum WriteError {
    /// RBAC, validation or admission refuses the request, and would do so again.
    #[error("{0}")]
    Refused(String),
    /// The server or a webhook did not answer.
    #[error("{0}")]
    Unavailable(String),
    /// The server did not even answer a read, or kubectl did not end.
    #[error("{0}")]
    Unreachable(String),
}

impl WriteError {
    /// kubectl exits 1 for every error, and has the reason only in its text
    /// (`k8s.io/kubectl/pkg/cmd/util/helpers.go`, checkErr).
    pub(super) fn from_stderr(stderr: &str) -> Self {
        const REFUSALS: [&str; 11] = [
            "You must be logged in",
            " is forbidden",
            "cannot delete ",
            "global timeout reached",
            "(Forbidden)",
            "(BadRequest)",
            "(NotFound)",
            "(Unauthorized)",
            "(Invalid)",
            " is invalid",
            "denied the request",
        ];
        // Lines of klog, such as "E0102 15:04:05", repeat the error for each attempt at the discovery.
        let is_klog = |line: &str| line.get(1..5).is_some_and(|date| date.parse::<u16>().is_ok());
        let text = stderr.lines().filter(|line| !is_klog(line)).collect::<Vec<_>>().join(" ");
        // Since kubectl 1.32, that is the error for a pod that outlasts `--timeout` (`pkg/drain/drain.go`).
        let has_timed_out = text.contains("to terminate: context deadline exceeded");
        if has_timed_out || REFUSALS.iter().any(|reason| text.contains(reason)) {
            Self::Refused(text)
        } else {
            Self::Unavailable(text)
        }
    }

    /// Builds the stop for a failed action, which `what` describes.
    pub(crate) fn into_stop(self, what: &str) -> Stop {
        Stop {
            is_temporary: !matches!(self, Self::Refused(_)),
            is_forbidden: matches!(&self, Self::Refused(text) if text.contains("(Forbidden)")),
            ..Stop::new(format!("{what}: {self}"))
        }
    }
}

/// A patch that fails if its condition no longer holds.
pub(super) struct Patch {
    /// A JSON patch if it is an array, and otherwise a merge patch.
    pub body: Value,
    manager: &'static str,
    is_scale: bool,
}

impl Patch {
    /// Builds a merge patch for this version of an object.
    pub(super) fn of_version(object: &Value, mut body: Value, manager: &'static str) -> Self {
        body["metadata"]["resourceVersion"] = version(object).clone();
        Self { body, manager, is_scale: false }
    }

    /// Builds a patch that tests the old values of the changed fields.
    pub(super) fn of_change(object: &Value, change: &ObjectChange, manager: &'static str) -> Self {
        let mut operations: Vec<Value> =
            change.fields.iter().flat_map(|field| field.operations_for(object)).collect();
        if change.sets(Field::RestartedAt) {
            // A test of the template would put its secrets on a command line.
            let generation = &object["metadata"]["generation"];
            operations.insert(
                0,
                json!({"op": "test", "path": "/metadata/generation", "value": generation}),
            );
        }
        // Plans are simulated with `kubectl scale`, which passes other webhooks than an update does.
        // But it records no manager if the field has none, as after an earlier drain (`managedfields/scalehandler.go`).
        let is_scale =
            change.sets(Field::Replicas) && !evidence::managers(object, Field::Replicas).is_empty();
        Self { body: operations.into(), manager, is_scale }
    }

    /// Builds the removal of the plugin's `managedFields` entries, if the object has any.
    fn release(object: &Value) -> Option<Self> {
        let entries = object["metadata"]["managedFields"].as_array()?.iter().enumerate();
        let mut operations = Vec::new();
        for (index, _) in entries.rev().filter(|(_, entry)| entry["manager"] == FIELD_MANAGER) {
            // Each write may reorder the entries.
            let path = format!("/metadata/managedFields/{index}");
            operations.push(
                json!({"op": "test", "path": format!("{path}/manager"), "value": FIELD_MANAGER}),
            );
            operations.push(json!({"op": "remove", "path": path}));
        }
        (!operations.is_empty()).then(|| Self {
            body: operations.into(),
            manager: FIELD_MANAGER,
            is_scale: false,
        })
    }
}

fn version(object: &Value) -> &Value {
    &object["metadata"]["resourceVersion"]
}

impl KubectlRunner {
    fn request(
        &self,
        verb: &str,
        resource: &str,
        object: &PlanObject,
        flags: &[&str],
    ) -> Result<String, WriteError> {
        let mut words = vec![verb, resource, &object.name];
        // In a pod without a kubeconfig, this flag makes kubectl ignore the service account (kubernetes/kubernetes#93474).
        if self.names_server() {
            words.push("--request-timeout=10s");
        }
        if !object.namespace.is_empty() {
            words.extend(["-n", &object.namespace]);
        }
        words.extend(flags);

        let output = self.output(&words).map_err(|error| match error.kind() {
            ErrorKind::TimedOut => {
                WriteError::Unreachable("the API server does not answer".to_owned())
            }
            _ => WriteError::Refused(format!("cannot run kubectl: {error}")),
        })?;
        if !output.status.success() {
            return Err(WriteError::from_stderr(&trimmed_output(&output.stderr)));
        }
        Ok(trimmed_output(&output.stdout))
    }

    fn request_object(
        &self,
        verb: &str,
        object: &PlanObject,
        flags: &[&str],
    ) -> Result<Value, WriteError> {
        let text = self.request(
            verb,
            &object.resource.qualified_name(),
            object,
            &[flags, &AS_JSON].concat(),
        )?;
        if text.is_empty() {
            return Ok(Value::Null);
        }
        text.parse()
            .map_err(|error| WriteError::Refused(format!("kubectl prints no JSON: {error}")))
    }

    /// Returns an object, or `null` if it does not exist.
    pub(crate) fn get(&self, object: &PlanObject) -> Result<Value, WriteError> {
        let mut errors = 0;
        loop {
            match self.request_object("get", object, &["--ignore-not-found"]) {
                Err(WriteError::Unavailable(text)) => {
                    errors += 1;
                    if errors == MAX_ATTEMPTS_AFTER_ERRORS {
                        return Err(WriteError::Unreachable(text));
                    }
                    std::thread::sleep(super::POLL_INTERVAL);
                }
                result => return result,
            }
        }
    }

    /// Sends the patch that `decide` builds from `known`, and returns whether there was one. If the
    /// object has changed meanwhile, it decides again. `known` is the latest version afterwards.
    pub(super) fn update(
        &self,
        object: &PlanObject,
        known: &mut Value,
        mut decide: impl FnMut(&Value) -> Option<Patch>,
    ) -> Result<bool, WriteError> {
        let (mut attempts, mut errors) = (0, 0);
        loop {
            let Some(Patch { body, manager, is_scale }) = decide(known) else { return Ok(false) };
            let (patch, manager) = (format!("-p={body}"), format!("--field-manager={manager}"));
            let mut flags = vec![
                if body.is_array() { "--type=json" } else { "--type=merge" },
                &patch,
                &manager,
            ];
            if is_scale {
                flags.push("--subresource=scale");
            }
            let error = match self.request_object("patch", object, &flags) {
                Ok(written) => {
                    *known = if is_scale { self.get(object)? } else { written };
                    return Ok(true);
                }
                Err(error @ WriteError::Unreachable(_)) => return Err(error),
                Err(error) => error,
            };

            // A failed test only says that the request is invalid, so the version has to tell.
            let previous = std::mem::replace(known, self.get(object)?);
            attempts += 1;
            if attempts == MAX_ATTEMPTS {
                return Err(error);
            }
            if version(&previous) == version(known) {
                errors += 1;
                if errors == MAX_ATTEMPTS_AFTER_ERRORS || matches!(error, WriteError::Refused(_)) {
                    return Err(error);
                }
                std::thread::sleep(super::POLL_INTERVAL);
            }
        }
    }

    /// Gives up the fields that the plugin owns. A manager keeps a field even after it has set the
    /// old value again, and a server-side apply, such as that of Helm 4, then cannot change it.
    pub(super) fn release_fields(
        &self,
        object: &PlanObject,
        known: &mut Value,
    ) -> Result<(), WriteError> {
        self.update(object, known, Patch::release).map(drop)
    }

    pub(super) fn create_budget(
        &self,
        budget: &PlanObject,
        selector: &str,
    ) -> Result<(), WriteError> {
        let flags = [
            &format!("--selector={selector}"),
            "--max-unavailable=1",
            &format!("--field-manager={FIELD_MANAGER}"),
        ];
        self.request("create", "pdb", budget, &flags).map(drop)
    }

    pub(super) fn delete(&self, object: &PlanObject) -> Result<(), WriteError> {
        self.request(
            "delete",
            &object.resource.qualified_name(),
            object,
            &["--ignore-not-found", "--wait=false"],
        )
        .map(drop)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pod_that_outlasts_the_timeout_is_no_outage_of_the_server() {
        let is_refused = |text| matches!(WriteError::from_stderr(text), WriteError::Refused(_));
        assert!(is_refused(
            "error when waiting for pod \"web\" in namespace \"app\" to terminate: context deadline exceeded"
        ));
        assert!(!is_refused("Unable to connect to the server: context deadline exceeded"));
    }

    #[test]
    fn a_release_removes_only_the_own_entries() {
        let entries = [FIELD_MANAGER, "helm", FIELD_MANAGER, "kubectl"]
            .map(|manager| json!({"manager": manager}));
        let mut object = json!({"metadata": {"managedFields": entries}});
        let patch: json_patch::Patch =
            serde_json::from_value(Patch::release(&object).unwrap().body).unwrap();
        json_patch::patch(&mut object, &patch).unwrap();
        assert_eq!(object["metadata"]["managedFields"], json!([entries[1], entries[3]]));
        assert!(Patch::release(&object).is_none());
    }

    #[test]
    fn only_a_verdict_of_the_server_is_final() {
        let is_final = |text: &str| matches!(WriteError::from_stderr(text), WriteError::Refused(_));
        assert!(is_final("Error from server (Forbidden): nodes \"n1\" is forbidden"));
        assert!(is_final("The nodes \"n1\" is invalid: : a policy denied request"));
        assert!(!is_final("Error from server (InternalError): failed calling webhook"));
        assert!(!is_final("The connection to the server was refused"));
    }

    #[test]
    fn an_error_becomes_one_line_without_the_log_of_kubectl() {
        let error = WriteError::from_stderr(
            "E0102 15:04:05.000000 memcache.go:265] no groups\nno route\nto host",
        );
        assert_eq!(error.to_string(), "no route to host");
    }
}
