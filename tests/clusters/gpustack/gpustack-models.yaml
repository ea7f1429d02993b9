# Models that GPUStack runs as pods without a controller, and the worker that restarts them.
nodes: [gpu-1, gpu-2, gpu-3, gpu-4, gpu-5, plain]
namespaces: [gpustack-system, shop]
run: {}
cases:
  GPUStack restarts the model on the drained node:
    ask: [gpu-1, --force]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-returns: at-risk, single-replica: at-risk]
    absent: [unmanaged-pod, install-not-found, replacement-gated, local-data]
    document:
      /evictions/0/replacement/outcome: lands
      /evictions/0/replacement/nodes/0: gpu-1
      /models/0/model: qwen3-32b
      /models/0/fate: returns
      /models/0/loads: 2
      /models/0/replicasOn: []
      /reboot/verdict: at-risk
      /findings/0/remedy/command: "kubectl drain gpu-1 --ignore-daemonsets --delete-emptydir-data '--pod-selector=!runtime.gpustack.ai/workload'"
  kubectl refuses a model pod, and the fix is a pod selector instead of --force:
    ask: [gpu-1]
    verdict: unsafe
    outcome: refused
    exit: 1
    findings: [drain-refused: unsafe]
    document:
      /models/0/fate: stays
      /models/0/loads: 1
      /findings/0/remedy/command: "kubectl drain gpu-1 --ignore-daemonsets --delete-emptydir-data '--pod-selector=!runtime.gpustack.ai/workload'"
  a drain that skips the model is safe, but the reboot is at-risk:
    ask: [gpu-1, "--pod-selector=!runtime.gpustack.ai/workload"]
    verdict: safe
    outcome: finishes
    exit: 0
    document: {/reboot/findings/0/code: single-replica, /reboot/verdict: at-risk, /moving/2/commands/0: kubectl uncordon gpu-1 && gs_leave gpu-1}
  a model with a replica on another node has no outage:
    ask: [gpu-2, --force]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-returns: at-risk]
    absent: [single-replica]
    document: {/models/0/replicasOn: [gpu-3], /models/0/model: llama, /reboot/verdict: safe, /moving/2/commands/0: kubectl uncordon gpu-2 && gs_leave gpu-2}
  draining the nodes of both replicas causes an outage:
    {ask: [gpu-2, gpu-3, --force], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-returns: at-risk, single-replica: at-risk]}
  a model is not restarted on a node without a worker:
    ask: [gpu-4, --force]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [unmanaged-pod: at-risk]
    absent: [replacement-returns]
    document: {/models/0/fate: moves, /models/0/startedAgainBy: null}
  the fix keeps --force for another pod without a controller:
    ask: [gpu-5]
    verdict: unsafe
    outcome: refused
    exit: 1
    findings: [drain-refused: unsafe]
    document:
      /findings/0/remedy/command: "kubectl drain gpu-5 --ignore-daemonsets --delete-emptydir-data --force '--pod-selector=!runtime.gpustack.ai/workload'"
  gpu lists the models on each node:
    ask: [gpu, gpu-1, gpu-2]
    verdict: safe
    exit: 0
    document:
      /nodes/0/workloads/0/model: qwen3-32b
      /nodes/0/workloads/0/roomElsewhere: perhaps
      /nodes/0/workloads/0/replicasOn: []
      /nodes/1/workloads/0/replicasOn: [gpu-3]
  drain-plan counts the model loads of each step:
    ask: [drain-plan, gpu-1, gpu-2, "--pod-selector=!runtime.gpustack.ai/workload"]
    verdict: at-risk
    exit: 1
    findings: [single-replica: at-risk]
    document: {/steps/0/modelLoads: 1, /steps/1/modelLoads: 1, /blocked: []}
  placement is safe for a cluster with only GPUStack workers:
    {ask: [placement], verdict: safe, exit: 0}
  the result omits GPUStack for a node without its pods:
    {ask: [plain], verdict: safe, outcome: finishes, exit: 0, absent: [install-not-found], document: {/models: null}}
---
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: gpustack-worker, namespace: gpustack-system}, spec: {selector: {matchLabels: {app: gpustack-worker}}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: worker-1
  namespace: gpustack-system
  labels: {app: gpustack-worker}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: gpustack-worker, uid: '', controller: true}]
spec: {nodeName: gpu-1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: worker-2
  namespace: gpustack-system
  labels: {app: gpustack-worker}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: gpustack-worker, uid: '', controller: true}]
spec: {nodeName: gpu-2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: worker-3
  namespace: gpustack-system
  labels: {app: gpustack-worker}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: gpustack-worker, uid: '', controller: true}]
spec: {nodeName: gpu-3, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: worker-5
  namespace: gpustack-system
  labels: {app: gpustack-worker}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: gpustack-worker, uid: '', controller: true}]
spec: {nodeName: gpu-5, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: qwen3-32b-x7k2p
  namespace: gpustack-system
  labels: {runtime.gpustack.ai/workload: qwen3-32b-x7k2p, kueue.x-k8s.io/queue-name: gpustack-nvidia}
spec: {nodeName: gpu-1, volumes: [{name: dshm, emptyDir: {medium: Memory}}], containers: [{name: default}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: llama-aaaaa, namespace: gpustack-system, labels: {runtime.gpustack.ai/workload: llama-aaaaa}}
spec: {nodeName: gpu-2, containers: [{name: default}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: llama-bbbbb, namespace: gpustack-system, labels: {runtime.gpustack.ai/workload: llama-bbbbb}}
spec: {nodeName: gpu-3, containers: [{name: default}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: mistral-ccccc, namespace: gpustack-system, labels: {runtime.gpustack.ai/workload: mistral-ccccc}}
spec: {nodeName: gpu-4, containers: [{name: default}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: gemma-ddddd, namespace: gpustack-system, labels: {runtime.gpustack.ai/workload: gemma-ddddd}}
spec: {nodeName: gpu-5, containers: [{name: default}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: v1, kind: Pod, metadata: {name: debug, namespace: shop}, spec: {nodeName: gpu-5, containers: [{name: main}]}, status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
