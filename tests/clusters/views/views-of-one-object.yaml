# A name hides the other rows, so the opening must not speak of them. `solo` fails every check that `web` passes.
nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2]}
  app/solo: {on: [n3], budget: {minAvailable: 1}}
  app/api: {on: [n1, n2]}
  app/idle: {on: []}
  # The worker makes the garbage collector a part of GPUStack, which knows that nothing waits for it.
  app/worker:
    on: [n1, n2]
    labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator, app.kubernetes.io/instance: gpustack-operator}
  app/node-feature-discovery-gc:
    on: [n2]
    labels: {app.kubernetes.io/name: node-feature-discovery, app.kubernetes.io/instance: gpustack-operator, role: gc}
cases:
  placement opens with the named workload:
    ask: [placement, web]
    verdict: safe
    exit: 0
    opens: [Workload web keeps a Ready replica]
  placement says that the named workload stops without harm:
    ask: [placement, node-feature-discovery-gc]
    verdict: safe
    exit: 0
    opens: [Workload node-feature-discovery-gc stops if its node fails]
  pdb opens with the named PDB:
    ask: [pdb, web]
    verdict: safe
    exit: 0
    opens: [PDB web allows an eviction now]
  pdb says that the named PDB waits for Ready pods:
    ask: [pdb, api]
    verdict: safe
    exit: 0
    opens: [PDB api allows no eviction until more pods are Ready]
  pdb says that the PDB of a workload without replicas selects no pod:
    ask: [pdb, idle]
    verdict: safe
    exit: 0
    opens: [PDB idle selects no pod]
  leases opens with the named lease:
    ask: [leases, web-lock]
    verdict: safe
    exit: 0
    opens: [The holder of web-lock has a standby]
  leases does not call the named leader the only one:
    ask: [leases, solo-lock]
    verdict: at-risk
    exit: 0
    findings: [leader-without-standby: at-risk]
    opens: [solo has no leader]
  leases says that the holder of the named lease is no known pod:
    ask: [leases, external-lock]
    verdict: safe
    exit: 0
    opens: [Lease external-lock is not held by a pod of a known workload]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: external-lock, namespace: app}
spec: {holderIdentity: outside-the-cluster, leaseDurationSeconds: 15, renewTime: '2026-01-05T10:00:00.000000Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: web-lock, namespace: app}
spec: {holderIdentity: web-1-0, leaseDurationSeconds: 15, renewTime: '2026-01-05T10:00:00.000000Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: solo-lock, namespace: app}
spec: {holderIdentity: solo-1-0, leaseDurationSeconds: 15, renewTime: '2026-01-05T10:00:00.000000Z'}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
status: {currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1, expectedPods: 2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: api, namespace: app}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: api}}}
# The controller has not yet seen the second pod become Ready.
status: {currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0, expectedPods: 2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: idle, namespace: app}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: idle}}}
status: {currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0}
