# Kueue keeps its finalizer on a deleted member of a pod group.
nodes: [n1, g1, g2, g3]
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
cases:
  the drain of a member may hang:
    ask: [g1, --force, --fail-on, blocked]
    verdict: at-risk
    outcome: hangs
    exit: 1
    findings: [finalizer-holds-pod]
    shows: [delete Workload train]
  a pod without a group is released:
    {ask: [g3, --force, --fail-on, blocked], verdict: at-risk, outcome: finishes, exit: 0, findings: [unmanaged-pod], absent: [finalizer-holds-pod]}
