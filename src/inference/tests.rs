use crate::cluster::kinds::Kind;
use crate::kubernetes::testing::snapshot_without;

use super::*;

/// A pod-only dump with two Deployment pods, a StatefulSet pod with a volume, and Kueue's only
/// replica.
const PODS: &str = "
{apiVersion: v1, kind: Node, metadata: {name: a}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web-abc-1, namespace: app, labels: {app: web, pod-template-hash: abc, topology.kubernetes.io/zone: z1}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-abc, controller: true}]}, spec: {nodeName: a, serviceAccountName: web, priority: 7, priorityClassName: high}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web-abc-2, namespace: app, labels: {app: web, pod-template-hash: abc}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-abc, controller: true}]}, spec: {nodeName: a, serviceAccountName: web, priority: 7, priorityClassName: high}, status: {phase: Running}}
---
{apiVersion: v1, kind: Pod, metadata: {name: db-1, namespace: app, labels: {app: db, statefulset.kubernetes.io/pod-name: db-1}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true}]}, spec: {nodeName: a, volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-1}}, {name: shared, persistentVolumeClaim: {claimName: shared}}]}, status: {phase: Running}}
---
{apiVersion: v1, kind: Pod, metadata: {name: kueue-controller-manager-x-1, namespace: sys, labels: {app.kubernetes.io/name: kueue, control-plane: controller-manager, pod-template-hash: x}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: kueue-controller-manager-x, controller: true}]}, spec: {nodeName: a}, status: {phase: Running}}
";

const READ_KINDS: [Kind; 3] = [Kind::Node, Kind::Pod, Kind::PodDisruptionBudget];

fn pod_only_snapshot() -> Snapshot {
    let unread: Vec<Kind> =
        Kind::ALL.iter().copied().filter(|kind| !READ_KINDS.contains(kind)).collect();
    let mut snapshot = snapshot_without(&unread, PODS);
    for kind in unread {
        let missing = NotRead { kind, scope: Scope::Cluster, reason: NotReadReason::NotInFiles };
        snapshot.objects.record_coverage(kind, Scope::Cluster, Err(missing));
    }
    snapshot
}

#[test]
fn infers_controllers_from_pods() {
    let mut snapshot = pod_only_snapshot();
    infer_unread_kinds(&mut snapshot);
    let web = snapshot.deployments.find("app", "web").unwrap();
    assert_eq!((web.spec.replicas, web.status.ready_replicas), (Some(2), 1));
    for own in ["pod-template-hash", "topology.kubernetes.io/zone"] {
        assert!(!web.spec.template.metadata.labels.contains_key(own), "{own}");
        assert!(!web.spec.selector.match_labels.contains_key(own), "{own}");
    }
    let db = snapshot.stateful_sets.find("app", "db").unwrap();
    assert_eq!((db.spec.replicas, db.spec.ordinals.start), (Some(1), 1));
    let claims = db.spec.volume_claim_templates.iter().map(|claim| claim.metadata.name.as_str());
    assert_eq!(claims.collect::<Vec<_>>(), ["data"]);
    assert_eq!(db.spec.template.spec.volumes.len(), 1);
    assert!(!db.spec.template.metadata.labels.contains_key("statefulset.kubernetes.io/pod-name"));
}

#[test]
fn infers_admission_objects_from_pods() {
    let mut snapshot = pod_only_snapshot();
    infer_unread_kinds(&mut snapshot);
    assert_eq!(snapshot.priority_classes.find("", "high").unwrap().value, 7);
    assert!(snapshot.service_accounts.get("app", "web").unwrap().is_some());
    assert!(snapshot.quotas.all().unwrap().is_empty());
}

#[test]
fn infers_webhooks_from_chart_components() {
    let mut snapshot = pod_only_snapshot();
    infer_unread_kinds(&mut snapshot);
    let webhooks = snapshot.validating_webhooks.all().unwrap();
    assert_eq!(webhooks[0].webhooks.len(), 4);
    assert!(snapshot.services.find("sys", "kueue-webhook-service").is_some());
}

#[test]
fn leaves_read_and_uninferable_kinds_unchanged() {
    let mut snapshot = pod_only_snapshot();
    snapshot.objects.record_coverage(Kind::Deployment, Scope::Cluster, Ok(()));
    infer_unread_kinds(&mut snapshot);
    assert!(snapshot.deployments.loaded().is_empty());
    assert!(snapshot.claims.all().is_err() && snapshot.namespaces.all().is_err());
    let is_assumed = |kind: Kind| {
        snapshot.assumptions.iter().any(|assumed| assumed.why.contains(&kind.resource()))
    };
    assert!(
        is_assumed(Kind::ReplicaSet)
            && !is_assumed(Kind::Deployment)
            && !is_assumed(Kind::Namespace)
    );
    let mut complete = crate::kubernetes::testing::snapshot(PODS);
    infer_unread_kinds(&mut complete);
    assert!(complete.assumptions.is_empty() && complete.replica_sets.loaded().is_empty());
}

#[test]
fn a_replica_set_gets_the_template_of_a_settled_deployment() {
    let image_with = |updated: u8| {
        let mut snapshot = snapshot_without(&[], &format!("
apiVersion: apps/v1
kind: Deployment
metadata: {{name: web, namespace: app}}
spec: {{template: {{spec: {{containers: [{{name: main, image: 'web:2'}}]}}}}}}
status: {{replicas: 2, updatedReplicas: {updated}}}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {{name: web-abc, namespace: app, ownerReferences: [{{apiVersion: apps/v1, kind: Deployment, name: web, controller: true}}]}}
spec: {{replicas: 2, template: {{spec: {{containers: [{{name: main, image: 'web:1'}}]}}}}}}"));
        owners::copy_deployment_templates(&mut snapshot);
        snapshot.replica_sets.loaded()[0].spec.template.spec.containers[0].image.to_string()
    };
    assert_eq!((image_with(2), image_with(1)), ("web:2".to_owned(), "web:1".to_owned()));
}
