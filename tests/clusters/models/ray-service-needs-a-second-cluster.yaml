# A new image makes KubeRay start a second cluster, and the old one keeps both GPUs until the new one serves.
nodes: [gpu-1, gpu-2, cpu-1]
nodeFields: {gpu-1: {allocatable: {cpu: '32', nvidia.com/gpu: '1'}}, gpu-2: {allocatable: {cpu: '32', nvidia.com/gpu: '1'}}}
run:
  ml/chat-x7k2p:
    on: [cpu-1, gpu-1, gpu-2]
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
              resources: {requests: {cpu: '4', nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}
              ports: [{containerPort: 8000}]
              readinessProbe: {exec: {command: [health]}}
        metadata: {labels: {ray.io/node-type: worker, ray.io/group: gpu, ray.io/worker-group-replica-index: '0'}}
      - spec:
          containers:
            - name: ray-worker
              image: registry.example/ray:2.50
              resources: {requests: {cpu: '4', nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}
              ports: [{containerPort: 8000}]
              readinessProbe: {exec: {command: [health]}}
        metadata: {labels: {ray.io/node-type: worker, ray.io/group: gpu, ray.io/worker-group-replica-index: '1'}}
    startup: 30
cases:
  the upgrade stalls:
    ask: [rollout-preflight, -n, ml, --with, tests/clusters/with/ray-service-needs-a-second-cluster.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
    absent: [change-not-simulated]
    shows: [nvidia.com/gpu, upgradeStrategy]
  a new serveConfigV2 creates no pod:
    ask: [rollout-preflight, -n, ml, --with, tests/clusters/with/ray-service-keeps-its-cluster.yaml]
    verdict: at-risk
    exit: 1
    findings: [change-not-simulated]
    absent: [rollout-stalls]
    shows: [serveConfigV2]
---
apiVersion: ray.io/v1
kind: RayService
metadata: {name: chat, namespace: ml}
spec:
  serveConfigV2: "applications:\n- name: llm\n  import_path: app:model\n  deployments:\n  - name: Model\n    num_replicas: 2\n    max_ongoing_requests: 16\n    ray_actor_options: {num_gpus: 1}\n"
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
        numOfHosts: 1
        rayStartParams: {}
        template:
          spec:
            containers:
              - name: ray-worker
                image: registry.example/ray:2.50
                resources: {requests: {cpu: '4', nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}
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
      numOfHosts: 1
      rayStartParams: {}
      template:
        spec:
          containers:
            - name: ray-worker
              image: registry.example/ray:2.50
              resources: {requests: {cpu: '4', nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}
              ports: [{containerPort: 8000}]
---
apiVersion: v1
kind: Service
metadata: {name: chat-serve-svc, namespace: ml, ownerReferences: [{apiVersion: ray.io/v1, kind: RayService, name: chat, controller: true, uid: ''}]}
spec: {type: ClusterIP, clusterIP: 10.96.0.14, selector: {ray.io/cluster: chat-x7k2p, ray.io/serve: 'true'}, ports: [{port: 8000, targetPort: 8000}]}
