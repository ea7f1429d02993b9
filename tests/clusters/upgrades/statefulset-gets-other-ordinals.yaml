# Pods outside the new range of ordinals are deleted, and their successors have other names.
nodes: [n1, n2, n3, n4]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  shop/db:
    on: [n1, n2, n3]
    kind: StatefulSet
    requests: {cpu: 200m}
    container: {image: 'example.com/db:1', readinessProbe: {tcpSocket: {port: 80}}}
    startup: 20
    object: {spec: {serviceName: db}}
cases:
  the pods are deleted:
    ask: [rollout-preflight, --with, tests/clusters/with/statefulset-gets-other-ordinals.yaml]
    verdict: at-risk
    exit: 1
    findings: [{change-deletes: at-risk}]
