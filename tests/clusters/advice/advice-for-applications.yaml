# Advice that depends on the application: one node for each case.
nodes: [ray, games, kserve, training, spare]
namespaces: [ray, games, training]
run:
  models/chat-predictor:
    on: [kserve]
    deployment: {metadata: {ownerReferences: [{apiVersion: serving.kserve.io/v1beta1, kind: InferenceService, name: chat, controller: true}]}}
cases:
  a hand-written PDB over Ray workers is changed directly:
    ask: [ray]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pdb-status-uncomputable: unsafe]
    absent: [pdb-stale, pdb-blocks-drain]
    document: {/findings/0/remedy/text: "give PDB workers an integer minAvailable"}
  a PDB that guards running games is not loosened:
    ask: [games]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pdb-status-uncomputable: unsafe]
    document:
      /ways: []
      /findings/0/remedy/command: kubectl get gameservers -n games
      /noWayOut/0: PDB games guards running games, which an eviction would end
  a KServe model gets its second replica through the InferenceService:
    ask: [kserve]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document: {/findings/0/remedy/text: "cordon the node, raise minReplicas of InferenceService/chat, wait until all are Ready, then drain"}
  an unread Job whose pods are all terminating gets no replacement:
    ask: [training]
    without: [Job]
    verdict: at-risk
    outcome: hangs
    exit: 1
    findings: [stuck-terminating]
    absent: [gpu-capacity-short, replacement-pending]
---
apiVersion: v1
kind: Pod
metadata:
  name: worker-0
  namespace: ray
  labels: {ray.io/node-type: worker}
  ownerReferences: [{apiVersion: ray.io/v1, kind: RayCluster, name: serve, controller: true}]
spec: {nodeName: ray, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: worker-1
  namespace: ray
  labels: {ray.io/node-type: worker}
  ownerReferences: [{apiVersion: ray.io/v1, kind: RayCluster, name: serve, controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: workers, namespace: ray, generation: 1}
spec: {maxUnavailable: 1, selector: {matchLabels: {ray.io/node-type: worker}}}
status: {disruptionsAllowed: 0, conditions: [{type: DisruptionAllowed, status: 'False', reason: SyncFailed}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: arena-1
  namespace: games
  labels: {agones.dev/safe-to-evict: 'false'}
  ownerReferences: [{apiVersion: agones.dev/v1, kind: GameServer, name: arena-1, controller: true}]
spec: {nodeName: games, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: games, namespace: games}
spec: {maxUnavailable: 0%, selector: {matchLabels: {agones.dev/safe-to-evict: 'false'}}}
status: {disruptionsAllowed: 0, conditions: [{type: DisruptionAllowed, status: 'False', reason: SyncFailed}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: train-0
  namespace: training
  deletionTimestamp: '2026-08-31T15:18:01Z'
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: train, controller: true}]
spec: {nodeName: training, containers: [{name: main, resources: {requests: {nvidia.com/gpu: '8'}}}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
