# Group 0 of the LeaderWorkerSet restarts and has room, and group 1 serves meanwhile.
nodes: [gpu-1, gpu-2, gpu-3, gpu-4, gpu-5, cpu-1]
nodeFields:
  gpu-1: {allocatable: {nvidia.com/gpu: '8'}}
  gpu-2: {allocatable: {nvidia.com/gpu: '8'}}
  gpu-3: {allocatable: {nvidia.com/gpu: '8'}}
  gpu-4: {allocatable: {nvidia.com/gpu: '8'}}
  gpu-5: {allocatable: {nvidia.com/gpu: '8'}}
run:
  ml/llama:
    on: [gpu-1, gpu-3]
    kind: StatefulSet
    selector: {leaderworkerset.sigs.k8s.io/name: llama, leaderworkerset.sigs.k8s.io/worker-index: '0'}
    labels: {leaderworkerset.sigs.k8s.io/template-revision-hash: 6b9f7c5d84}
    container:
      image: registry.example/vllm:0.11
      resources: {requests: {cpu: '4', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}
      readinessProbe: {tcpSocket: {port: 8000}}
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
        podManagementPolicy: Parallel
        updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
        template: {metadata: {annotations: {leaderworkerset.sigs.k8s.io/size: '2'}}}
  ml/llama-0:
    on: [gpu-2]
    kind: StatefulSet
    selector: {leaderworkerset.sigs.k8s.io/name: llama, leaderworkerset.sigs.k8s.io/group-index: '0', leaderworkerset.sigs.k8s.io/group-key: key0}
    labels: {leaderworkerset.sigs.k8s.io/template-revision-hash: 6b9f7c5d84}
    container: {image: 'registry.example/vllm:0.11', resources: {requests: {cpu: '4', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}}
    pod:
      metadata:
        name: llama-0-1
        annotations: {leaderworkerset.sigs.k8s.io/size: '2', leaderworkerset.sigs.k8s.io/leader-name: llama-0}
        labels: {leaderworkerset.sigs.k8s.io/worker-index: '1'}
    startup: 60
    owner: v1/Pod
    object:
      spec:
        podManagementPolicy: Parallel
        ordinals: {start: 1}
        template: {metadata: {annotations: {leaderworkerset.sigs.k8s.io/size: '2', leaderworkerset.sigs.k8s.io/leader-name: llama-0}}}
  ml/llama-1:
    on: [gpu-4]
    kind: StatefulSet
    selector: {leaderworkerset.sigs.k8s.io/name: llama, leaderworkerset.sigs.k8s.io/group-index: '1', leaderworkerset.sigs.k8s.io/group-key: key1}
    labels: {leaderworkerset.sigs.k8s.io/template-revision-hash: 6b9f7c5d84}
    container: {image: 'registry.example/vllm:0.11', resources: {requests: {cpu: '4', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}}
    pod:
      metadata:
        name: llama-1-1
        annotations: {leaderworkerset.sigs.k8s.io/size: '2', leaderworkerset.sigs.k8s.io/leader-name: llama-1}
        labels: {leaderworkerset.sigs.k8s.io/worker-index: '1'}
    startup: 60
    owner: v1/Pod
    object:
      spec:
        podManagementPolicy: Parallel
        ordinals: {start: 1}
        template: {metadata: {annotations: {leaderworkerset.sigs.k8s.io/size: '2', leaderworkerset.sigs.k8s.io/leader-name: llama-1}}}
cases:
  the other group serves:
    ask: [gpu-2]
    verdict: safe
    outcome: finishes
    exit: 0
    hides: [It has one replica, run 3 replicas]
  the audit reports no rollout of the workers:
    ask: [audit]
    verdict: at-risk
    exit: 1
    findings: [failure-fewer-replicas]
    absent: [single-replica]
    shows: [because an operator runs them]
  a step that evicts a worker lasts until its leader is back:
    ask: [drain-plan]
    verdict: safe
    exit: 0
    hides: [~60s]
  the next drain waits for the whole group:
    ask: [--one-by-one, gpu-2, gpu-4]
    verdict: safe
    outcome: finishes
    exit: 0
    shows: ['{.status.readyReplicas}=2', leaderworkerset/llama, pod/llama-0-1]
  placement counts complete groups:
    ask: [placement, -A]
    verdict: safe
    exit: 0
    hides: [down if]
  a restart of the leaders alone is not answered without the resource:
    without: [LeaderWorkerSet]
    ask: [rollout-preflight, statefulset/llama, -n, ml]
    verdict: unknown
    exit: 3
    notAssessed: [how many groups of llama serve]
---
apiVersion: leaderworkerset.x-k8s.io/v1
kind: LeaderWorkerSet
metadata: {name: llama, namespace: ml}
spec:
  replicas: 2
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
