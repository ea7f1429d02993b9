# Pods that a drainer does not select.
nodes: [n1, n2, n3, n4, n5]
run:
  app/db: {on: [n1]}
  app/web: {on: [n2, n3]}
  kube-system/dns: {on: [n4, n5]}
cases:
  kured skips pods that its selector excludes, and the reboot stops them:
    {ask: [n1, --by, kured], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], absent: [pdb-blocks-drain], document: {/steps/0/evictions: 0}}
  a skipped pod causes no outage if it has a replica on another node:
    {ask: [n2, --by, kured], verdict: safe, outcome: finishes, exit: 0, document: {/steps/0/evictions: 0}}
  Talos 1.12 skips a pod without a controller, which stops with the reboot:
    {ask: [n3, --by, talos-1.12], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], absent: [unmanaged-pod]}
  system-upgrade-controller skips its own pods:
    {ask: [n5, --by, system-upgrade-controller], verdict: safe, outcome: finishes, exit: 0, document: {/steps/0/evictions: 1}}
  NVSentinel does not wait for its system namespaces:
    {ask: [n4, --by, nvsentinel], verdict: safe, outcome: finishes, exit: 0}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}
status: {disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: v1
kind: Pod
metadata: {name: notebook, namespace: app}
spec: {nodeName: n3, containers: [{name: app}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: upgrade, namespace: app, labels: {upgrade.cattle.io/controller: system-upgrade-controller}}
spec: {nodeName: n5, containers: [{name: app}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: kured, namespace: kube-system}
spec:
  template:
    spec:
      containers:
      - name: kured
        command: [/usr/bin/kured, "--drain-pod-selector=app notin (db,web)"]
