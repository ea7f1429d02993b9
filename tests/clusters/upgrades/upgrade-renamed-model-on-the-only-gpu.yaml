# Helm deletes chat, which frees the GPU for chat-v2. The true finding is an outage. Seen with a renamed model in vLLM's production-stack.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: deployment/chat deleted, Ready 1, lowest 0, then 0, 1 old pods gone; deployment/chat-v2 new, Ready 0, lowest 0, then 1, 0 old pods gone
nodes: [n1, n2]
allNodes: {labels: {beta.kubernetes.io/arch: amd64}, allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '1'}}
  n2: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/chat:
    on: [n1]
    hashed: true
    defaulted: true
    container: {name: c, image: 'app:1', resources: {limits: {nvidia.com/gpu: '1'}}}
    startup: 0
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}
        managedFields:
          - manager: helm
            operation: Apply
            apiVersion: apps/v1
            time: '2026-12-26T16:01:40Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec':
                    'f:containers':
                      'k:{"name":"c"}': {'f:image': {}, 'f:name': {}, 'f:resources': {'f:limits': {'f:nvidia.com/gpu': {}}}}
    pod:
      metadata: {labels: {topology.kubernetes.io/zone: a}}
      spec: {containers: [{name: c, image: 'app:1', resources: {limits: {nvidia.com/gpu: '1'}, requests: {nvidia.com/gpu: '1'}}}]}
cases:
  renamed model on the only gpu:
    ask: [rollout-preflight, --with, tests/clusters/with/renamed-model-on-the-only-gpu.yaml]
    verdict: at-risk
    exit: 1
    findings: [{change-deletes: at-risk}]
    absent: [rollout-stalls]
    hides: [add a node]
