# Kueue copies the Deployment's queue label to its pods, and gates them until the queue has quota.
# kubernetes-sigs/kueue pkg/controller/jobs/deployment/deployment_webhook.go
nodes: [n1, n2, n3]
allNodes: {allocatable: {nvidia.com/gpu: '2'}}
namespaces: [app]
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
cases:
  Kueue gates the pods of a new Deployment in a queue:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/kueue-new-deployment.yaml]
    verdict: unknown
    exit: 3
    findings: [{not-assessed: unknown}]
    shows: [Kueue]
