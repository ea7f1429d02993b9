# CloudNativePG switches over only to an instance on a schedulable node.
nodes: [n1, n2, n3, n4]
nodeFields:
  n2:
    object: {spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule, timeAdded: '2026-12-02T08:00:00Z'}]}}
run:
  cnpg-system/cnpg:
    on: [n3]
    selector: {app.kubernetes.io/name: cloudnative-pg}
    container: {image: 'registry.example/cloudnative-pg:1.27.0', args: [--leader-elect]}
  db/pg:
    on: [n1, n2]
    kind: Pod
    owner: postgresql.cnpg.io/v1/Cluster
    selector: {cnpg.io/cluster: pg, cnpg.io/podRole: instance}
    spec: {terminationGracePeriodSeconds: 1800, initContainers: [{name: bootstrap-controller, image: 'registry.example/cloudnative-pg:1.27.0'}]}
    each: [{metadata: {labels: {cnpg.io/instanceRole: primary}}}, {metadata: {labels: {cnpg.io/instanceRole: replica}}}]
cases:
  the cure uncordons the standby:
    ask: [n1]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [{pdb-blocks-drain: unsafe}]
    shows: [uncordon n2]
    hides: [wait for the switchover]
---
apiVersion: v1
kind: Service
metadata: {name: pg-rw, namespace: db}
spec:
  type: ClusterIP
  clusterIP: 10.96.0.16
  selector: {cnpg.io/cluster: pg, cnpg.io/instanceRole: primary}
  ports: [{port: 5432, targetPort: 5432}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pg-primary
  namespace: db
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg, controller: true, uid: ''}]
spec: {selector: {matchLabels: {cnpg.io/cluster: pg, cnpg.io/instanceRole: primary}}, minAvailable: 1}
