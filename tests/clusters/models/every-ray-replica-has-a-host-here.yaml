# Two of four workers are left, but each replica loses a host, and KubeRay deletes the rest of both.
nodes: [gpu-1, gpu-2, gpu-3, gpu-4, cpu-1]
nodeFields:
  gpu-1: {allocatable: {nvidia.com/gpu: '8'}}
  gpu-2: {allocatable: {nvidia.com/gpu: '8'}}
  gpu-3: {allocatable: {nvidia.com/gpu: '8'}}
  gpu-4: {allocatable: {nvidia.com/gpu: '8'}}
run:
  ml/chat-x7k2p:
    on: [cpu-1, gpu-1, gpu-2, gpu-3, gpu-2]
    kind: Pod
    owner: ray.io/v1/RayCluster
    selector: {ray.io/cluster: chat-x7k2p, ray.io/is-ray-node: 'yes', ray.io/serve: 'true'}
    requests: {cpu: '2'}
    container: {image: 'registry.example/ray:2.50'}
    each:
      - {metadata: {labels: {ray.io/node-type: head, ray.io/group: headgroup}}}
      - spec:
          containers:
            - {name: main, image: 'registry.example/ray:2.50', resources: {requests: {cpu: '4', nvidia.com/gpu: '4'}, limits: {nvidia.com/gpu: '4'}}}
        metadata:
          labels:
            ray.io/node-type: worker
            ray.io/group: gpu
            ray.io/worker-group-replica-index: '0'
            ray.io/worker-group-replica-name: gpu-mmmmm
            ray.io/replica-host-index: '0'
      - spec:
          containers:
            - {name: main, image: 'registry.example/ray:2.50', resources: {requests: {cpu: '4', nvidia.com/gpu: '4'}, limits: {nvidia.com/gpu: '4'}}}
        metadata:
          labels:
            ray.io/node-type: worker
            ray.io/group: gpu
            ray.io/worker-group-replica-index: '0'
            ray.io/worker-group-replica-name: gpu-mmmmm
            ray.io/replica-host-index: '1'
      - spec:
          containers:
            - {name: main, image: 'registry.example/ray:2.50', resources: {requests: {cpu: '4', nvidia.com/gpu: '4'}, limits: {nvidia.com/gpu: '4'}}}
        metadata:
          labels:
            ray.io/node-type: worker
            ray.io/group: gpu
            ray.io/worker-group-replica-index: '1'
            ray.io/worker-group-replica-name: gpu-nnnnn
            ray.io/replica-host-index: '0'
      - spec:
          containers:
            - {name: main, image: 'registry.example/ray:2.50', resources: {requests: {cpu: '4', nvidia.com/gpu: '4'}, limits: {nvidia.com/gpu: '4'}}}
        metadata:
          labels:
            ray.io/node-type: worker
            ray.io/group: gpu
            ray.io/worker-group-replica-index: '1'
            ray.io/worker-group-replica-name: gpu-nnnnn
            ray.io/replica-host-index: '1'
    startup: 30
cases:
  an unread Service may send requests to a slow starter that declares no port:
    {ask: [gpu-1], without: [Service], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [sends requests]}
  no replica stays complete:
    ask: [gpu-2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{single-replica: at-risk}]
    hides: [No workload loses its last Ready pod, every workload keeps a Ready pod]
---
apiVersion: ray.io/v1
kind: RayService
metadata: {name: chat, namespace: ml}
spec:
  serveConfigV2: "applications:\n- name: llm\n  import_path: app:model\n  deployments:\n  - name: Model\n    num_replicas: 2\n    max_ongoing_requests: 16\n    placement_group_bundles: [{CPU: 1}, {GPU: 4}, {GPU: 4}]\n"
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
                resources: {requests: {cpu: '4', nvidia.com/gpu: '4'}, limits: {nvidia.com/gpu: '4'}}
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
              resources: {requests: {cpu: '4', nvidia.com/gpu: '4'}, limits: {nvidia.com/gpu: '4'}}
              ports: [{containerPort: 8000}]
---
apiVersion: v1
kind: Service
metadata: {name: chat-serve-svc, namespace: ml, ownerReferences: [{apiVersion: ray.io/v1, kind: RayService, name: chat, controller: true, uid: ''}]}
spec: {type: ClusterIP, clusterIP: 10.96.0.16, selector: {ray.io/cluster: chat-x7k2p, ray.io/serve: 'true'}, ports: [{port: 8000, targetPort: 8000}]}
