nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  held/api: {on: [n2, n3], waiting: CrashLoopBackOff, pod: {status: {startTime: '2026-03-02T09:59:00Z'}}}
  released/api: {on: [n2, n3], waiting: CrashLoopBackOff}
  db/postgres: {on: [n2], spec: {nodeSelector: {kubernetes.io/hostname: n2}}, waiting: CrashLoopBackOff}
  starting/web: {on: [n2], pod: {status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:50Z'}]}}}
  stuck/web: {on: [n2], pod: {status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:00:00Z'}]}}}
  shop/web: {on: [n1, n2]}
  rolling/web:
    on: [n2, n3, n3]
    object: {spec: {replicas: 2}}
    each:
      - {}
      - metadata: {deletionTimestamp: '2026-03-02T10:00:20Z'}
      - status: {phase: Pending, conditions: []}
  ending/web:
    on: [n2, n3, n3]
    object: {spec: {replicas: 2}}
    each: [{}, {}, {metadata: {deletionTimestamp: '2026-03-02T09:00:00Z', finalizers: [example.com/hold]}}]
cases:
  a PDB holds pods that crash:
    ask: [pdb, -n, held]
    verdict: at-risk
    exit: 0
    findings: [pdb-holds-pods: at-risk]
    opens: [api crash-loops]
  with AlwaysAllow it holds none:
    ask: [pdb, -n, released]
    verdict: safe
    exit: 0
    absent: [pdb-holds-pods]
  an advised PDB has that policy:
    ask: [pdb, -n, shop]
    verdict: safe
    exit: 0
    shows: [AlwaysAllow]
  a plan releases pods that crash:
    ask: [n3, --pod-selector=app=api]
    verdict: unsafe
    exit: 1
    outcome: hangs
    findings: [pdb-blocks-drain]
    shows: [AlwaysAllow]
  a pod that started ten seconds ago is not stuck:
    ask: [placement, -n, starting]
    verdict: at-risk
    exit: 0
    findings: [replicas-not-ready]
    absent: [workload-down]
  after an hour it is:
    ask: [placement, -n, stuck]
    verdict: unsafe
    exit: 0
    findings: [workload-down: unsafe]
  a rolling update is not unsafe:
    ask: [placement, -n, rolling]
    verdict: at-risk
    exit: 0
    findings: [replicas-not-ready]
    absent: [workload-down, stuck-terminating]
  a pod that cannot terminate is a note:
    ask: [placement, -n, ending]
    verdict: safe
    exit: 0
    findings: [stuck-terminating: info]
  one code accepts the outage:
    ask: [placement, -n, released, --accept=workload-down, --accept=rollout-stalls]
    verdict: safe
    exit: 0
    findings: [workload-down]
    absent: [replicas-not-ready]
  the audit grades an application at-risk:
    ask: [audit, -n, stuck]
    verdict: at-risk
    exit: 1
    findings: [workload-down: at-risk]
  unless the user names it:
    ask: [audit, deployment/web, -n, stuck]
    verdict: unsafe
    exit: 1
    findings: [workload-down: unsafe]
  a crash does not hide a worse risk:
    ask: [audit, -n, db]
    verdict: unsafe
    exit: 1
    findings: [workload-down: at-risk, failure-stays-down: unsafe]
    opens: [postgres is down]
  the applications share a row:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [workload-down]
    shows: ['are broken, too']
  they do not concern the drain of another node:
    ask: [n1]
    verdict: safe
    exit: 0
    outcome: finishes
    hides: [Broken now]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: api, namespace: held}
spec: {minAvailable: 1, selector: {matchLabels: {app: api}}}
status: {expectedPods: 2, currentHealthy: 0, desiredHealthy: 1, disruptionsAllowed: 0}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: api, namespace: released}
spec: {minAvailable: 1, selector: {matchLabels: {app: api}}, unhealthyPodEvictionPolicy: AlwaysAllow}
status: {expectedPods: 2, currentHealthy: 0, desiredHealthy: 1, disruptionsAllowed: 0}
