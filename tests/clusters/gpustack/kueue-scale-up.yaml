# Each added pod is gated until its queue has quota, which was not read. A restart of the same Deployment is unknown for that reason.
# kubernetes-sigs/kueue pkg/controller/jobs/deployment/deployment_webhook.go
nodes: [n1, n2, n3]
allNodes: {allocatable: {nvidia.com/gpu: '2'}}
run:
  kueue-system/kueue-controller-manager:
    on: [n3]
    selector: {app: kueue-controller-manager}
    labels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
    hashed: true
    requests: {cpu: 100m}
    container:
      name: manager
      image: 'registry.k8s.io/kueue/kueue:v0.17.0'
      readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
    startup: 20
    object: {metadata: {labels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}}}
    replicaSet: {spec: {selector: {matchLabels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}}}}
  app/llm:
    on: [n1]
    selector: {app: llm}
    labels: {kueue.x-k8s.io/queue-name: team, kueue.x-k8s.io/managed: 'true'}
    hashed: true
    requests: {nvidia.com/gpu: '1'}
    container:
      name: app
      image: 'registry.example/app:1'
      resources: {limits: {nvidia.com/gpu: '1'}}
      readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
    startup: 20
    object: {metadata: {labels: {kueue.x-k8s.io/queue-name: team}}}
    replicaSet: {spec: {selector: {matchLabels: {kueue.x-k8s.io/queue-name: team, kueue.x-k8s.io/managed: 'true'}}}}
    pod: {metadata: {finalizers: [kueue.x-k8s.io/managed]}}
cases:
  Kueue gates the pods of a scale-up:
    ask: [rollout-preflight, -n, app, --with, kubectl scale deployment/llm --replicas=3]
    verdict: unknown
    exit: 3
    findings: [{not-assessed: unknown}]
    shows: [Kueue]
