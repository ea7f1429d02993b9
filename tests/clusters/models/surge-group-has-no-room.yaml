# With maxUnavailable 0, no old group stops before a third one is Ready, and that fits nowhere.
nodes: [gpu-1, gpu-2, gpu-3, gpu-4, cpu-1]
nodeFields:
  gpu-1: {allocatable: {cpu: '32', nvidia.com/gpu: '8'}}
  gpu-2: {allocatable: {cpu: '32', nvidia.com/gpu: '8'}}
  gpu-3: {allocatable: {cpu: '32', nvidia.com/gpu: '8'}}
  gpu-4: {allocatable: {cpu: '32', nvidia.com/gpu: '8'}}
run:
  ml/llama:
    on: [gpu-1, gpu-3]
    kind: StatefulSet
    selector: {leaderworkerset.sigs.k8s.io/name: llama, leaderworkerset.sigs.k8s.io/worker-index: '0'}
    labels: {leaderworkerset.sigs.k8s.io/template-revision-hash: 6b9f7c5d84}
    container:
      name: vllm
      image: registry.example/vllm:0.11
      resources: {requests: {cpu: '4', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}
      ports: [{containerPort: 8000}]
      readinessProbe: {tcpSocket: {port: 8000}}
      lifecycle: {preStop: {sleep: {seconds: 10}}}
    each:
      - metadata:
          annotations: {leaderworkerset.sigs.k8s.io/size: '2'}
          labels: {leaderworkerset.sigs.k8s.io/group-index: '0', leaderworkerset.sigs.k8s.io/group-key: key0}
      - metadata:
          annotations: {leaderworkerset.sigs.k8s.io/size: '2'}
          labels: {leaderworkerset.sigs.k8s.io/group-index: '1', leaderworkerset.sigs.k8s.io/group-key: key1}
    startup: 420
    owner: leaderworkerset.x-k8s.io/v1/LeaderWorkerSet
    object:
      spec:
        serviceName: llama
        podManagementPolicy: Parallel
        updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
        template: {metadata: {annotations: {leaderworkerset.sigs.k8s.io/size: '2'}}}
  ml/llama-0:
    on: [gpu-2]
    kind: StatefulSet
    selector: {leaderworkerset.sigs.k8s.io/name: llama, leaderworkerset.sigs.k8s.io/group-index: '0', leaderworkerset.sigs.k8s.io/group-key: key0}
    labels: {leaderworkerset.sigs.k8s.io/template-revision-hash: 6b9f7c5d84}
    container:
      name: vllm
      image: registry.example/vllm:0.11
      resources: {requests: {cpu: '4', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}
    pod:
      metadata:
        name: llama-0-1
        annotations: {leaderworkerset.sigs.k8s.io/size: '2', leaderworkerset.sigs.k8s.io/leader-name: llama-0}
        labels: {leaderworkerset.sigs.k8s.io/worker-index: '1'}
    startup: 60
    owner: v1/Pod
    object:
      spec:
        serviceName: llama
        podManagementPolicy: Parallel
        ordinals: {start: 1}
        template: {metadata: {annotations: {leaderworkerset.sigs.k8s.io/size: '2', leaderworkerset.sigs.k8s.io/leader-name: llama-0}}}
  ml/llama-1:
    on: [gpu-4]
    kind: StatefulSet
    selector: {leaderworkerset.sigs.k8s.io/name: llama, leaderworkerset.sigs.k8s.io/group-index: '1', leaderworkerset.sigs.k8s.io/group-key: key1}
    labels: {leaderworkerset.sigs.k8s.io/template-revision-hash: 6b9f7c5d84}
    container:
      name: vllm
      image: registry.example/vllm:0.11
      resources: {requests: {cpu: '4', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}
    pod:
      metadata:
        name: llama-1-1
        annotations: {leaderworkerset.sigs.k8s.io/size: '2', leaderworkerset.sigs.k8s.io/leader-name: llama-1}
        labels: {leaderworkerset.sigs.k8s.io/worker-index: '1'}
    startup: 60
    owner: v1/Pod
    object:
      spec:
        serviceName: llama
        podManagementPolicy: Parallel
        ordinals: {start: 1}
        template: {metadata: {annotations: {leaderworkerset.sigs.k8s.io/size: '2', leaderworkerset.sigs.k8s.io/leader-name: llama-1}}}
cases:
  the audit finds the stall: {ask: [audit], verdict: unsafe, exit: 1, findings: [rollout-stalls: unsafe]}
  the PDB covers the workers: {ask: [pdb, -A], verdict: safe, exit: 0, findings: [pdb-missing], shows: [--min-available=3], hides: [worker-index]}
  the update stalls:
    ask: [rollout-preflight, -n, ml, --with, tests/clusters/with/surge-group-has-no-room.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
    absent: [change-not-simulated]
    shows: [nvidia.com/gpu, maxUnavailable]
  the default strategy needs no free GPU:
    ask: [rollout-preflight, -n, ml, --with, tests/clusters/with/groups-are-replaced-in-place.yaml]
    verdict: safe
    exit: 0
    absent: [rollout-stalls, single-replica]
---
apiVersion: leaderworkerset.x-k8s.io/v1
kind: LeaderWorkerSet
metadata: {name: llama, namespace: ml}
spec:
  replicas: 2
  startupPolicy: LeaderCreated
  rolloutStrategy: {type: RollingUpdate, rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0, partition: 0}}
  leaderWorkerTemplate:
    size: 2
    restartPolicy: RecreateGroupOnPodRestart
    workerTemplate:
      spec:
        containers:
          - {name: vllm, image: 'registry.example/vllm:0.11', resources: {requests: {cpu: '4', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}}
    leaderTemplate:
      spec:
        containers:
          - name: vllm
            image: registry.example/vllm:0.11
            resources: {requests: {cpu: '4', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}
            ports: [{containerPort: 8000}]
            readinessProbe: {tcpSocket: {port: 8000}}
            lifecycle: {preStop: {sleep: {seconds: 10}}}
status: {replicas: 2, readyReplicas: 2, updatedReplicas: 2}
---
apiVersion: v1
kind: Service
metadata: {name: llama-leader, namespace: ml}
spec:
  type: ClusterIP
  clusterIP: 10.96.0.15
  selector: {leaderworkerset.sigs.k8s.io/name: llama, leaderworkerset.sigs.k8s.io/worker-index: '0'}
  ports: [{port: 8000, targetPort: 8000}]
