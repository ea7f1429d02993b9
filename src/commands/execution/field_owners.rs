//! Gives fields back to their owners after an undo. `render/give_back.sh` does the same in scripts.
//!
//! `kubectl scale` and `kubectl patch` own the fields that they set, even after they have set the
//! old value again. A server-side apply, such as that of Helm 4, then conflicts if it changes one.
//! Removing their `managedFields` entry leaves the field to the next applier.

use serde_json::{Value, json};

use super::child::{KubectlRunner, trimmed_output};

const LIST_ENTRIES: &str = r#"-o=jsonpath={range .metadata.managedFields[*]}{.manager}:{.operation}:{.subresource}{"\n"}{end}"#;

/// Each write may reorder the entries, which fails the patch that removes one.
const MAX_ATTEMPTS: usize = 4;

/// An object that is about to be changed, with the `managedFields` entries that it has.
#[derive(Clone, Debug)]
pub(super) struct BorrowedObject {
    namespace: String,
    /// `KIND/NAME`.
    pub reference: String,
    entries: Vec<String>,
}

impl BorrowedObject {
    /// Returns `None` if the object cannot be read.
    pub(super) fn read(
        kubectl: &KubectlRunner,
        (namespace, reference): (String, String),
    ) -> Option<Self> {
        let object = Self { namespace, reference, entries: Vec::new() };
        Some(Self { entries: object.read_entries(kubectl)?, ..object })
    }

    /// Removes the entries that were added since, and returns whether none is left.
    pub(super) fn give_back(&self, kubectl: &KubectlRunner) -> bool {
        for _ in 0..MAX_ATTEMPTS {
            let Some(entries) = self.read_entries(kubectl) else { return false };
            let Some(patch) = removal_patch(&self.entries, &entries) else { return true };
            self.run(kubectl, "patch", ["--type=json", &format!("-p={patch}")]);
        }
        false
    }

    fn read_entries(&self, kubectl: &KubectlRunner) -> Option<Vec<String>> {
        let output = self.run(kubectl, "get", ["--show-managed-fields", LIST_ENTRIES])?;
        Some(output.lines().map(str::to_owned).collect())
    }

    fn run(&self, kubectl: &KubectlRunner, verb: &str, flags: [&str; 2]) -> Option<String> {
        let words = [verb, &self.reference, "-n", &self.namespace, "--request-timeout=10s"];
        let output = kubectl.output(&[&words[..], &flags].concat()).ok()?;
        output.status.success().then(|| trimmed_output(&output.stdout))
    }
}

/// Returns the JSON patch that removes an entry of `kubectl scale` or `kubectl patch` that is new.
fn removal_patch(before: &[String], now: &[String]) -> Option<Value> {
    let mut added = now.iter().enumerate().filter(|(_, entry)| !before.contains(entry));
    added.find_map(|(index, entry)| {
        let (key, value) = match entry.split_once(":Update:")? {
            // The manager is named after the program, such as `kubectl.exe`.
            (manager, "scale") if manager.starts_with("kubectl") => ("subresource", "scale"),
            ("kubectl-patch", "") => ("manager", "kubectl-patch"),
            _ => return None,
        };
        let path = format!("/metadata/managedFields/{index}");
        Some(json!([
            {"op": "test", "path": format!("{path}/{key}"), "value": value},
            {"op": "remove", "path": path},
        ]))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn removed(before: &str, now: &str) -> Option<Value> {
        let entries = |text: &str| Vec::from_iter(text.split(' ').map(str::to_owned));
        removal_patch(&entries(before), &entries(now)).map(|patch| patch[1]["path"].clone())
    }

    #[test]
    fn only_a_new_entry_of_scale_or_patch_is_removed() {
        let (helm, scaled) = ("helm:Apply:", "helm:Apply: kubectl:Update:scale");
        assert_eq!(removed(helm, scaled), Some(json!("/metadata/managedFields/1")));
        assert!(removed(scaled, &format!("{scaled} kubectl-patch:Update:")).is_some());
        assert_eq!(removed(scaled, scaled), None);
        let others = "helm:Apply: kube-controller-manager:Update:scale kubectl-edit:Update:";
        assert_eq!(removed(helm, others), None);
    }
}
