//! Provisions the new claims of a change whose class binds immediately
//! (`pkg/controller/volume/persistentvolume/pv_controller.go`, syncUnboundClaim).

use serde_json::json;

use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::simulation::apply::edit::{ObjectEdit, str_or_empty};

/// The provisioner of a class whose volumes are created by hand.
pub(super) const NO_PROVISIONER: &str = "kubernetes.io/no-provisioner";

/// Binds each such claim to a new volume that any node can use. Returns the names of the claims.
pub(super) fn provision(snapshot: &Snapshot, edits: &mut Vec<ObjectEdit>) -> Vec<String> {
    let classes = Vec::from_iter(edits.iter().filter(|it| it.kind == Kind::StorageClass).cloned());
    let (mut volumes, mut names) = (Vec::new(), Vec::new());
    for edit in edits.iter_mut().filter(|it| it.kind == Kind::PersistentVolumeClaim) {
        let is_new = edit.current_object(snapshot).is_none();
        let Some(claim) = edit.object.as_mut().filter(|_| is_new) else { continue };
        let spec = claim["spec"].clone();
        let class_name = str_or_empty(&spec["storageClassName"]);
        let class = match classes.iter().find(|it| it.name == class_name) {
            Some(edit) => edit.object.clone(),
            None => snapshot.objects.to_json(Kind::StorageClass, "", class_name),
        };
        let provisions = class.is_some_and(|it| {
            it["volumeBindingMode"] != "WaitForFirstConsumer" && it["provisioner"] != NO_PROVISIONER
        });
        if !provisions || !str_or_empty(&spec["volumeName"]).is_empty() {
            continue;
        }
        let name = format!("new-{}-{}", edit.namespace, edit.name);
        json_patch::merge(
            claim,
            &json!({"spec": {"volumeName": name}, "status": {"phase": "Bound"}}),
        );
        let volume = json!({"metadata": {"name": name}, "status": {"phase": "Bound"}, "spec": {
            "accessModes": spec["accessModes"], "storageClassName": class_name,
            "claimRef": {"namespace": edit.namespace, "name": edit.name}}});
        let kind = Kind::PersistentVolume;
        volumes.push(ObjectEdit { kind, namespace: String::new(), name, object: Some(volume) });
        names.push(edit.name.clone());
    }
    edits.append(&mut volumes);
    names
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    #[test]
    fn only_a_class_that_binds_immediately_provisions_a_new_claim() {
        let provisioned = |class: &str| {
            let cluster = snapshot(&format!(
                "{{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {{name: c}}, {class}}}"
            ));
            let mut edits = vec![ObjectEdit {
                kind: Kind::PersistentVolumeClaim,
                namespace: "app".to_owned(),
                name: "data".to_owned(),
                object: Some(json!({"spec": {"storageClassName": "c"}})),
            }];
            (provision(&cluster, &mut edits).len(), edits.len())
        };
        assert_eq!(provisioned("provisioner: disk"), (1, 2));
        assert_eq!(
            provisioned("provisioner: disk, volumeBindingMode: WaitForFirstConsumer"),
            (0, 1)
        );
        assert_eq!(provisioned("provisioner: kubernetes.io/no-provisioner"), (0, 1));
    }
}
