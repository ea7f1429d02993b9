# By default, the GPU operator drains without --force and without --delete-emptydir-data.
nodes: [g1, g2, g3, g4, g5, skipped]
run:
  app/vllm:
    on: [g1, g5]
    spec:
      containers: [{name: app, resources: {limits: {nvidia.com/gpu: "1"}}}]
      volumes: [{name: dshm, emptyDir: {medium: Memory}}]
  app/encoder: {on: [g3, g5], spec: {containers: [{name: app, resources: {limits: {nvidia.com/gpu: "1"}}}]}}
  app/cache: {on: [g3], spec: {volumes: [{name: tmp, emptyDir: {}}]}}
cases:
  a GPU pod with an emptyDir fails the upgrade:
    ask: [g1, --by, gpu-operator]
    verdict: unsafe
    outcome: fails
    exit: 1
    findings: [drain-refused: unsafe]
    document: {/steps/0/evictions: 0, /waitsMinutes/most: 0}
  a GPU pod without a controller fails the upgrade:
    {ask: [g2, --by, gpu-operator], verdict: unsafe, outcome: fails, exit: 1, findings: [drain-refused: unsafe]}
  gpu-operator-force evicts a GPU pod with an emptyDir:
    {ask: [g1, --by, gpu-operator-force], verdict: safe, outcome: finishes, exit: 0, document: {/steps/0/evictions: 1}}
  a GPU pod of a DaemonSet fails the upgrade even with gpu-operator-force:
    {ask: [g4, --by, gpu-operator-force], verdict: unsafe, outcome: fails, exit: 1, findings: [drain-refused: unsafe]}
  an emptyDir of a pod without a GPU does not matter:
    {ask: [g3, --by, gpu-operator], verdict: safe, outcome: finishes, exit: 0, document: {/steps/0/evictions: 1}}
  an emptyDir of a pod without a GPU blocks Rancher:
    {ask: [g3, --by, rancher], verdict: unsafe, outcome: hangs, exit: 1, findings: [drain-refused: unsafe]}
  a node with the skip label keeps its driver:
    {ask: [skipped, --by, gpu-operator], verdict: at-risk, outcome: fails, exit: 1, findings: [drain-refused: at-risk]}
---
apiVersion: v1
kind: Node
metadata: {name: g1, labels: {kubernetes.io/hostname: g1}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110", nvidia.com/gpu: "4"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: g2, labels: {kubernetes.io/hostname: g2}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110", nvidia.com/gpu: "4"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: g3, labels: {kubernetes.io/hostname: g3}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110", nvidia.com/gpu: "4"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: g4, labels: {kubernetes.io/hostname: g4}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110", nvidia.com/gpu: "4"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: g5, labels: {kubernetes.io/hostname: g5}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110", nvidia.com/gpu: "4"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: skipped, labels: {kubernetes.io/hostname: skipped, nvidia.com/gpu-driver-upgrade.skip: "true"}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: notebook, namespace: app}
spec: {nodeName: g2, containers: [{name: app, resources: {limits: {nvidia.com/gpu: "1"}}}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: miner-g4, namespace: app, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: miner, controller: true}]}
spec: {nodeName: g4, containers: [{name: app, resources: {limits: {nvidia.com/gpu: "1"}}}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: miner, namespace: app}
