# With numOfHosts above 1, KubeRay deletes all pods of a replica when one is gone.
nodes: [gpu-1, gpu-2, gpu-3]
allNodes: {labels: {feature.node.kubernetes.io/pci-10de.present: 'true'}, allocatable: {nvidia.com/gpu: '8'}}
run:
  ml/serve:
    on: [gpu-3, gpu-1, gpu-2]
    kind: Pod
    owner: ray.io/v1/RayCluster
    selector: {ray.io/cluster: serve}
    each:
      - {metadata: {labels: {ray.io/node-type: head}}}
      - spec: {containers: [{name: main, resources: {requests: {nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}}]}
        metadata:
          labels:
            ray.io/node-type: worker
            ray.io/group: big
            ray.io/worker-group-replica-name: big-m4t9d
            ray.io/worker-group-replica-index: '0'
            ray.io/replica-host-index: '0'
      - spec: {containers: [{name: main, resources: {requests: {nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}}]}
        metadata:
          labels:
            ray.io/node-type: worker
            ray.io/group: big
            ray.io/worker-group-replica-name: big-m4t9d
            ray.io/worker-group-replica-index: '0'
            ray.io/replica-host-index: '1'
cases:
  the only replica stops:
    ask: [gpu-2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{single-replica: at-risk}]
    hides: [No workload loses its last Ready pod]
