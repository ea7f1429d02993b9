# PDBs whose numbers do not tell what a drain does.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields: {n3: {object: {spec: {unschedulable: true}}}}
namespaces: [new]
run:
  scaled/web: {on: [n3], budget: {minAvailable: 1}}
  open/web: {on: [n1, n2], budget: {minAvailable: 0}}
  plain/web: {on: [n1], budget: {minAvailable: 1}}
  pending/web: {on: [n1], budget: {maxUnavailable: 1}, waiting: ImagePullBackOff, pod: {status: {phase: Pending}}}
  db/pg:
    on: [n1, n2]
    kind: Pod
    owner: postgresql.cnpg.io/v1/Cluster
    selector: {cnpg.io/cluster: pg, cnpg.io/instanceRole: replica}
    each: [{metadata: {labels: {cnpg.io/instanceRole: primary}}}]
cases:
  an HPA at its minimum holds a drain now:
    {ask: [pdb, -n, scaled], verdict: unsafe, exit: 0, findings: [hpa-budget: unsafe], opens: [drain of n3 hangs], hides: [quiet hour]}
  a PDB that lets every pod go is edited:
    {ask: [pdb, -n, open], verdict: safe, exit: 0, findings: [pdb-missing], shows: [no PDB protects, kubectl patch], hides: [kubectl create]}
  nothing lifts a plain PDB:
    {ask: [pdb, -n, plain], verdict: unsafe, exit: 0, findings: [pdb-never-allows: unsafe]}
  an operator lifts the PDB of its primary:
    {ask: [pdb, -n, db], verdict: at-risk, exit: 0, findings: [pdb-never-allows: at-risk], hides: [hangs on any node]}
  a Pending pod is evicted anyway:
    {ask: [pdb, -n, pending], verdict: safe, exit: 0, shows: [its pods are Pending]}
  Helm creates a PDB before its workload:
    {ask: [pdb, -n, new], verdict: safe, exit: 0, findings: [pdb-selects-nothing: info]}
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web, namespace: scaled},
  spec: {minReplicas: 1, maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: pg-primary, namespace: db, ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg, controller: true}]}
spec: {minAvailable: 1, selector: {matchLabels: {cnpg.io/cluster: pg, cnpg.io/instanceRole: primary}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: new, creationTimestamp: '2026-03-02T09:59:59Z', annotations: {meta.helm.sh/release-name: web}}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
