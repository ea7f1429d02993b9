# StatefulSets that keep a Ready pod, with and without a majority. Each has its own drained nodes.
nodes: [two, five, loose, short, paced, first, second, all, shared, lost, spare-1, spare-2]
namespaces: [app]
cases:
  two of three members are evicted together:
    ask: [two]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [quorum-lost: at-risk]
    document:
      /losses/0/quorumLoss: certain
      /findings/0/message: "etcd may lose its quorum: it has 1 of 3 pods Ready until a replacement is Ready"
      /ways/0/before: [kubectl create pdb etcd-one-at-a-time -n app --selector=app=etcd --max-unavailable=1]
      /ways/0/after: [kubectl uncordon two, kubectl delete pdb etcd-one-at-a-time -n app --ignore-not-found]
      /ways/0/downtime: []
      /ways/0/verdict: safe
  three of five keep the majority:
    ask: [five]
    verdict: safe
    outcome: finishes
    exit: 0
    absent: [quorum-lost]
  a PDB that allows half of four is tightened, and gets no second PDB:
    ask: [loose]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [quorum-lost: at-risk]
    document:
      /ways/0/steps: [let PDB keeper allow 1 eviction, drain]
      /ways/0/downtime: []
  one eviction is enough if a member is not Ready:
    ask: [short]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [quorum-lost: at-risk]
    document:
      /findings/0/remedy/text: get all pods of raft Ready
      /ways: []
  a PDB makes the second member wait for the first:
    ask: [paced]
    verdict: safe
    outcome: finishes
    exit: 0
    absent: [quorum-lost]
  the second node may be drained before the first member is back:
    ask: [first, second]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [quorum-lost: at-risk]
    document:
      /losses/0/quorumLoss: possible
  one PDB prevents both the outage and the loss of the quorum:
    ask: [all]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [quorum-lost: at-risk, single-replica: at-risk]
    document:
      /ways/0/downtime: []
      /ways/0/verdict: safe
  no PDB is created that would select other pods too:
    ask: [shared]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [quorum-lost: at-risk]
    document:
      /findings/0/remedy/command: null
      /ways: []
  no quorum loss is reported if there was no majority before:
    ask: [lost]
    verdict: safe
    outcome: finishes
    exit: 0
    absent: [quorum-lost]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd, namespace: app}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: etcd}}
  template: {metadata: {labels: {app: etcd}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-0
  namespace: app
  labels: {app: etcd}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd, uid: '', controller: true}]
spec: {nodeName: two, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-1
  namespace: app
  labels: {app: etcd}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd, uid: '', controller: true}]
spec: {nodeName: two, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-2
  namespace: app
  labels: {app: etcd}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd, uid: '', controller: true}]
spec: {nodeName: spare-1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zk, namespace: app}
spec:
  replicas: 5
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: zk}}
  template: {metadata: {labels: {app: zk}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: zk-0
  namespace: app
  labels: {app: zk}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: zk, uid: '', controller: true}]
spec: {nodeName: five, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: zk-1
  namespace: app
  labels: {app: zk}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: zk, uid: '', controller: true}]
spec: {nodeName: five, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: zk-2
  namespace: app
  labels: {app: zk}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: zk, uid: '', controller: true}]
spec: {nodeName: spare-1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: zk-3
  namespace: app
  labels: {app: zk}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: zk, uid: '', controller: true}]
spec: {nodeName: spare-1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: zk-4
  namespace: app
  labels: {app: zk}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: zk, uid: '', controller: true}]
spec: {nodeName: spare-2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: keeper, namespace: app}
spec:
  replicas: 4
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: keeper}}
  template: {metadata: {labels: {app: keeper}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: keeper-0
  namespace: app
  labels: {app: keeper}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: keeper, uid: '', controller: true}]
spec: {nodeName: loose, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: keeper-1
  namespace: app
  labels: {app: keeper}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: keeper, uid: '', controller: true}]
spec: {nodeName: loose, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: keeper-2
  namespace: app
  labels: {app: keeper}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: keeper, uid: '', controller: true}]
spec: {nodeName: spare-1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: keeper-3
  namespace: app
  labels: {app: keeper}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: keeper, uid: '', controller: true}]
spec: {nodeName: spare-2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: keeper, namespace: app}
spec: {maxUnavailable: 2, selector: {matchLabels: {app: keeper}}}
status: {currentHealthy: 4, desiredHealthy: 2, expectedPods: 4, disruptionsAllowed: 2}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: raft, namespace: app}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: raft}}
  template: {metadata: {labels: {app: raft}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: raft-0
  namespace: app
  labels: {app: raft}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: raft, uid: '', controller: true}]
spec: {nodeName: short, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: raft-1
  namespace: app
  labels: {app: raft}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: raft, uid: '', controller: true}]
spec: {nodeName: spare-1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: raft-2
  namespace: app
  labels: {app: raft}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: raft, uid: '', controller: true}]
spec: {nodeName: spare-2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'False'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus, namespace: app}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: bus}}
  template: {metadata: {labels: {app: bus}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: bus-0
  namespace: app
  labels: {app: bus}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: bus, uid: '', controller: true}]
spec: {nodeName: paced, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: bus-1
  namespace: app
  labels: {app: bus}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: bus, uid: '', controller: true}]
spec: {nodeName: paced, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: bus-2
  namespace: app
  labels: {app: bus}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: bus, uid: '', controller: true}]
spec: {nodeName: spare-1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: bus, namespace: app}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: bus}}}
status: {currentHealthy: 3, desiredHealthy: 2, expectedPods: 3, disruptionsAllowed: 1}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: nats, namespace: app}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: nats}}
  template: {metadata: {labels: {app: nats}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: nats-0
  namespace: app
  labels: {app: nats}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: nats, uid: '', controller: true}]
spec: {nodeName: first, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: nats-1
  namespace: app
  labels: {app: nats}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: nats, uid: '', controller: true}]
spec: {nodeName: second, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: nats-2
  namespace: app
  labels: {app: nats}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: nats, uid: '', controller: true}]
spec: {nodeName: spare-1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: consul, namespace: app}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: consul}}
  template: {metadata: {labels: {app: consul}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: consul-0
  namespace: app
  labels: {app: consul}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: consul, uid: '', controller: true}]
spec: {nodeName: all, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: consul-1
  namespace: app
  labels: {app: consul}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: consul, uid: '', controller: true}]
spec: {nodeName: all, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: consul-2
  namespace: app
  labels: {app: consul}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: consul, uid: '', controller: true}]
spec: {nodeName: all, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mongo, namespace: app}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: mongo}}
  template: {metadata: {labels: {app: mongo}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: mongo-0
  namespace: app
  labels: {app: mongo}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: mongo, uid: '', controller: true}]
spec: {nodeName: shared, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: mongo-1
  namespace: app
  labels: {app: mongo}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: mongo, uid: '', controller: true}]
spec: {nodeName: shared, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: mongo-2
  namespace: app
  labels: {app: mongo}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: mongo, uid: '', controller: true}]
spec: {nodeName: spare-1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: mongo-shell, namespace: app, labels: {app: mongo}}
spec: {nodeName: spare-2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: broken, namespace: app}
spec:
  replicas: 4
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: broken}}
  template: {metadata: {labels: {app: broken}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: broken-0
  namespace: app
  labels: {app: broken}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: broken, uid: '', controller: true}]
spec: {nodeName: lost, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: broken-1
  namespace: app
  labels: {app: broken}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: broken, uid: '', controller: true}]
spec: {nodeName: spare-1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: broken-2
  namespace: app
  labels: {app: broken}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: broken, uid: '', controller: true}]
spec: {nodeName: spare-2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'False'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: broken-3
  namespace: app
  labels: {app: broken}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: broken, uid: '', controller: true}]
spec: {nodeName: spare-2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'False'}]}
