# kured's environment variables override its flags.
nodes: [n1, n2, n3]
namespaces: [kube-system]
run:
  app/db: {on: [n1]}
  app/queue: {on: [n2]}
cases:
  kured reads its pod selector from an environment variable:
    {ask: [n1, --by, kured], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], absent: [pdb-blocks-drain]}
  kured reads its timeout and forced reboot from environment variables:
    {ask: [n2, --by, kured], verdict: unsafe, outcome: finishes, exit: 1, findings: [eviction-bypasses-budget: unsafe], document: {/by/patienceMinutes: 5}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}
status: {disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: queue, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: queue}}}
status: {disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: kured, namespace: kube-system}
spec:
  template:
    spec:
      containers:
      - name: kured
        args: [--drain-timeout=1h]
        env:
        - {name: KURED_DRAIN_POD_SELECTOR, value: app!=db}
        - {name: KURED_DRAIN_TIMEOUT, value: 5m}
        - {name: KURED_FORCE_REBOOT, value: "true"}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: a-kured-sentinel, namespace: kube-system}
spec: {template: {spec: {containers: [{name: touch}]}}}
