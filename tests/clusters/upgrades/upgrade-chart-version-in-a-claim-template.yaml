# The labels of a claim template hold the chart's version. They are as immutable as its size, so each new chart version is rejected.
# https://github.com/helm/charts/issues/6885
nodes: [n1, n2, n3]
allNodes: {labels: {topology.kubernetes.io/zone: zone-a}, allocatable: {cpu: '8', memory: 32Gi}}
run:
  queue/mq:
    on: [n1, n2, n3]
    kind: StatefulSet
    selector: {app.kubernetes.io/name: mq}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: mq
      image: 'registry.example/mq:1.0'
      ports: [{name: main, containerPort: 5672}]
      readinessProbe: {tcpSocket: {port: 5672}}
      volumeMounts: [{name: data, mountPath: /data}]
    startup: 20
    object:
      metadata:
        labels: {app.kubernetes.io/name: mq, app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: mq, meta.helm.sh/release-namespace: queue}
      spec:
        serviceName: mq
        volumeClaimTemplates:
          - apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data, labels: {helm.sh/chart: mq-2.1.0}}
            spec: {accessModes: [ReadWriteOnce], storageClassName: block, resources: {requests: {storage: 8Gi}}}
    each:
      - {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-mq-0}}]}}
      - {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-mq-1}}]}}
      - {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-mq-2}}]}}
    service: {ports: [{name: main, port: 5672, targetPort: 5672}]}
cases:
  chart version in a claim template:
    ask: [rollout-preflight, -n, queue, --with, tests/clusters/with/chart-version-in-a-claim-template.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: block}
provisioner: ebs.csi.aws.com
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
reclaimPolicy: Delete
---
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: ebs.csi.aws.com}, spec: {attachRequired: true}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n1}, spec: {drivers: [{name: ebs.csi.aws.com, nodeID: n1}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n2}, spec: {drivers: [{name: ebs.csi.aws.com, nodeID: n2}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n3}, spec: {drivers: [{name: ebs.csi.aws.com, nodeID: n3}]}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: queue-data-mq-0, annotations: {pv.kubernetes.io/provisioned-by: ebs.csi.aws.com}}
spec:
  capacity: {storage: 8Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: block
  claimRef: {kind: PersistentVolumeClaim, namespace: queue, name: data-mq-0}
  csi: {driver: ebs.csi.aws.com, volumeHandle: queue-data-mq-0}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [zone-a]}]}]}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-mq-0, namespace: queue, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
spec: {accessModes: [ReadWriteOnce], storageClassName: block, volumeName: queue-data-mq-0, resources: {requests: {storage: 8Gi}}}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 8Gi}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: csi-bjvjdm8cbvgf6v2z}
spec: {attacher: ebs.csi.aws.com, nodeName: n1, source: {persistentVolumeName: queue-data-mq-0}}
status: {attached: true}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: queue-data-mq-1, annotations: {pv.kubernetes.io/provisioned-by: ebs.csi.aws.com}}
spec:
  capacity: {storage: 8Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: block
  claimRef: {kind: PersistentVolumeClaim, namespace: queue, name: data-mq-1}
  csi: {driver: ebs.csi.aws.com, volumeHandle: queue-data-mq-1}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [zone-a]}]}]}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-mq-1, namespace: queue, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
spec: {accessModes: [ReadWriteOnce], storageClassName: block, volumeName: queue-data-mq-1, resources: {requests: {storage: 8Gi}}}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 8Gi}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: csi-rpf4vqmm8hvhn2kp}
spec: {attacher: ebs.csi.aws.com, nodeName: n2, source: {persistentVolumeName: queue-data-mq-1}}
status: {attached: true}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: queue-data-mq-2, annotations: {pv.kubernetes.io/provisioned-by: ebs.csi.aws.com}}
spec:
  capacity: {storage: 8Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: block
  claimRef: {kind: PersistentVolumeClaim, namespace: queue, name: data-mq-2}
  csi: {driver: ebs.csi.aws.com, volumeHandle: queue-data-mq-2}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [zone-a]}]}]}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-mq-2, namespace: queue, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
spec: {accessModes: [ReadWriteOnce], storageClassName: block, volumeName: queue-data-mq-2, resources: {requests: {storage: 8Gi}}}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 8Gi}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: csi-vlhz7988c2s4lhc4}
spec: {attacher: ebs.csi.aws.com, nodeName: n3, source: {persistentVolumeName: queue-data-mq-2}}
status: {attached: true}
