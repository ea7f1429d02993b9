//! Pod Security admission (`k8s.io/pod-security-admission/policy`).
//!
//! A running pod may predate its namespace's label, or be covered by an exemption that only the API
//! server's configuration records. So a violation is a rejection only if all running pods comply.

use super::AdmissionObstacle;
use crate::cluster::objects::{Container, PodSpec, SecurityContext, SecurityProfile, Volume};
use crate::cluster::snapshot::Snapshot;

/// Namespace label that sets the enforced level.
const ENFORCE_LABEL: &str = "pod-security.kubernetes.io/enforce";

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

/// Sysctls that every version of `baseline` allows.
const BASELINE_SYSCTLS: [&str; 5] = [
    "kernel.shm_rmid_forced",
    "net.ipv4.ip_local_port_range",
    "net.ipv4.tcp_syncookies",
    "net.ipv4.ping_group_range",
    "net.ipv4.ip_unprivileged_port_start",
];

/// Returns the enforced level of a namespace, and the first violation of it in a spec.
fn violation<'a>(
    snapshot: &'a Snapshot,
    namespace: &str,
    spec: &PodSpec,
) -> Option<(&'a str, &'static str)> {
    // An unread namespace is reported where its deletion is checked, so it is ignored here.
    let level = snapshot.namespaces.find("", namespace)?.metadata.labels.get_str(ENFORCE_LABEL)?;
    let violation = match level {
        "privileged" => None,
        "baseline" => baseline_violation(spec),
        // Upstream treats an invalid level as `restricted`.
        _ => baseline_violation(spec).or_else(|| restricted_violation(spec)),
    }?;
    Some((level, violation))
}

pub(crate) fn is_enforced(snapshot: &Snapshot, namespace: &str) -> bool {
    let level = snapshot
        .namespaces
        .find("", namespace)
        .and_then(|object| object.metadata.labels.get_str(ENFORCE_LABEL));
    level.is_some_and(|level| level != "privileged")
}

/// Returns an obstacle if the spec violates the namespace's enforced level.
pub(crate) fn obstacle(
    snapshot: &Snapshot,
    namespace: &str,
    spec: &PodSpec,
) -> Option<AdmissionObstacle> {
    let (level, what) = violation(snapshot, namespace, spec)?;
    let mut pods = snapshot.pods.loaded_in_namespace(namespace).filter(|pod| pod.node().is_some());
    if !pods.any(|pod| violation(snapshot, namespace, &pod.spec).is_some()) {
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
fn baseline_violation(spec: &PodSpec) -> Option<&'static str> {
    let any = |forbidden: &dyn Fn(&SecurityContext) -> bool| security_contexts(spec).any(forbidden);
    let rules: [(&'static str, bool); 12] = [
        ("host namespaces", spec.host_network || spec.host_pid || spec.host_ipc),
        ("a hostPath volume", spec.volumes.iter().any(|volume| volume.host_path.is_some())),
        (
            "a host port",
            spec.all_containers()
                .any(|container| container.ports.iter().any(|port| port.host_port != 0)),
        ),
        ("a probe of a host", spec.all_containers().any(has_probe_with_host)),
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
        ("procMount", any(&|context| !matches!(context.proc_mount.as_str(), "" | "Default"))),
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
                let kinds = [
                    "",
                    "container_t",
                    "container_init_t",
                    "container_kvm_t",
                    "container_engine_t",
                ];
                !options.user.is_empty()
                    || !options.role.is_empty()
                    || !kinds.contains(&options.kind.as_str())
            }),
        ),
        (
            "sysctls",
            any(&|context| {
                context
                    .sysctls
                    .iter()
                    .any(|sysctl| !BASELINE_SYSCTLS.contains(&sysctl.name.as_str()))
            }),
        ),
        ("hostProcess", any(&|context| context.windows_options.host_process)),
    ];
    rules.iter().find(|(_, forbidden)| *forbidden).map(|(violation, _)| *violation)
}

fn has_probe_with_host(container: &Container) -> bool {
    let probes = [&container.liveness_probe, &container.readiness_probe, &container.startup_probe];
    probes.into_iter().flatten().any(|probe| {
        let targets = [&probe.http_get, &probe.tcp_socket];
        targets.into_iter().flatten().any(|target| !target.host.is_empty())
    })
}

/// Returns the first `restricted` violation in a spec that meets `baseline`.
fn restricted_violation(spec: &PodSpec) -> Option<&'static str> {
    let pod = &spec.security_context;
    let all = |holds: &dyn Fn(&SecurityContext) -> bool| {
        spec.all_containers().all(|container| holds(&container.security_context))
    };
    let rules: [(&'static str, bool); 6] = [
        (
            "a volume of a forbidden type",
            spec.volumes.iter().any(|volume| !is_restricted_volume_type(volume)),
        ),
        (
            "allowPrivilegeEscalation",
            !all(&|context| context.allow_privilege_escalation == Some(false)),
        ),
        (
            "runAsNonRoot",
            !all(&|context| context.run_as_non_root.or(pod.run_as_non_root) == Some(true)),
        ),
        ("runAsUser", security_contexts(spec).any(|context| context.run_as_user == Some(0))),
        (
            "seccompProfile",
            !all(&|context| {
                context
                    .seccomp_profile
                    .as_ref()
                    .or(pod.seccomp_profile.as_ref())
                    .is_some_and(is_confined)
            }),
        ),
        (
            "capabilities",
            !all(&|context| {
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
        violation(&snapshot, "d", &serde_yaml::from_str(spec).unwrap())
            .map_or("fine", |(_, what)| what)
            .to_owned()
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
