# Owners whose pods are not replicas of each other. Each case has its own drained node.
nodes: [decode, prefill, both, master, expert, shard, crossed, one-group, task, tasks, manager, unknown, lws-1, lws-2, spare]
namespaces: [team, lws]
run:
  stream/clicks: {on: [spare]}
  stream/orders: {on: [manager]}
cases:
  the only decode pod is not replaced by prefill pods:
    ask: [decode]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document:
      /losses/0/role: decode
      /losses/0/before: 1
      /findings/0/message: role decode of qwen has no Ready pod until its replacement is Ready
  another prefill pod stays:
    ask: [prefill]
    verdict: safe
    outcome: finishes
    exit: 0
    absent: [single-replica]
  two roles that go down share one finding:
    ask: [both]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document:
      /losses/0/role: decode
      /losses/1/role: prefill
      /findings/0/code: single-replica
      /findings/1: null
  an elastic model stops with its master:
    ask: [master]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
  an elastic model stops with any other member:
    ask: [expert]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
  the only replica stops with one of its four pods:
    ask: [shard]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document:
      /losses/0/lowest: 0
      /losses/0/after/least: 4
  two replicas each lose another member:
    ask: [crossed]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
  the second replica keeps all of its members:
    ask: [one-group]
    verdict: safe
    outcome: finishes
    exit: 0
    absent: [single-replica]
  Flink's job manager is no replica of its only task manager:
    ask: [task]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    absent: [orphaned-pod, unmanaged-pod]
    document:
      /losses/0/role: taskmanager
      /findings/0/remedy/command: null
      /ways/0/before: []
  a Flink job stops with one of two task managers:
    ask: [tasks]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [job-interrupted: at-risk]
  a job manager is not restarted next to its task managers:
    ask: [manager]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/noWayOut/0: "orders: it manages other pods, so a second one may compete for them"}
  task managers are no replicas of the job manager:
    ask: [manager]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document:
      /losses/0/before: 1
  an unknown owner loses the last pod of a role:
    ask: [unknown]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
  the only group of a LeaderWorkerSet restarts with one worker:
    ask: [lws-1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    absent: [quorum-lost]
  a second group keeps serving, and workers have no quorum:
    ask: [lws-2]
    verdict: safe
    outcome: finishes
    exit: 0
    absent: [single-replica, quorum-lost]
---
apiVersion: v1
kind: Pod
metadata:
  name: qwen-decode-aaaaa
  namespace: team
  labels: {app.kubernetes.io/component: decode}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: qwen, uid: '', controller: true}]
spec: {nodeName: decode, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: qwen-prefill-aaaaa
  namespace: team
  labels: {app.kubernetes.io/component: prefill}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: qwen, uid: '', controller: true}]
spec: {nodeName: prefill, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: qwen-prefill-bbbbb
  namespace: team
  labels: {app.kubernetes.io/component: prefill}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: qwen, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: glm-decode-aaaaa
  namespace: team
  labels: {app.kubernetes.io/component: decode}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: glm, uid: '', controller: true}]
spec: {nodeName: both, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: glm-prefill-aaaaa
  namespace: team
  labels: {app.kubernetes.io/component: prefill}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: glm, uid: '', controller: true}]
spec: {nodeName: both, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: moe-server-aaaaa
  namespace: team
  labels: {app.kubernetes.io/component: server}
  annotations: {worker.gpustack.ai/elastic-boot-width: '3'}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: moe, uid: '', controller: true}]
spec: {nodeName: master, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: moe-server-bbbbb
  namespace: team
  labels: {app.kubernetes.io/component: server}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: moe, uid: '', controller: true}]
spec: {nodeName: expert, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: moe-server-ccccc
  namespace: team
  labels: {app.kubernetes.io/component: server}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: moe, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: big-server-r0-m0
  namespace: team
  labels: {app.kubernetes.io/component: server}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: big, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: big-server-r0-m1
  namespace: team
  labels: {app.kubernetes.io/component: server}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: big, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: big-server-r0-m2
  namespace: team
  labels: {app.kubernetes.io/component: server}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: big, uid: '', controller: true}]
spec: {nodeName: shard, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: big-server-r0-m3
  namespace: team
  labels: {app.kubernetes.io/component: server}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: big, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: wide-server-r0-m0
  namespace: team
  labels: {app.kubernetes.io/component: server}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: wide, uid: '', controller: true}]
spec: {nodeName: crossed, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: wide-server-r0-m1
  namespace: team
  labels: {app.kubernetes.io/component: server}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: wide, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: wide-server-r1-m0
  namespace: team
  labels: {app.kubernetes.io/component: server}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: wide, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: wide-server-r1-m1
  namespace: team
  labels: {app.kubernetes.io/component: server}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: wide, uid: '', controller: true}]
spec: {nodeName: crossed, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: twin-server-r0-m0
  namespace: team
  labels: {app.kubernetes.io/component: server}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: twin, uid: '', controller: true}]
spec: {nodeName: one-group, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: twin-server-r0-m1
  namespace: team
  labels: {app.kubernetes.io/component: server}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: twin, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: twin-server-r1-m0
  namespace: team
  labels: {app.kubernetes.io/component: server}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: twin, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: twin-server-r1-m1
  namespace: team
  labels: {app.kubernetes.io/component: server}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1alpha1, kind: ModelDeployment, name: twin, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: clicks-taskmanager-1
  namespace: stream
  labels: {component: taskmanager, type: flink-native-kubernetes}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: clicks, uid: '', controller: true}]
spec: {nodeName: task, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-taskmanager-1
  namespace: stream
  labels: {component: taskmanager, type: flink-native-kubernetes}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: orders, uid: '', controller: true}]
spec: {nodeName: tasks, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-taskmanager-2
  namespace: stream
  labels: {component: taskmanager, type: flink-native-kubernetes}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: orders, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: search-a
  namespace: team
  labels: {app.kubernetes.io/component: coordinator}
  ownerReferences: [{apiVersion: example.com/v1, kind: Search, name: search, uid: '', controller: true}]
spec: {nodeName: unknown, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: search-b
  namespace: team
  labels: {app.kubernetes.io/component: worker}
  ownerReferences: [{apiVersion: example.com/v1, kind: Search, name: search, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: search-c
  namespace: team
  labels: {app.kubernetes.io/component: worker}
  ownerReferences: [{apiVersion: example.com/v1, kind: Search, name: search, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: chat
  namespace: lws
  ownerReferences: [{apiVersion: leaderworkerset.x-k8s.io/v1, kind: LeaderWorkerSet, name: chat, uid: '', controller: true}]
spec: {replicas: 1, template: {spec: {containers: [{name: main}]}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: chat-0, namespace: lws, ownerReferences: [{apiVersion: v1, kind: Pod, name: chat-0, uid: '', controller: true}]}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {leaderworkerset.sigs.k8s.io/name: chat, leaderworkerset.sigs.k8s.io/group-index: '0'}}
  template:
    metadata: {labels: {leaderworkerset.sigs.k8s.io/name: chat, leaderworkerset.sigs.k8s.io/group-index: '0'}}
    spec: {containers: [{name: main}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: chat-0-0
  namespace: lws
  labels: {leaderworkerset.sigs.k8s.io/name: chat, leaderworkerset.sigs.k8s.io/group-index: '0'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: chat-0, uid: '', controller: true}]
spec: {nodeName: lws-1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: chat-0-1
  namespace: lws
  labels: {leaderworkerset.sigs.k8s.io/name: chat, leaderworkerset.sigs.k8s.io/group-index: '0'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: chat-0, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: chat-0-2
  namespace: lws
  labels: {leaderworkerset.sigs.k8s.io/name: chat, leaderworkerset.sigs.k8s.io/group-index: '0'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: chat-0, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: chat-0
  namespace: lws
  labels: {leaderworkerset.sigs.k8s.io/name: chat, leaderworkerset.sigs.k8s.io/group-index: '0'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: chat, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: code
  namespace: lws
  ownerReferences: [{apiVersion: leaderworkerset.x-k8s.io/v1, kind: LeaderWorkerSet, name: code, uid: '', controller: true}]
spec: {replicas: 2, template: {spec: {containers: [{name: main}]}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: code-0, namespace: lws, ownerReferences: [{apiVersion: v1, kind: Pod, name: code-0, uid: '', controller: true}]}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {leaderworkerset.sigs.k8s.io/name: code, leaderworkerset.sigs.k8s.io/group-index: '0'}}
  template:
    metadata: {labels: {leaderworkerset.sigs.k8s.io/name: code, leaderworkerset.sigs.k8s.io/group-index: '0'}}
    spec: {containers: [{name: main}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: code-0-0
  namespace: lws
  labels: {leaderworkerset.sigs.k8s.io/name: code, leaderworkerset.sigs.k8s.io/group-index: '0'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: code-0, uid: '', controller: true}]
spec: {nodeName: lws-2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: code-0-1
  namespace: lws
  labels: {leaderworkerset.sigs.k8s.io/name: code, leaderworkerset.sigs.k8s.io/group-index: '0'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: code-0, uid: '', controller: true}]
spec: {nodeName: lws-2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: code-0-2
  namespace: lws
  labels: {leaderworkerset.sigs.k8s.io/name: code, leaderworkerset.sigs.k8s.io/group-index: '0'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: code-0, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: code-0
  namespace: lws
  labels: {leaderworkerset.sigs.k8s.io/name: code, leaderworkerset.sigs.k8s.io/group-index: '0'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: code, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: code-1, namespace: lws, ownerReferences: [{apiVersion: v1, kind: Pod, name: code-1, uid: '', controller: true}]}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {leaderworkerset.sigs.k8s.io/name: code, leaderworkerset.sigs.k8s.io/group-index: '1'}}
  template:
    metadata: {labels: {leaderworkerset.sigs.k8s.io/name: code, leaderworkerset.sigs.k8s.io/group-index: '1'}}
    spec: {containers: [{name: main}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: code-1-0
  namespace: lws
  labels: {leaderworkerset.sigs.k8s.io/name: code, leaderworkerset.sigs.k8s.io/group-index: '1'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: code-1, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: code-1-1
  namespace: lws
  labels: {leaderworkerset.sigs.k8s.io/name: code, leaderworkerset.sigs.k8s.io/group-index: '1'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: code-1, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: code-1-2
  namespace: lws
  labels: {leaderworkerset.sigs.k8s.io/name: code, leaderworkerset.sigs.k8s.io/group-index: '1'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: code-1, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: code-1
  namespace: lws
  labels: {leaderworkerset.sigs.k8s.io/name: code, leaderworkerset.sigs.k8s.io/group-index: '1'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: code, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
