//! Pod Security admission (`k8s.io/pod-security-admission/policy`).
//!
//! A running pod may predate its namespace's label, or be covered by an exemption that only the API
//! server's configuration records. So a violation is a rejection only if all running pods comply.

use super::AdmissionObstacle;
use crate::cluster::objects::{
    Container, PodSpec, SecurityContext, SecurityFacts, SecurityProfile, Volume,
};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::new_pod::NewPod;
use crate::kubernetes::versions::KubernetesVersion;

/// Namespace label that sets the enforced level.
const ENFORCE_LABEL: &str = "pod-security.kubernetes.io/enforce";

const VERSION_LABEL: &str = "pod-security.kubernetes.io/enforce-version";

/// Capabilities that `baseline` allows containers to add.
const BASELINE_CAPABILITIES: [&str; 13] = [
    "AUDIT_WRITE",
    "CHOWN",
    "DAC_OVERRIDE",
    "FOWNER",
    "FSETID",
    "KILL",
    "MKNOD",
    "NET_BIND_SERVICE",
    "SETFCAP",
    "SETGID",
    "SETPCAP",
    "SETUID",
    "SYS_CHROOT",
];

/// Sysctls that `baseline` allows, each with its first minor version (`check_sysctls.go`).
const BASELINE_SYSCTLS: [(&str, u32); 12] = [
    ("kernel.shm_rmid_forced", 0),
    ("net.ipv4.ip_local_port_range", 0),
    ("net.ipv4.tcp_syncookies", 0),
    ("net.ipv4.ping_group_range", 0),
    ("net.ipv4.ip_unprivileged_port_start", 0),
    ("net.ipv4.ip_local_reserved_ports", 27),
    ("net.ipv4.tcp_keepalive_time", 29),
    ("net.ipv4.tcp_fin_timeout", 29),
    ("net.ipv4.tcp_keepalive_intvl", 29),
    ("net.ipv4.tcp_keepalive_probes", 29),
    ("net.ipv4.tcp_rmem", 32),
    ("net.ipv4.tcp_wmem", 32),
];

/// SELinux types that `baseline` allows, each with its first minor version (`check_seLinuxOptions.go`).
const BASELINE_SELINUX_TYPES: [(&str, u32); 5] = [
    ("", 0),
    ("container_t", 0),
    ("container_init_t", 0),
    ("container_kvm_t", 0),
    ("container_engine_t", 31),
];

fn allows(allowed: &[(&str, u32)], value: &str, minor: u32) -> bool {
    allowed.iter().any(|(name, since)| *name == value && minor >= *since)
}

/// Returns whether the kubelets of all supported versions allow a sysctl by default
/// (`pkg/kubelet/sysctl/safe_sysctls.go`).
pub(crate) fn is_safe_sysctl(name: &str) -> bool {
    allows(&BASELINE_SYSCTLS, name, u32::MAX)
}

/// Returns the minor version of the rules. A server knows none after its own.
fn rule_version(label: Option<&str>, server: u32) -> u32 {
    let pinned = label.and_then(|text| text.strip_prefix("v1.")?.parse().ok());
    server.min(pinned.unwrap_or(server))
}

/// The level that a namespace enforces, in the rules of a minor version.
struct Policy<'a> {
    level: &'a str,
    minor: u32,
}

impl<'a> Policy<'a> {
    fn of_namespace(snapshot: &'a Snapshot, namespace: &str) -> Option<Self> {
        // An unread namespace is reported where its deletion is checked, so it is ignored here.
        let labels = &snapshot.namespaces.find("", namespace)?.metadata.labels;
        let level = labels.get_str(ENFORCE_LABEL).filter(|level| *level != "privileged")?;
        let server = KubernetesVersion::from_snapshot(snapshot).minor();
        Some(Self { level, minor: rule_version(labels.get_str(VERSION_LABEL), server) })
    }

    fn first_violation(&self, spec: &PodSpec, facts: SecurityFacts) -> Option<&'static str> {
        let baseline = baseline_violation(spec, facts, self.minor);
        // Upstream treats an invalid level as `restricted`.
        if self.level == "baseline" {
            baseline
        } else {
            baseline.or_else(|| restricted_violation(spec, facts, self.minor))
        }
    }
}

pub(crate) fn is_enforced(snapshot: &Snapshot, namespace: &str) -> bool {
    Policy::of_namespace(snapshot, namespace).is_some()
}

/// Returns the level that a namespace enforces, and the first part of a new pod that violates it.
pub(crate) fn violation(
    snapshot: &Snapshot,
    new: &NewPod<'_, '_>,
) -> Option<(String, &'static str)> {
    let facts = new.template.map(|template| template.metadata.security).unwrap_or_default();
    let policy = Policy::of_namespace(snapshot, new.pod.namespace)?;
    Some((policy.level.to_string(), policy.first_violation(new.pod.spec, facts)?))
}

/// Returns an obstacle if the spec violates the namespace's enforced level.
pub(crate) fn obstacle(snapshot: &Snapshot, new: &NewPod<'_, '_>) -> Option<AdmissionObstacle> {
    let (namespace, spec) = (new.pod.namespace, new.pod.spec);
    let [facts, of_peers] = [new.template, new.previous]
        .map(|template| template.map(|known| known.metadata.security).unwrap_or_default());
    let policy = Policy::of_namespace(snapshot, namespace)?;
    let (level, what) = (policy.level, policy.first_violation(spec, facts)?);

    let neighbors =
        snapshot.pods.loaded_in_namespace(namespace).map(|pod| (pod, SecurityFacts::default()));
    let mut pods = neighbors.chain(new.peers.iter().map(|pod| (*pod, of_peers)));
    if !pods.any(|(pod, facts)| {
        pod.node().is_some() && policy.first_violation(&pod.spec, facts).is_some()
    }) {
        return Some(AdmissionObstacle::Refused(format!(
            "Pod Security enforces {level}, and the pod has {what}"
        )));
    }
    Some(AdmissionObstacle::Undecided {
        what: format!("whether Pod Security admits new pods of namespace {namespace}"),
        why: format!(
            "the namespace enforces {level}, against which its template has {what}, unless \
                it is exempt"
        ),
        dry_run_tells: true,
    })
}

/// Returns the security contexts of the pod and its containers.
fn security_contexts(spec: &PodSpec) -> impl Iterator<Item = &SecurityContext> {
    std::iter::once(&*spec.security_context)
        .chain(spec.all_containers().map(|container| &*container.security_context))
}

fn is_confined(profile: &SecurityProfile) -> bool {
    matches!(profile.kind.as_str(), "RuntimeDefault" | "Localhost")
}

/// Returns the first `baseline` violation in the spec.
fn baseline_violation(spec: &PodSpec, facts: SecurityFacts, minor: u32) -> Option<&'static str> {
    let any = |forbidden: &dyn Fn(&SecurityContext) -> bool| security_contexts(spec).any(forbidden);
    let rules: [(&'static str, bool); 14] = [
        ("an unconfined AppArmor annotation", facts.unconfined_annotation),
        ("a lifecycle hook that calls a host", minor >= 34 && facts.hook_host),
        ("host namespaces", spec.host_network || spec.host_pid || spec.host_ipc),
        ("a hostPath volume", spec.volumes.iter().any(|volume| volume.host_path.is_some())),
        (
            "a host port",
            spec.all_containers()
                .any(|container| container.ports.iter().any(|port| port.host_port != 0)),
        ),
        ("a probe of a host", minor >= 34 && spec.all_containers().any(has_probe_with_host)),
        ("privileged", any(&|context| context.privileged)),
        (
            "capabilities",
            any(&|context| {
                context
                    .capabilities
                    .add
                    .iter()
                    .any(|name| !BASELINE_CAPABILITIES.contains(&name.as_str()))
            }),
        ),
        ("procMount", !is_relaxed(facts, minor) && unmasks_proc(spec)),
        (
            "seccompProfile",
            any(&|context| {
                context.seccomp_profile.as_ref().is_some_and(|profile| !is_confined(profile))
            }),
        ),
        (
            "appArmorProfile",
            any(&|context| {
                context.app_armor_profile.as_ref().is_some_and(|profile| !is_confined(profile))
            }),
        ),
        (
            "seLinuxOptions",
            any(&|context| {
                let options = &context.se_linux_options;
                !options.user.is_empty()
                    || !options.role.is_empty()
                    || !allows(&BASELINE_SELINUX_TYPES, &options.kind, minor)
            }),
        ),
        (
            "sysctls",
            any(&|context| {
                context.sysctls.iter().any(|sysctl| !allows(&BASELINE_SYSCTLS, &sysctl.name, minor))
            }),
        ),
        ("hostProcess", any(&|context| context.windows_options.host_process)),
    ];
    rules.iter().find(|(_, forbidden)| *forbidden).map(|(violation, _)| *violation)
}

/// Returns whether a user namespace lifts the rules on root (`helpers.go`, relaxPolicyForUserNamespacePod).
const fn is_relaxed(facts: SecurityFacts, minor: u32) -> bool {
    facts.user_namespace && minor >= 35
}

fn unmasks_proc(spec: &PodSpec) -> bool {
    security_contexts(spec).any(|context| !matches!(context.proc_mount.as_str(), "" | "Default"))
}

fn has_probe_with_host(container: &Container) -> bool {
    let probes = [&container.liveness_probe, &container.readiness_probe, &container.startup_probe];
    probes.into_iter().flatten().any(|probe| {
        let targets = [&probe.http_get, &probe.tcp_socket];
        targets.into_iter().flatten().any(|target| !target.host.is_empty())
    })
}

/// Returns the first `restricted` violation in a spec that meets `baseline`.
fn restricted_violation(spec: &PodSpec, facts: SecurityFacts, minor: u32) -> Option<&'static str> {
    let pod = &spec.security_context;
    let has_linux_rules = minor < 25 || spec.os.as_ref().is_none_or(|os| os.name != "windows");
    let all = |holds: &dyn Fn(&SecurityContext) -> bool| {
        spec.all_containers().all(|container| holds(&container.security_context))
    };
    let may_be_root = pod.run_as_non_root == Some(false)
        || !all(&|context| context.run_as_non_root.or(pod.run_as_non_root) == Some(true));
    let rules: [(&'static str, bool); 7] = [
        ("procMount", unmasks_proc(spec)),
        (
            "a volume of a forbidden type",
            facts.other_volume
                || spec.volumes.iter().any(|volume| !is_restricted_volume_type(volume)),
        ),
        (
            "allowPrivilegeEscalation",
            has_linux_rules
                && minor >= 8
                && !all(&|context| context.allow_privilege_escalation == Some(false)),
        ),
        ("runAsNonRoot", !is_relaxed(facts, minor) && may_be_root),
        (
            "runAsUser",
            minor >= 23
                && !is_relaxed(facts, minor)
                && security_contexts(spec).any(|context| context.run_as_user == Some(0)),
        ),
        (
            "seccompProfile",
            has_linux_rules
                && minor >= 19
                && !all(&|context| {
                    context
                        .seccomp_profile
                        .as_ref()
                        .or(pod.seccomp_profile.as_ref())
                        .is_some_and(is_confined)
                }),
        ),
        (
            "capabilities",
            has_linux_rules
                && minor >= 22
                && !all(&|context| {
                    let capabilities = &context.capabilities;
                    capabilities.drop.iter().any(|name| name == "ALL")
                        && capabilities.add.iter().all(|name| name == "NET_BIND_SERVICE")
                }),
        ),
    ];
    rules.iter().find(|(_, forbidden)| *forbidden).map(|(violation, _)| *violation)
}

/// Returns whether `restricted` allows the volume's type. Only the types that the snapshot records
/// are checked.
fn is_restricted_volume_type(volume: &Volume) -> bool {
    volume.host_path.is_none()
        && volume.nfs.is_none()
        && volume.gce_persistent_disk.is_none()
        && volume.aws_elastic_block_store.is_none()
        && volume.azure_disk.is_none()
        && volume.cinder.is_none()
        && volume.portworx_volume.is_none()
        && volume.rbd.is_none()
        && volume.iscsi.is_none()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    fn first_violation(level: &str, spec: &str) -> String {
        let snapshot = snapshot(&format!(
            "apiVersion: v1\nkind: Namespace\nmetadata: {{name: d, labels: \
                {{pod-security.kubernetes.io/enforce: {level}}}}}"
        ));
        let policy = Policy::of_namespace(&snapshot, "d");
        policy
            .and_then(|policy| {
                policy
                    .first_violation(&serde_yaml::from_str(spec).unwrap(), SecurityFacts::default())
            })
            .unwrap_or("fine")
            .to_owned()
    }

    #[test]
    fn the_version_selects_the_rules() {
        let pinned = |minor: u32, spec| {
            first_violation(&format!("baseline, {VERSION_LABEL}: v1.{minor}"), spec)
        };
        let sysctl = "securityContext: {sysctls: [{name: net.ipv4.tcp_keepalive_time}]}";
        assert_eq!([pinned(28, sysctl), pinned(29, sysctl)], ["sysctls", "fine"]);
        let probe = "containers: [{startupProbe: {tcpSocket: {host: db}}}]";
        assert_eq!([pinned(33, probe), pinned(34, probe)], ["fine", "a probe of a host"]);
        assert_eq!(
            [Some("v1.99"), Some("latest"), None].map(|label| rule_version(label, 36)),
            [36; 3]
        );
    }

    #[test]
    fn windows_needs_only_a_non_root_user() {
        let windows = |pod| {
            first_violation(
                "restricted",
                &pod_spec(pod, "runAsNonRoot: true", "os: {name: windows}, "),
            )
        };
        assert_eq!([windows(""), windows("runAsNonRoot: false")], ["fine", "runAsNonRoot"]);
    }

    #[test]
    fn detects_baseline_violations() {
        assert_eq!(
            first_violation("baseline", "{containers: [{name: c, ports: [{containerPort: 80}]}]}"),
            "fine"
        );
        for (spec, violation) in [
            ("hostNetwork: true", "host namespaces"),
            ("hostPID: true", "host namespaces"),
            ("hostIPC: true", "host namespaces"),
            ("volumes: [{name: v, hostPath: {path: /}}]", "a hostPath volume"),
            ("containers: [{name: c, ports: [{hostPort: 80}]}]", "a host port"),
            (
                "containers: [{name: c, livenessProbe: {httpGet: {host: localhost, port: 80}}}]",
                "a probe of a host",
            ),
            ("initContainers: [{name: c, securityContext: {privileged: true}}]", "privileged"),
            (
                "containers: [{name: c, securityContext: {capabilities: {add: [CHOWN, \
                    NET_ADMIN]}}}]",
                "capabilities",
            ),
            ("containers: [{name: c, securityContext: {procMount: Unmasked}}]", "procMount"),
            ("securityContext: {seccompProfile: {type: Unconfined}}", "seccompProfile"),
            ("securityContext: {appArmorProfile: {type: Unconfined}}", "appArmorProfile"),
            ("securityContext: {seLinuxOptions: {type: spc_t}}", "seLinuxOptions"),
            ("securityContext: {seLinuxOptions: {role: r}}", "seLinuxOptions"),
            ("securityContext: {sysctls: [{name: kernel.msgmax}]}", "sysctls"),
            ("securityContext: {windowsOptions: {hostProcess: true}}", "hostProcess"),
        ] {
            assert_eq!(first_violation("baseline", &format!("{{{spec}}}")), violation, "{spec}");
            assert_eq!(first_violation("restricted", &format!("{{{spec}}}")), violation, "{spec}");
            assert_eq!(first_violation("privileged", &format!("{{{spec}}}")), "fine", "{spec}");
        }
        let allowed = "securityContext: {seccompProfile: {type: Localhost}, sysctls: [{name: \
            net.ipv4.tcp_syncookies}], seLinuxOptions: {type: container_t}}";
        assert_eq!(first_violation("baseline", &format!("{{{allowed}}}")), "fine");
    }

    fn pod_spec(pod: &str, container: &str, more: &str) -> String {
        format!(
            "{{securityContext: {{{pod}}}, {more}containers: [{{name: c, securityContext: \
                {{{container}}}}}]}}"
        )
    }

    #[test]
    fn detects_restricted_violations() {
        let container =
            "allowPrivilegeEscalation: false, capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}";
        let pod = "runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}";
        assert_eq!(first_violation("restricted", &pod_spec(pod, container, "")), "fine");
        assert_eq!(
            first_violation("restricted", &pod_spec("", &format!("{pod}, {container}"), "")),
            "fine"
        );
        assert_eq!(
            first_violation(
                "restricted",
                &pod_spec(pod, container, "volumes: [{name: v, emptyDir: {}}], ")
            ),
            "fine"
        );
        assert_eq!(first_violation("baseline", &pod_spec("", "", "")), "fine");
        for (violation, pod, container, more) in [
            ("allowPrivilegeEscalation", pod, "capabilities: {drop: [ALL]}", ""),
            ("runAsNonRoot", "seccompProfile: {type: RuntimeDefault}", container, ""),
            ("runAsUser", &format!("{pod}, runAsUser: 0"), container, ""),
            ("seccompProfile", "runAsNonRoot: true", container, ""),
            ("capabilities", pod, "allowPrivilegeEscalation: false", ""),
            (
                "capabilities",
                pod,
                "allowPrivilegeEscalation: false, capabilities: {drop: [ALL], add: [CHOWN]}",
                "",
            ),
            (
                "a volume of a forbidden type",
                pod,
                container,
                "volumes: [{name: v, nfs: {server: x, path: /}}], ",
            ),
        ] {
            assert_eq!(first_violation("restricted", &pod_spec(pod, container, more)), violation);
            assert_eq!(first_violation("unheard-of", &pod_spec(pod, container, more)), violation);
        }
    }
}
