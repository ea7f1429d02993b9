//! `--explain-rbac`: prints the minimal RBAC roles that a command needs.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

use serde::Serialize;

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::sync_records::DEPLOYING_KINDS;
use crate::document::kubectl::CommandBuilder;
use crate::gpustack::install::DEFAULT_NAMESPACE;
use crate::kubernetes::drain::DrainFlags;
use crate::render::yaml;
use crate::text::escape;

use crate::commands::common::failure::Failure;
use crate::commands::reading;

/// The permissions that a command needs. Commands only list objects and send dry-run requests.
#[derive(Clone, Debug)]
pub struct Permissions {
    /// Kinds that the command may list.
    pub kinds: BTreeSet<Kind>,
    /// Namespaced kinds that must be listed in all namespaces.
    pub cluster_wide: &'static [Kind],
    /// Whether the command reads the installation's Helm release Secret.
    pub secrets: bool,
    /// The ConfigMaps of `kube-system` that the command reads.
    pub config_maps: &'static [&'static str],
    /// Verb and core-group resource of each dry-run request.
    pub dry_runs: &'static [(&'static str, &'static str)],
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Role {
    api_version: &'static str,
    kind: &'static str,
    metadata: BTreeMap<&'static str, String>,
    rules: Vec<Rule>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Rule {
    api_groups: [&'static str; 1],
    resources: Vec<&'static str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    resource_names: Vec<&'static str>,
    verbs: Vec<&'static str>,
}

impl Rule {
    fn new(group: &'static str, resources: Vec<&'static str>, verb: &'static str) -> Self {
        Self { api_groups: [group], resources, resource_names: Vec::new(), verbs: vec![verb] }
    }
}

/// Builds one `list` rule per API group.
fn list_rules(kinds: impl Iterator<Item = Kind>) -> Vec<Rule> {
    let mut groups: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for kind in kinds {
        groups.entry(kind.info().group).or_default().push(kind.info().plural);
    }
    groups.into_iter().map(|(group, resources)| Rule::new(group, resources, "list")).collect()
}

/// Builds one rule per verb used in dry-run requests.
fn dry_run_rules(permissions: &Permissions) -> Vec<Rule> {
    let mut verbs: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (verb, resource) in permissions.dry_runs {
        verbs.entry(verb).or_default().push(resource);
    }
    verbs.into_iter().map(|(verb, resources)| Rule::new("", resources, verb)).collect()
}

/// Prints the roles and the commands that bind them. With a namespace, permissions are limited to
/// it wherever possible.
///
/// # Errors
/// Fails if stdout cannot be written.
pub(crate) fn print_roles(
    command: &str,
    permissions: &Permissions,
    namespace: Option<&str>,
    kubectl: &CommandBuilder,
) -> Result<u8, Failure> {
    exit_code_after_write(write_roles(
        command,
        permissions,
        &[],
        namespace,
        kubectl,
        &mut io::stdout().lock(),
    ))
}

/// Prints the role with which `--with` and `snapshot` read the options of Argo CD and Flux.
///
/// # Errors
/// Fails if stdout cannot be written.
pub(crate) fn print_gitops_role() -> Result<u8, Failure> {
    let rules = DEPLOYING_KINDS.map(|(version, _, resource)| {
        let (group, _) = version.split_once('/').unwrap_or_default();
        format!("- {{apiGroups: [{group}], resources: [{resource}], verbs: [list]}}")
    });
    exit_code_after_write(writeln!(
        io::stdout().lock(),
        "---\n# Optional, for Argo CD and Flux. Without it, their options are assumed. Grant it in the same way.\n\
         apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata:\n  name: gpustack-ha-gitops\nrules:\n{}",
        rules.join("\n")
    ))
}

/// Prints the optional permissions of `--with`, as a comment. No role grants them, because they
/// allow real writes, too.
///
/// # Errors
/// Fails if stdout cannot be written.
pub(crate) fn print_dry_run_note() -> Result<u8, Failure> {
    exit_code_after_write(writeln!(
        io::stdout().lock(),
        "# Optional: get, create and patch for the kinds in --with let the API server validate the\n\
         # change in dry runs. They also allow real writes. Helm needs to read its release Secrets.\n\
         # Create for pods lets it try those that Pod Security or a policy may refuse."
    ))
}

/// Prints the optional permission of the wait for models. No role grants it, because it reaches every pod.
///
/// # Errors
/// Fails if stdout cannot be written.
pub(crate) fn print_proxy_note() -> Result<u8, Failure> {
    exit_code_after_write(writeln!(
        io::stdout().lock(),
        "# Optional: get for pods/proxy, in the namespaces of GPUStack's models, lets it ask whether they\n\
        # have loaded. Without it, it asks you, or waits for --load-time."
    ))
}

/// A permission that a command needs to change the cluster: the API group, resources and verbs.
type Grant = (&'static str, &'static [&'static str], &'static [&'static str]);

/// The permissions that `kubectl drain` and `kubectl uncordon` need besides lists and evictions
/// (`k8s.io/kubectl/pkg/drain`). Pods are only created in dry runs.
const DRAIN: [Grant; 3] = [
    ("", &["nodes"], &["get", "patch"]),
    ("", &["pods"], &["get", "create"]),
    ("apps", &["daemonsets"], &["get"]),
];

const EVICT: Grant = ("", &["pods/eviction"], &["create"]);

const DELETE: Grant = ("", &["pods"], &["delete"]);

/// The permissions needed to run a plan's commands and to undo them.
const RESTORE: [Grant; 6] = [
    ("apps", &["deployments", "replicasets", "statefulsets"], &["get", "watch", "patch"]),
    (
        "apps",
        &["deployments/scale", "replicasets/scale", "statefulsets/scale"],
        &["get", "patch", "update"],
    ),
    ("autoscaling", &["horizontalpodautoscalers"], &["get", "patch"]),
    ("batch", &["jobs"], &["get", "patch"]),
    ("policy", &["poddisruptionbudgets"], &["get", "watch", "patch", "create", "delete"]),
    ("", &["pods"], &["watch", "patch"]),
];

/// Prints the role of a command that drains nodes. It is always a `ClusterRole`, because a node has
/// pods of any namespace.
///
/// # Errors
/// Fails if stdout cannot be written.
pub(crate) fn print_for_drain(
    command: &str,
    flags: &DrainFlags,
    restores: bool,
    connection: &ConnectionFlags,
) -> Result<u8, Failure> {
    let removal = if flags.disable_eviction { DELETE } else { EVICT };
    let grants = DRAIN.into_iter().chain([removal]).chain(RESTORE.into_iter().filter(|_| restores));
    let (permissions, kubectl) =
        (reading::drain::permissions(), CommandBuilder::new(connection.to_shell_args()));
    let out = &mut io::stdout().lock();
    exit_code_after_write(write_roles(
        command,
        &permissions,
        &Vec::from_iter(grants),
        None,
        &kubectl,
        out,
    ))
}

fn exit_code_after_write(result: io::Result<()>) -> Result<u8, Failure> {
    match result {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
            Err(Failure::unreadable(format!("cannot write the answer: {error}"), None))
        }
        _ => Ok(0),
    }
}

/// Returns the command line that binds a role to a user. `kind` is `role` or `clusterrole`.
fn binding_command(
    kubectl: &CommandBuilder,
    name: &str,
    kind: &str,
    extra_args: &[&str],
) -> String {
    let (binding, role) = (format!("{kind}binding"), format!("--{kind}={name}"));
    let words = ["create", &binding, name, &role, "--user=USER"];
    kubectl.command_line(words.iter().chain(extra_args).map(|word| (*word).to_owned()))
}

fn write_roles(
    command: &str,
    permissions: &Permissions,
    grants: &[Grant],
    namespace: Option<&str>,
    kubectl: &CommandBuilder,
    out: &mut dyn Write,
) -> io::Result<()> {
    let name = format!("gpustack-ha-{command}");
    let in_cluster_role = |kind: &Kind| {
        namespace.is_none() || !kind.info().namespaced || permissions.cluster_wide.contains(kind)
    };
    let mut roles = vec![Role {
        api_version: "rbac.authorization.k8s.io/v1",
        kind: "ClusterRole",
        metadata: BTreeMap::from([("name", name.clone())]),
        rules: list_rules(permissions.kinds.iter().copied().filter(in_cluster_role)),
    }];
    if !permissions.config_maps.is_empty() {
        roles[0].rules.push(Rule {
            api_groups: [""],
            resources: vec!["configmaps"],
            resource_names: permissions.config_maps.to_vec(),
            verbs: vec!["list"],
        });
    }
    let has_namespace = namespace.is_some();
    // Evicting and creating pods are namespaced, so with `-n` those rules go in the Role instead.
    if !has_namespace {
        roles[0].rules.extend(dry_run_rules(permissions));
    }
    roles[0].rules.extend(grants.iter().map(|(group, resources, verbs)| Rule {
        api_groups: [group],
        resources: resources.to_vec(),
        resource_names: Vec::new(),
        verbs: verbs.to_vec(),
    }));
    let access = if grants.is_empty() { "reads" } else { "reads and changes" };
    writeln!(out, "# All that {command} {access}. Apply it, and grant it to USER:")?;
    writeln!(out, "#   {}", escape(&binding_command(kubectl, &name, "clusterrole", &[]), false))?;
    // Never grant cluster-wide access to Secrets.
    if let Some(namespace) = namespace.or(permissions.secrets.then_some(DEFAULT_NAMESPACE)) {
        writeln!(
            out,
            "#   {}",
            escape(&binding_command(kubectl, &name, "role", &["-n", namespace]), false)
        )?;
        if permissions.kinds.iter().any(|kind| !in_cluster_role(kind)) {
            writeln!(
                out,
                "# What lies in other namespaces is then unknown where it could matter."
            )?;
        }
        let mut rules =
            list_rules(permissions.kinds.iter().copied().filter(|kind| !in_cluster_role(kind)));
        if has_namespace {
            rules.extend(dry_run_rules(permissions));
        }
        if permissions.secrets {
            rules.push(Rule {
                api_groups: [""],
                resources: vec!["secrets"],
                resource_names: Vec::new(),
                verbs: vec!["list"],
            });
        }
        roles.push(Role {
            kind: "Role",
            api_version: "rbac.authorization.k8s.io/v1",
            metadata: BTreeMap::from([("name", name.clone()), ("namespace", namespace.to_owned())]),
            rules,
        });
    }
    if !grants.is_empty() {
        writeln!(
            out,
            "# Pods are created with dryRun=All alone. The permission itself allows more."
        )?;
    }
    if !permissions.dry_runs.is_empty() {
        writeln!(
            out,
            "# What is not a list is sent with dryRun=All alone, and not stored. The \
                permission itself allows more."
        )?;
    }
    for (index, role) in roles.iter().enumerate() {
        if index > 0 {
            writeln!(out, "---")?;
        }
        yaml::write(role, out)?;
    }
    Ok(())
}
