# Jenkins's data directory is on a claim. The emptyDir inside it is filled again at each start.
nodes: [n1, n2]
run:
  ci/jenkins:
    on: [n1]
    kind: StatefulSet
    container:
      image: jenkins:1
      volumeMounts: [{name: data, mountPath: /var/jenkins_home}, {name: generated, mountPath: /var/jenkins_home/casc_configs}]
    spec: {volumes: [{name: generated, emptyDir: {}}]}
    pod: {spec: {volumes: [{name: generated, emptyDir: {}}, {name: data, persistentVolumeClaim: {claimName: data-jenkins-0}}]}}
    object:
      metadata: {annotations: {meta.helm.sh/release-name: ci, meta.helm.sh/release-namespace: ci}, labels: {app.kubernetes.io/managed-by: Helm}}
      spec:
        volumeClaimTemplates:
          - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: disk, resources: {requests: {storage: 10Gi}}}}
        serviceName: jenkins
cases:
  no data is lost:
    ask: [rollout-preflight, --with, tests/clusters/with/scratch-directory-inside-a-claim.yaml]
    verdict: at-risk
    exit: 1
    findings: [{single-replica: at-risk}]
    hides: [is deleted, loses]
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, provisioner: ebs.csi.aws.com, volumeBindingMode: WaitForFirstConsumer}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-jenkins-0, namespace: ci}
spec: {accessModes: [ReadWriteOnce], storageClassName: disk, resources: {requests: {storage: 10Gi}}, volumeName: pv-data-jenkins-0}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-data-jenkins-0}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 10Gi}
  storageClassName: disk
  persistentVolumeReclaimPolicy: Delete
  csi: {driver: ebs.csi.aws.com, volumeHandle: data-jenkins-0}
  claimRef: {namespace: ci, name: data-jenkins-0}
status: {phase: Bound}
