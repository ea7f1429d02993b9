# Kueue keeps its finalizer on a deleted member of a pod group.
nodes: [n1, g1, g2, g3, g4]
run:
  kueue-system/kueue-controller-manager:
    on: [n1]
    selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
  ml/train:
    kind: Pod
    on: [g1, g2]
    labels: {kueue.x-k8s.io/managed: 'true', kueue.x-k8s.io/queue-name: q, kueue.x-k8s.io/pod-group-name: train}
    pod: {metadata: {finalizers: [kueue.x-k8s.io/managed]}}
  ml/single:
    kind: Pod
    on: [g3]
    labels: {kueue.x-k8s.io/managed: 'true', kueue.x-k8s.io/queue-name: q}
    pod: {metadata: {finalizers: [kueue.x-k8s.io/managed]}}
  ml/annotated:
    kind: Pod
    on: [g4]
    labels: {kueue.x-k8s.io/managed: 'true', kueue.x-k8s.io/queue-name: q}
    pod: {metadata: {finalizers: [kueue.x-k8s.io/managed], annotations: {kueue.x-k8s.io/pod-group-name: long}}}
cases:
  an annotation names the group since Kueue 0.18:
    {ask: [g4, --force, --fail-on, blocked], verdict: at-risk, outcome: hangs, exit: 1, findings: [finalizer-holds-pod]}
  the drain of a member may hang:
    ask: [g1, --force, --fail-on, blocked]
    verdict: at-risk
    outcome: hangs
    exit: 1
    findings: [finalizer-holds-pod]
    shows: [delete Workload train]
  a pod without a group is released:
    {ask: [g3, --force, --fail-on, blocked], verdict: at-risk, outcome: finishes, exit: 0, findings: [unmanaged-pod], absent: [finalizer-holds-pod]}
