# admission gives a claim without storageClassName the default class, which provisions a disk. Seen with Ollama's chart.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: deployment/web rolled, Ready 1, lowest 1, then 1, 1 old pods gone
nodes: [n1, n2]
allNodes: {labels: {beta.kubernetes.io/arch: amd64}, allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '1'}}
  n2: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/web:
    on: [n2]
    hashed: true
    defaulted: true
    container: {name: c, image: 'app:1'}
    startup: 0
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}
        managedFields:
          - manager: helm
            operation: Apply
            apiVersion: apps/v1
            time: '2026-12-26T16:01:43Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec': {'f:containers': {'k:{"name":"c"}': {'f:image': {}, 'f:name': {}}}}
    pod: {metadata: {labels: {topology.kubernetes.io/zone: b}}}
cases:
  new claim of the default class:
    ask: [rollout-preflight, --with, tests/clusters/with/new-claim-of-the-default-class.yaml]
    verdict: safe
    exit: 0
    absent: [rollout-stalls]
    hides: [unbound immediate]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}
provisioner: disk.lab
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
