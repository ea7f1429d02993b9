//! Checks that each fix respects the owner of its field.

use crate::kubernetes::testing::snapshot;

use super::owner::Owner;
use super::*;

fn web(namespace: &str, metadata: &str, replicas: u32, container: &str) -> String {
    format!(
        "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: web, namespace: {namespace}, {metadata}}}, \
         spec: {{replicas: {replicas}, selector: {{matchLabels: {{app: web}}}}, template: {{metadata: \
         {{labels: {{app: web}}}}, spec: {{containers: [{{name: c, image: i, {container}}}]}}}}}}}}"
    )
}

fn key(namespace: &str) -> WorkloadKey {
    WorkloadKey::new("Deployment", namespace, "web")
}

#[test]
fn marks_name_the_owner() {
    let owner = |namespace, metadata| {
        let cluster = snapshot(&web(namespace, metadata, 2, ""));
        Owner::of_workload(FixContext::new(&cluster, None), &key(namespace))
    };
    assert_eq!(owner("app", ""), Owner::Nobody);
    assert_eq!(
        owner("app", "annotations: {meta.helm.sh/release-name: shop}"),
        Owner::Helm("shop".into())
    );
    assert_eq!(
        owner(
            "app",
            "annotations: {argocd.argoproj.io/tracking-id: 'shop:apps/Deployment:app/web'}"
        ),
        Owner::GitOps { program: "Argo CD", application: "shop".into() }
    );
    assert_eq!(
        owner(
            "app",
            "ownerReferences: [{apiVersion: example.com/v1, kind: Shop, name: main, controller: true}]"
        ),
        Owner::Operator("Shop/main".into())
    );
    assert!(matches!(owner("openshift-dns", ""), Owner::Platform(_)));
    assert!(matches!(
        owner("app", "labels: {addonmanager.kubernetes.io/mode: Reconcile}"),
        Owner::Platform(_)
    ));
    assert_eq!(
        owner("app", "labels: {addonmanager.kubernetes.io/mode: EnsureExists}"),
        Owner::Nobody
    );
}

#[test]
fn no_fix_changes_what_the_platform_resets() {
    let cluster = snapshot(&web("openshift-dns", "", 2, ""));
    let (context, key) = (FixContext::new(&cluster, None), key("openshift-dns"));
    let workload = crate::simulation::rollout::Workload::find(&cluster, &key).unwrap();
    for result in [
        scale::scale(context, &key, 3),
        spread::over_nodes(context, &key),
        strategy::change(context, &workload, strategy::Patch::Recreate),
    ] {
        assert!(matches!(result, Err(Blocker::Platform { .. })), "{result:?}");
    }
}

#[test]
fn a_scale_up_never_lowers_the_replicas() {
    let cluster = snapshot(&web("app", "", 10, ""));
    let result = scale::scale(FixContext::new(&cluster, None), &key("app"), 3);
    assert!(matches!(result, Err(Blocker::AlreadyLarger)), "{result:?}");
}

#[test]
fn a_replica_without_evidence_has_a_condition_and_no_command() {
    let scaled = |replicas, container| {
        let cluster = snapshot(&web("app", "", replicas, container));
        let fix = scale::scale_if_supported(FixContext::new(&cluster, None), &key("app"), 3);
        fix.ok().map(|it| (it.applicability, it.actions.len(), it.simulated_actions().len()))
    };
    assert_eq!(scaled(2, ""), Some((Applicability::Safe, 1, 1)));
    assert_eq!(scaled(1, ""), Some((Applicability::IfSupported, 0, 1)));
    assert_eq!(scaled(1, "args: [--leader-elect=false]"), None);
}

#[test]
fn a_blocking_pdb_gets_a_replica_only_for_an_integer_minimum() {
    let labels = |threshold: &str| {
        let cluster = snapshot(&format!(
            "{}\n---\n{{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {{name: web, namespace: app}}, \
             spec: {{{threshold}, selector: {{matchLabels: {{app: web}}}}}}}}",
            web("app", "", 2, "")
        ));
        let (context, budget) =
            (FixContext::new(&cluster, None), &cluster.budgets.loaded().to_vec()[0]);
        assert_eq!(budget::create(context, &key("app")), Err(Blocker::NotApplicable));
        Vec::from_iter(
            lasting::for_blocking_budget(context, budget, &key("app"))
                .iter()
                .map(|it| it.kind.label()),
        )
    };
    assert_eq!(labels("minAvailable: 2"), ["another replica", "another replica", "a looser PDB"]);
    assert_eq!(labels("minAvailable: 100%"), ["a looser PDB"]);
}
