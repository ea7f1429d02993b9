# With the default strategy, the only group of a LeaderWorkerSet stops first. Its leader took 7 minutes to start.
nodes: [gpu-1, gpu-2, cpu-1]
nodeFields: {gpu-1: {allocatable: {cpu: '32', nvidia.com/gpu: '8'}}, gpu-2: {allocatable: {cpu: '32', nvidia.com/gpu: '8'}}}
run:
  ml/llama:
    on: [gpu-1]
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
    pod:
      metadata:
        annotations: {leaderworkerset.sigs.k8s.io/size: '2'}
        labels: {leaderworkerset.sigs.k8s.io/group-index: '0', leaderworkerset.sigs.k8s.io/group-key: key0}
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
cases:
  a failure gets no plan for a drain: {ask: [node-failure, gpu-1], verdict: unsafe, exit: 1, findings: [failure-stays-down], hides: [then drain]}
  the model is down until its slowest pod is Ready:
    ask: [rollout-preflight, -n, ml, --with, tests/clusters/with/update-stops-the-only-group.yaml]
    verdict: at-risk
    exit: 1
    findings: [{single-replica: at-risk}]
    absent: [change-not-simulated, rollout-stalls]
    shows: [7 min]
  the Service of the leader needs no finding of its own:
    ask: [node-failure, gpu-1]
    verdict: unsafe
    exit: 1
    findings: [failure-stays-down]
    absent: [service-unserved]
---
apiVersion: leaderworkerset.x-k8s.io/v1
kind: LeaderWorkerSet
metadata: {name: llama, namespace: ml}
spec:
  replicas: 1
  startupPolicy: LeaderCreated
  rolloutStrategy: {type: RollingUpdate, rollingUpdateConfiguration: {maxSurge: 0, maxUnavailable: 1, partition: 0}}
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
status: {replicas: 1, readyReplicas: 1, updatedReplicas: 1}
---
apiVersion: v1
kind: Service
metadata: {name: llama-leader, namespace: ml}
spec:
  type: ClusterIP
  clusterIP: 10.96.0.13
  selector: {leaderworkerset.sigs.k8s.io/name: llama, leaderworkerset.sigs.k8s.io/worker-index: '0'}
  ports: [{port: 8000, targetPort: 8000}]
