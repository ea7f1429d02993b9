# The operator does the failover, and its only pod is on the node of the primary. The database takes no writes until the operator has been replaced, about 6 minutes later. Run two operator pods.
# https://github.com/cloudnative-pg/cloudnative-pg/issues/2513
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
namespaces: [shop]
run:
  cnpg-system/cnpg-controller-manager:
    on: [n1]
    selector: {app.kubernetes.io/name: cloudnative-pg}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: manager
      image: 'registry.example/cloudnative-pg/cloudnative-pg:1.28.0'
      ports: [{name: main, containerPort: 9443}]
      readinessProbe: {tcpSocket: {port: 9443}}
      args: [controller, --leader-elect]
    startup: 10
claims:
  shop/pg-1:
    capacity: {storage: 8Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: local-path
    local: {path: /var/lib/storage/shop-pg-1}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n1]}]}]}}
  shop/pg-2:
    capacity: {storage: 8Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: local-path
    local: {path: /var/lib/storage/shop-pg-2}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n2]}]}]}}
  shop/pg-3:
    capacity: {storage: 8Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: local-path
    local: {path: /var/lib/storage/shop-pg-3}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n3]}]}]}}
cases:
  primary dies with its operator:
    ask: [node-failure, n1]
    verdict: at-risk
    exit: 1
    findings: [{dependency-outage: at-risk}, {failure-outage: at-risk}, {service-unserved: at-risk}, {webhook-unserved: at-risk}]
    shows: [primary, failover]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local-path}
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: false
reclaimPolicy: Delete
---
apiVersion: v1
kind: Pod
metadata:
  name: pg-1
  namespace: shop
  labels: {cnpg.io/cluster: pg, cnpg.io/instanceName: pg-1, cnpg.io/instanceRole: primary, role: primary, cnpg.io/podRole: instance}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg, controller: true}]
spec:
  containers:
    - name: postgres
      image: 'registry.example/postgres:1.0'
      resources: {requests: {cpu: 100m, memory: 128Mi}}
      ports: [{name: main, containerPort: 5432}]
      readinessProbe: {tcpSocket: {port: 5432}}
      volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: pg-1}}]
  terminationGracePeriodSeconds: 1800
  nodeName: n1
status:
  phase: Running
  conditions:
    - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T08:00:00Z'}
    - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T08:00:20Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: pg-2
  namespace: shop
  labels: {cnpg.io/cluster: pg, cnpg.io/instanceName: pg-2, cnpg.io/instanceRole: replica, role: replica, cnpg.io/podRole: instance}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg, controller: true}]
spec:
  containers:
    - name: postgres
      image: 'registry.example/postgres:1.0'
      resources: {requests: {cpu: 100m, memory: 128Mi}}
      ports: [{name: main, containerPort: 5432}]
      readinessProbe: {tcpSocket: {port: 5432}}
      volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: pg-2}}]
  terminationGracePeriodSeconds: 1800
  nodeName: n2
status:
  phase: Running
  conditions:
    - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T08:00:00Z'}
    - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T08:00:20Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: pg-3
  namespace: shop
  labels: {cnpg.io/cluster: pg, cnpg.io/instanceName: pg-3, cnpg.io/instanceRole: replica, role: replica, cnpg.io/podRole: instance}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg, controller: true}]
spec:
  containers:
    - name: postgres
      image: 'registry.example/postgres:1.0'
      resources: {requests: {cpu: 100m, memory: 128Mi}}
      ports: [{name: main, containerPort: 5432}]
      readinessProbe: {tcpSocket: {port: 5432}}
      volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: pg-3}}]
  terminationGracePeriodSeconds: 1800
  nodeName: n3
status:
  phase: Running
  conditions:
    - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T08:00:00Z'}
    - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T08:00:20Z'}
---
apiVersion: v1
kind: Service
metadata:
  name: pg-rw
  namespace: shop
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg, controller: true}]
spec: {selector: {cnpg.io/cluster: pg, cnpg.io/instanceRole: primary}, ports: [{name: main, port: 5432, targetPort: 5432}]}
---
apiVersion: v1
kind: Service
metadata:
  name: pg-ro
  namespace: shop
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg, controller: true}]
spec: {selector: {cnpg.io/cluster: pg, cnpg.io/instanceRole: replica}, ports: [{name: main, port: 5432, targetPort: 5432}]}
---
apiVersion: v1
kind: Service
metadata:
  name: pg-r
  namespace: shop
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg, controller: true}]
spec: {selector: {cnpg.io/cluster: pg, cnpg.io/podRole: instance}, ports: [{name: main, port: 5432, targetPort: 5432}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pg-primary
  namespace: shop
  generation: 1
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg, controller: true}]
spec: {selector: {matchLabels: {cnpg.io/cluster: pg, cnpg.io/instanceRole: primary}}, minAvailable: 1}
status: {observedGeneration: 1, expectedPods: 1, currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pg
  namespace: shop
  generation: 1
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg, controller: true}]
spec: {selector: {matchLabels: {cnpg.io/cluster: pg, cnpg.io/instanceRole: replica}}, minAvailable: 1}
status: {observedGeneration: 1, expectedPods: 2, currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: db9c8771.cnpg.io, namespace: cnpg-system}
spec:
  holderIdentity: cnpg-controller-manager-1-0_3baab60b-e67d-463a-b621-f4ee83ae19c3
  leaseDurationSeconds: 15
  acquireTime: '2026-12-01T08:00:08.000000Z'
  renewTime: '2026-12-20T10:00:00.000000Z'
  leaseTransitions: 1
---
apiVersion: v1
kind: Service
metadata: {name: cnpg-webhook-service, namespace: cnpg-system}
spec: {selector: {app.kubernetes.io/name: cloudnative-pg}, ports: [{name: main, port: 9443, targetPort: 9443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: vcluster.cnpg.io}
webhooks:
  - name: vcluster.cnpg.io
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    clientConfig: {service: {namespace: cnpg-system, name: cnpg-webhook-service, port: 9443}}
    rules: [{apiGroups: [postgresql.cnpg.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [clusters], scope: '*'}]
