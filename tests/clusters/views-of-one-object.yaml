# A name hides the other rows, so the opening must not speak of them. `solo` fails every check that `web` passes.
nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2]}
  app/solo: {on: [n3], budget: {minAvailable: 1}}
  app/api: {on: [n1, n2]}
cases:
  placement opens with the named workload:
    ask: [placement, web]
    verdict: safe
    exit: 0
    opens: [Workload web keeps a Ready replica]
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
    opens: [The leader has no standby]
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
