# With this setting, Longhorn deletes a pod of a dead node when its grace period is over.
nodes: [n1, n2, n3]
run:
  longhorn-system/longhorn-manager: {on: [n1, n2, n3], kind: DaemonSet}
  app/mariadb:
    on: [n1]
    kind: StatefulSet
    container: {volumeMounts: [{name: data, mountPath: /data}]}
    pod: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-mariadb-0}}]}}
    object:
      spec:
        volumeClaimTemplates:
          - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: longhorn, resources: {requests: {storage: 8Gi}}}}
    service: {ports: [{port: 8000, targetPort: 8000}]}
cases:
  the pod is replaced without a person:
    ask: [node-failure, n1]
    verdict: at-risk
    exit: 1
    findings: [{failure-outage: at-risk}]
    document: {/workloads/0/why: Longhorn deletes its pod (node-down-pod-deletion-policy)}
  without the setting, the pod stays Terminating:
    ask: [node-failure, n1]
    without: [Setting]
    verdict: unsafe
    exit: 1
    findings: [{failure-stays-down: unsafe}]
---
apiVersion: longhorn.io/v1beta2
kind: Setting
metadata: {name: node-down-pod-deletion-policy, namespace: longhorn-system}
value: delete-both-statefulset-and-deployment-pod
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: longhorn}, provisioner: driver.longhorn.io, volumeBindingMode: WaitForFirstConsumer}
---
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: driver.longhorn.io}, spec: {attachRequired: true}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n1}, spec: {drivers: [{name: driver.longhorn.io, nodeID: n1}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n2}, spec: {drivers: [{name: driver.longhorn.io, nodeID: n2}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n3}, spec: {drivers: [{name: driver.longhorn.io, nodeID: n3}]}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-data-mariadb-0}
spec:
  capacity: {storage: 8Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: longhorn
  claimRef: {namespace: app, name: data-mariadb-0}
  csi: {driver: driver.longhorn.io, volumeHandle: pv-data-mariadb-0, volumeAttributes: {numberOfReplicas: '3'}}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-mariadb-0, namespace: app, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
spec: {accessModes: [ReadWriteOnce], storageClassName: longhorn, volumeName: pv-data-mariadb-0, resources: {requests: {storage: 8Gi}}}
status: {phase: Bound}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: csi-data-mariadb-0}
spec: {attacher: driver.longhorn.io, nodeName: n1, source: {persistentVolumeName: pv-data-mariadb-0}}
status: {attached: true}
