//! Builds command lines that the user can paste and that target the same cluster as this run.

use std::collections::BTreeSet;

use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::document::action::PlanAction;
use crate::text::shell::shell_quote;

/// The connection flags and the command of the current run, used to build suggested commands.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CommandBuilder {
    flags: Vec<String>,
    invocation: Vec<String>,
    /// Namespace and `KIND/NAME` of each workload that Helm applies on the server.
    applied_by_helm: BTreeSet<(String, String)>,
}

impl CommandBuilder {
    /// Creates a builder from connection flags that are already shell-quoted.
    pub fn new(flags: Vec<String>) -> Self {
        Self { flags, ..Self::default() }
    }

    /// Records the workloads and PDBs that Helm applies on the server.
    pub(crate) fn with_helm_workloads(mut self, snapshot: &Snapshot) -> Self {
        for (kind, resource) in [
            (Kind::Deployment, "deployment"),
            (Kind::StatefulSet, "statefulset"),
            (Kind::DaemonSet, "daemonset"),
            (Kind::PodDisruptionBudget, "pdb"),
        ] {
            let metas = snapshot.objects.metas(kind);
            let applied = metas.filter(|meta| meta.managed_fields.is_applied_by_helm());
            self.applied_by_helm.extend(
                applied
                    .map(|meta| (meta.namespace.to_string(), format!("{resource}/{}", meta.name))),
            );
        }
        self
    }

    /// Warns if the actions take a field over from Helm 4. Undoing them does not give it back.
    pub(crate) fn helm_conflict_warning<'a>(
        &self,
        actions: impl IntoIterator<Item = &'a PlanAction>,
    ) -> Option<String> {
        let edited = actions.into_iter().flat_map(PlanAction::edited_objects);
        let edited = BTreeSet::from_iter(edited.filter(|it| self.applied_by_helm.contains(it)));
        let names = Vec::from_iter(edited.into_iter().map(|(_, it)| it));
        (!names.is_empty()).then(|| {
            let subject = match names.as_slice() { [one] => one.clone(), all => format!("{} workloads", all.len()) }; format!("After kubectl edits {subject}, a Helm 4 upgrade that changes an edited field needs --force-conflicts")
        })
    }

    /// Records the current subcommand and its arguments.
    pub(crate) fn with_invocation(self, words: impl IntoIterator<Item = String>) -> Self {
        Self { invocation: words.into_iter().collect(), ..self }
    }

    /// Returns a command line that takes a snapshot and repeats the current command on it.
    ///
    /// Unlike `kubectl get`, `snapshot` records what it could not read, so a `Forbidden` error
    /// cannot turn into `safe`. The pipe overwrites no file.
    pub(crate) fn command_to_rerun_on_snapshot(&self) -> String {
        let arguments =
            Vec::from_iter(self.invocation.iter().map(|word| shell_quote(word))).join(" ");
        format!("{} | kubectl gpustack-ha {arguments} -f -", self.snapshot())
    }

    /// Returns the command line that writes a snapshot of the cluster to standard output.
    pub fn snapshot(&self) -> String {
        let words = ["kubectl gpustack-ha snapshot".to_owned()].into_iter();
        Vec::from_iter(words.chain(self.flags.clone())).join(" ")
    }

    /// Returns the command line that undoes what the records on these nodes list.
    pub(crate) fn command_to_undo_run(&self, nodes: &[String]) -> String {
        let mut words = vec!["kubectl gpustack-ha drain".to_owned()];
        words.extend(nodes.iter().map(|node| shell_quote(node)));
        words.push("--undo --yes".to_owned());
        words.extend(self.flags.iter().cloned());
        words.join(" ")
    }

    /// Returns the command line that waits until models answer.
    pub(crate) fn command_to_await_models(&self, counts: &str) -> String {
        let mut words =
            vec!["kubectl gpustack-ha drain --wait-until-loaded".to_owned(), shell_quote(counts)];
        words.extend(self.flags.iter().cloned());
        words.join(" ")
    }

    /// Returns a command line that repeats the current preflight with `--dry-run=server`. If the
    /// current command is not a preflight, the line runs one for `node`.
    pub(crate) fn command_to_rerun_with_dry_run(&self, node: &str) -> String {
        const FLAG: &str = "--dry-run=server";
        let mut words = vec!["kubectl", "gpustack-ha", "drain-preflight"];
        match self.invocation.split_first() {
            Some((command, rest)) if command == words[2] => {
                words.extend(rest.iter().map(String::as_str))
            }
            _ => words.push(node),
        }
        words.retain(|word| *word != FLAG);
        let words = words.into_iter().chain([FLAG]).map(shell_quote);
        Vec::from_iter(words.chain(self.flags.iter().cloned())).join(" ")
    }

    /// Returns a kubectl command line with the connection flags and the shell-quoted `words`.
    pub fn command_line<I: IntoIterator<Item = S>, S: AsRef<str>>(&self, words: I) -> String {
        let mut line = vec!["kubectl".to_owned()];
        line.extend(self.flags.iter().cloned());
        line.extend(words.into_iter().map(|word| shell_quote(word.as_ref())));
        line.join(" ")
    }

    /// Returns `kubectl` followed by the shell-quoted connection flags.
    pub fn prefix(&self) -> Vec<String> {
        std::iter::once("kubectl".to_owned()).chain(self.flags.iter().cloned()).collect()
    }

    /// Returns a command line for the program in `words[0]`, or `None` if `words` is empty. A
    /// program other than kubectl gets the connection flags after its arguments.
    pub(crate) fn command_line_for_program(&self, words: &[String]) -> Option<String> {
        let (program, arguments) = words.split_first()?;
        if program == "kubectl" {
            return Some(self.command_line(arguments));
        }
        let words = words.iter().map(|word| shell_quote(word));
        Some(words.chain(self.flags.iter().cloned()).collect::<Vec<_>>().join(" "))
    }
}
