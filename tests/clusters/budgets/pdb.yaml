# What PDBs select and allow before any drain.
nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2, n3]}
  app/single: {on: [n1]}
  app/twice: {on: [n2, n3]}
  app/alone: {on: [n1, n2]}
  app/scaled: {on: [n1]}
  quiet/web: {on: [n1, n2]}
  shared/one: {on: [n1]}
  shared/two: {on: [n2]}
cases:
  pdb -A lists every PDB and whether it can ever allow an eviction:
    reports: ["https://github.com/kubernetes/kubernetes/issues/35324"]
    ask: [pdb, -A]
    verdict: unsafe
    exit: 0
    findings:
      - {pdb-never-allows: unsafe}
      - {pdb-status-uncomputable: unsafe}
      - {pdb-overlap: unsafe}
      - {pdb-stale: at-risk}
      - {pdb-selects-nothing: at-risk}
      - {pdb-selects-others: at-risk}
      - {hpa-budget: at-risk}
      - {pdb-missing: info}
    document:
      /budgets/0/name: half
      /budgets/0/wants: minAvailable 50%
      /budgets/0/canEverAllow: true
      /budgets/0/allowedNow: 1
      /budgets/0/why: "minAvailable 50% of 3 is 1.5, rounded up to 2; 3 healthy, 2 required: allows 1 now"
      /budgets/1/name: old
      /budgets/1/allowedNow: 0
      /budgets/1/canEverAllow: true
      /budgets/2/name: overlapping
      /budgets/3/name: scaled
      /budgets/3/canEverAllow: true
      /budgets/4/name: single
      /budgets/4/canEverAllow: false
      /budgets/4/why: "allows none, even with all pods Ready: 1 healthy, 1 required"
      /budgets/4/selects: [single-1-0]
      /budgets/4/release: charted
      /budgets/5/name: typo
      /budgets/5/canEverAllow: false
      /budgets/7/name: all
      /budgets/7/guards: [deployment/one, deployment/two]
      /budgets/6/name: uncomputable
      /budgets/6/canEverAllow: false
  pdb fails --fail-on unsafe:
    ask: [pdb, -A, --fail-on, unsafe]
    verdict: unsafe
    exit: 1
    findings: [pdb-never-allows: unsafe, pdb-overlap: unsafe, pdb-status-uncomputable: unsafe]
  accepted findings do not fail --fail-on:
    ask: [pdb, -A, --fail-on, unsafe, --accept, pdb-never-allows, --accept, pdb-overlap, --accept, pdb-status-uncomputable]
    verdict: at-risk
    exit: 0
    findings: [pdb-never-allows: unsafe, pdb-overlap: unsafe, pdb-status-uncomputable: unsafe]
  no PDB is reported as missing if PDBs were not read:
    ask: [pdb, -A]
    without: [PodDisruptionBudget]
    verdict: unknown
    exit: 3
    absent: [pdb-missing]
    notAssessed: [which PDBs there are]
  without Deployments, the replica count is inferred from the pods:
    ask: [pdb, -A, --accept, pdb-never-allows, --accept, pdb-overlap, --accept, pdb-status-uncomputable]
    without: [Deployment]
    verdict: at-risk
    exit: 0
    assumed: [deployments]
    document: {/budgets/0/canEverAllow: true}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: half, namespace: app, generation: 1}
spec: {selector: {matchLabels: {app: web}}, minAvailable: 50%}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: old, namespace: app, generation: 3}
spec: {selector: {matchLabels: {app: twice}}, maxUnavailable: 1}
status: {observedGeneration: 2, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: overlapping, namespace: app, generation: 1}
spec: {selector: {matchLabels: {app: twice}}, maxUnavailable: 1}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: single, namespace: app, generation: 1, annotations: {meta.helm.sh/release-name: charted}}
spec: {selector: {matchLabels: {app: single}}, minAvailable: 1}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: typo, namespace: app, generation: 1}, spec: {selector: {matchLabels: {app: wbe}}, minAvailable: 1}, status: {observedGeneration: 1}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: scaled, namespace: app, generation: 1}
spec: {selector: {matchLabels: {app: scaled}}, minAvailable: 1}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: scaled, namespace: app}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: scaled}, minReplicas: 1, maxReplicas: 5}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: all, namespace: shared, generation: 1}
spec: {selector: {}, minAvailable: 1}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: uncomputable, namespace: jobs, generation: 1}
spec: {selector: {matchLabels: {app: job}}, maxUnavailable: 1}
status: {observedGeneration: 1}
---
{apiVersion: v1, kind: Namespace, metadata: {name: jobs}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: job, namespace: jobs, uid: job-1}, spec: {template: {metadata: {labels: {app: job}}, spec: {containers: [{name: c}]}}}}
---
apiVersion: v1
kind: Pod
metadata: {name: job-x, namespace: jobs, labels: {app: job}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: job, uid: job-1, controller: true}]}
spec: {nodeName: n1, containers: [{name: c}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
