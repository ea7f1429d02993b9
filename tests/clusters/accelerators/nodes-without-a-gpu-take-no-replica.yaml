# The models have no node selector. Only their requests keep them off c1 and c2.
nodes: [c1, c2, g1, g2]
allNodes: {labels: {topology.kubernetes.io/zone: b}}
nodeFields:
  g1: &gpu
    labels: {topology.kubernetes.io/zone: a, cloud.google.com/gke-spot: 'true'}
    allocatable: {nvidia.com/gpu: '8'}
  g2: *gpu
run:
  spread/llm: {on: [g1, g1, g2], requests: {nvidia.com/gpu: '1'}}
  together/llm:
    on: [g1, g1]
    kind: StatefulSet
    requests: {nvidia.com/gpu: '1'}
    container: {volumeMounts: [{name: data, mountPath: /data}]}
    spec: {volumes: [{name: data, emptyDir: {}}]}
  single/redis:
    on: [g2]
    container: {name: redis, image: 'redis:7'}
    requests: {nvidia.com/gpu: '1'}
    startup: 20
    service: {clusterIP: 10.96.0.15, ports: [{port: 6379, targetPort: 6379}]}
cases:
  replicas on every GPU node are spread:
    ask: [placement, -n, spread]
    verdict: safe
    exit: 0
    absent: [replicas-share-node, replicas-share-zone]
  a required spread would count the other nodes, and keep a pod Pending:
    ask: [placement, -n, together]
    verdict: unsafe
    exit: 0
    findings: [replicas-share-node: at-risk]
    document: {/findings/1/remedy/text: spread them over kubernetes.io/hostname with maxSkew 1 and ScheduleAnyway}
  no other node can take it off the spot nodes:
    ask: [audit, -n, single]
    verdict: at-risk
    exit: 1
    findings: [failure-outage: at-risk]
    hides: [off spot nodes]
