# b has a free GPU. The model cannot go there because its disk is in the zone of a.
nodes: [a, b]
allNodes: {allocatable: {nvidia.com/gpu: '1'}}
nodeFields:
  a: {labels: {topology.kubernetes.io/zone: z1}}
  b: {labels: {topology.kubernetes.io/zone: z2}}
run:
  ai/model:
    on: [a]
    requests: {nvidia.com/gpu: '1'}
    container: {image: example, resources: {limits: {nvidia.com/gpu: '1'}}}
    spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: weights}}]}
cases:
  free gpu in another zone gpu:
    ask: [gpu]
    verdict: at-risk
    exit: 0
    findings: [{gpu-capacity-short: at-risk}]
    shows: [no such node can use its volume]
    hides: [keep enough accelerators free on other nodes]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: weights, namespace: ai}
spec: {accessModes: [ReadWriteOnce], volumeName: pv-weights, resources: {requests: {storage: 5Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-weights}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 5Gi}
  csi: {driver: disk.example.com, volumeHandle: weights}
  claimRef: {name: weights, namespace: ai}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [z1]}]}]}}
status: {phase: Bound}
