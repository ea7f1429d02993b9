# One Ray replica of two hosts is replaced. The other has no host on the node.
nodes: [gpu-1, gpu-2, gpu-3, gpu-4, gpu-5, cpu-1]
nodeFields:
  gpu-1: {allocatable: {cpu: '32', nvidia.com/gpu: '8'}}
  gpu-2: {allocatable: {cpu: '32', nvidia.com/gpu: '8'}}
  gpu-3: {allocatable: {cpu: '32', nvidia.com/gpu: '8'}}
  gpu-4: {allocatable: {cpu: '32', nvidia.com/gpu: '8'}}
  gpu-5: {allocatable: {cpu: '32', nvidia.com/gpu: '8'}}
run:
  ml/chat-x7k2p:
    on: [cpu-1, gpu-1, gpu-2, gpu-3, gpu-4]
    kind: Pod
    owner: ray.io/v1/RayCluster
    selector: {ray.io/cluster: chat-x7k2p, ray.io/is-ray-node: 'yes', ray.io/serve: 'true'}
    requests: {cpu: '2'}
    container: {name: ray-head, image: 'registry.example/ray:2.50', ports: [{containerPort: 8000}], readinessProbe: {exec: {command: [health]}}}
    each:
      - {metadata: {labels: {ray.io/node-type: head, ray.io/group: headgroup}}}
      - spec:
          containers:
            - name: ray-worker
              image: registry.example/ray:2.50
              resources: {requests: {cpu: '4', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}
              ports: [{containerPort: 8000}]
              readinessProbe: {exec: {command: [health]}}
        metadata:
          labels:
            ray.io/node-type: worker
            ray.io/group: gpu
            ray.io/worker-group-replica-index: '0'
            ray.io/worker-group-replica-name: gpu-mmmmm
            ray.io/replica-host-index: '0'
      - spec:
          containers:
            - name: ray-worker
              image: registry.example/ray:2.50
              resources: {requests: {cpu: '4', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}
              ports: [{containerPort: 8000}]
              readinessProbe: {exec: {command: [health]}}
        metadata:
          labels:
            ray.io/node-type: worker
            ray.io/group: gpu
            ray.io/worker-group-replica-index: '0'
            ray.io/worker-group-replica-name: gpu-mmmmm
            ray.io/replica-host-index: '1'
      - spec:
          containers:
            - name: ray-worker
              image: registry.example/ray:2.50
              resources: {requests: {cpu: '4', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}
              ports: [{containerPort: 8000}]
              readinessProbe: {exec: {command: [health]}}
        metadata:
          labels:
            ray.io/node-type: worker
            ray.io/group: gpu
            ray.io/worker-group-replica-index: '1'
            ray.io/worker-group-replica-name: gpu-nnnnn
            ray.io/replica-host-index: '0'
      - spec:
          containers:
            - name: ray-worker
              image: registry.example/ray:2.50
              resources: {requests: {cpu: '4', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}
              ports: [{containerPort: 8000}]
              readinessProbe: {exec: {command: [health]}}
        metadata:
          labels:
            ray.io/node-type: worker
            ray.io/group: gpu
            ray.io/worker-group-replica-index: '1'
            ray.io/worker-group-replica-name: gpu-nnnnn
            ray.io/replica-host-index: '1'
    startup: 30
cases:
  the other replica serves:
    ask: [gpu-2]
    verdict: safe
    outcome: finishes
    exit: 0
---
apiVersion: ray.io/v1
kind: RayService
metadata: {name: chat, namespace: ml}
spec:
  serveConfigV2: "applications:\n- name: llm\n  import_path: app:model\n  deployments:\n  - name: Model\n    num_replicas: 2\n    max_ongoing_requests: 16\n    placement_group_bundles: [{CPU: 1}, {GPU: 8}, {GPU: 8}]\n"
  rayClusterConfig:
    rayVersion: 2.50.0
    headGroupSpec:
      rayStartParams: {}
      template:
        spec: {containers: [{name: ray-head, image: 'registry.example/ray:2.50', resources: {requests: {cpu: '2'}}, ports: [{containerPort: 8000}]}]}
    workerGroupSpecs:
      - groupName: gpu
        replicas: 2
        minReplicas: 2
        maxReplicas: 2
        numOfHosts: 2
        rayStartParams: {}
        template:
          spec:
            containers:
              - name: ray-worker
                image: registry.example/ray:2.50
                resources: {requests: {cpu: '4', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}
                ports: [{containerPort: 8000}]
status: {activeServiceStatus: {rayClusterName: chat-x7k2p}}
---
apiVersion: ray.io/v1
kind: RayCluster
metadata:
  name: chat-x7k2p
  namespace: ml
  labels: {ray.io/originated-from-cr-name: chat, ray.io/originated-from-crd: RayService}
  ownerReferences: [{apiVersion: ray.io/v1, kind: RayService, name: chat, controller: true, uid: ''}]
spec:
  rayVersion: 2.50.0
  headGroupSpec:
    rayStartParams: {}
    template:
      spec: {containers: [{name: ray-head, image: 'registry.example/ray:2.50', resources: {requests: {cpu: '2'}}, ports: [{containerPort: 8000}]}]}
  workerGroupSpecs:
    - groupName: gpu
      replicas: 2
      minReplicas: 2
      maxReplicas: 2
      numOfHosts: 2
      rayStartParams: {}
      template:
        spec:
          containers:
            - name: ray-worker
              image: registry.example/ray:2.50
              resources: {requests: {cpu: '4', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}
              ports: [{containerPort: 8000}]
---
apiVersion: v1
kind: Service
metadata: {name: chat-serve-svc, namespace: ml, ownerReferences: [{apiVersion: ray.io/v1, kind: RayService, name: chat, controller: true, uid: ''}]}
spec: {type: ClusterIP, clusterIP: 10.96.0.16, selector: {ray.io/cluster: chat-x7k2p, ray.io/serve: 'true'}, ports: [{port: 8000, targetPort: 8000}]}
