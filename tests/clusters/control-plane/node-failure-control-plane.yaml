# A control plane with short timers and kube-vip, and a node that has failed already.
nodes: [cp-1, cp-2, cp-3, w1, w2]
namespaces: [kube-system]
run:
  app/first: {on: [cp-1]}
  app/web: {on: [w1]}
  app/elected: {on: [w2, cp-3]}
cases:
  the timers come from the static pods:
    ask: [node-failure, w1]
    verdict: at-risk
    exit: 1
    findings: [failure-outage]
    document:
      /workloads/0/recoverySeconds: {"least": 70, "most": 85}
      /timers/read: true
  a new controller manager starts the grace period again:
    ask: [node-failure, cp-1]
    verdict: at-risk
    exit: 1
    findings: [api-address-moves, etcd-quorum-at-edge]
    document:
      /workloads/0/recoverySeconds: {"least": 95, "most": 105}
  the virtual IP stays if another node fails:
    ask: [node-failure, cp-2]
    verdict: safe
    exit: 0
    findings: [etcd-quorum-at-edge]
    absent: [api-address-moves]
  nothing is replaced without a quorum:
    ask: [node-failure, cp-1, cp-2]
    verdict: unsafe
    exit: 1
    findings: [{etcd-quorum-lost: unsafe}]
    document:
      /workloads/0/recovery: "node-returns"
      /workloads/0/cause: "control-plane"
      /emergencySteps: []
      /findings/0/code: "etcd-quorum-lost"
    absent: [api-address-moves]
  a leader moves when its lease expires:
    ask: [node-failure, w2]
    verdict: safe
    exit: 0
    findings: [leader-moves]
  a node that has failed already is not safe:
    ask: [node-failure, dead]
    verdict: unsafe
    exit: 1
    findings: [node-not-responding]
  stuck shows what waits for a failed node:
    ask: [stuck]
    verdict: unsafe
    exit: 0
    findings: [node-not-responding]
    document:
      /failedNodes/0/waiting/0/pod: "db-0"
      /failedNodes/0/waiting/0/needsAction: true
      /failedNodes/0/emergencySteps/1: "kubectl taint node dead node.kubernetes.io/out-of-service=nodeshutdown:NoExecute --overwrite"
  the reboot outlook names the virtual IP:
    ask: [control-plane, cp-1]
    verdict: safe
    exit: 0
    findings: [api-address-moves]
---
apiVersion: v1
kind: Pod
metadata: {name: etcd-cp-1, namespace: kube-system, labels: {component: etcd}, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: cp-1, containers: [{name: etcd, args: []}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver-cp-1, namespace: kube-system, labels: {component: kube-apiserver}, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: cp-1, containers: [{name: kube-apiserver, args: [--default-unreachable-toleration-seconds=60]}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-controller-manager-cp-1, namespace: kube-system, labels: {component: kube-controller-manager}, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: cp-1, containers: [{name: kube-controller-manager, args: [--node-monitor-grace-period, 20s]}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-vip-cp-1, namespace: kube-system, labels: {component: kube-vip}, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: cp-1, containers: [{name: kube-vip, args: []}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: etcd-cp-2, namespace: kube-system, labels: {component: etcd}, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: cp-2, containers: [{name: etcd, args: []}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver-cp-2, namespace: kube-system, labels: {component: kube-apiserver}, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: cp-2, containers: [{name: kube-apiserver, args: [--default-unreachable-toleration-seconds=60]}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-controller-manager-cp-2, namespace: kube-system, labels: {component: kube-controller-manager}, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: cp-2, containers: [{name: kube-controller-manager, args: [--node-monitor-grace-period, 20s]}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-vip-cp-2, namespace: kube-system, labels: {component: kube-vip}, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: cp-2, containers: [{name: kube-vip, args: []}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: etcd-cp-3, namespace: kube-system, labels: {component: etcd}, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: cp-3, containers: [{name: etcd, args: []}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver-cp-3, namespace: kube-system, labels: {component: kube-apiserver}, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: cp-3, containers: [{name: kube-apiserver, args: [--default-unreachable-toleration-seconds=60]}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-controller-manager-cp-3, namespace: kube-system, labels: {component: kube-controller-manager}, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: cp-3, containers: [{name: kube-controller-manager, args: [--node-monitor-grace-period, 20s]}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-vip-cp-3, namespace: kube-system, labels: {component: kube-vip}, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: cp-3, containers: [{name: kube-vip, args: []}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: kube-controller-manager, namespace: kube-system}
spec: {holderIdentity: cp-1_0a1b, leaseDurationSeconds: 15}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: plndr-cp-lock, namespace: kube-system}
spec: {holderIdentity: cp-1, leaseDurationSeconds: 15}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: elected, namespace: app}
spec: {holderIdentity: elected-1-0, leaseDurationSeconds: 15}
---
apiVersion: v1
kind: Node
metadata: {name: dead, labels: {kubernetes.io/hostname: dead}}
spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: Unknown}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: app}
spec: {replicas: 1, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: db-0, namespace: app, labels: {app: db}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: "", controller: true}], deletionTimestamp: "2026-01-01T00:00:00Z"}
spec: {nodeName: dead, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "False"}]}
