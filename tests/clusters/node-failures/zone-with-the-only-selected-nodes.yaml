# The autoscaler's pool for zone a cannot grow while that zone is down.
nodes: [a1, a2, b1]
nodeFields:
  a1: {labels: &a {topology.kubernetes.io/zone: a, eks.amazonaws.com/nodegroup: ng-a}}
  a2: {labels: *a}
  b1: {labels: {topology.kubernetes.io/zone: b, eks.amazonaws.com/nodegroup: ng-b}}
run:
  shop/web: {on: [a1, a2], spec: {nodeSelector: {eks.amazonaws.com/nodegroup: ng-a}}}
  kube-system/cluster-autoscaler: {on: [b1], container: {image: 'example.com/cluster-autoscaler:1'}}
cases:
  only a node in another zone helps:
    ask: [node-failure, a1, a2]
    verdict: unsafe
    exit: 1
    findings: [failure-stays-down: unsafe]
    shows: [add a node outside zone a]
    hides: [pool ng-a, in zone a]
