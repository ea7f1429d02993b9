# No pod gets the new image until someone deletes it. Seen with Vault's chart, where it is the default.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: statefulset/store rolled, Ready 3, lowest 3, then 3, 0 old pods gone
nodes: [n1, n2]
allNodes: {labels: {beta.kubernetes.io/arch: amd64}, allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '1'}}
  n2: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/store:
    on: [n2, n1, n2]
    kind: StatefulSet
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
            time: '2026-12-26T16:02:16Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:serviceName': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec': {'f:containers': {'k:{"name":"c"}': {'f:image': {}, 'f:name': {}}}}
                'f:updateStrategy': {'f:type': {}}
      spec: {serviceName: store, updateStrategy: {type: OnDelete}}
    each:
      - {metadata: {labels: {topology.kubernetes.io/zone: b}}}
      - {metadata: {labels: {topology.kubernetes.io/zone: a}}}
      - {metadata: {labels: {topology.kubernetes.io/zone: b}}}
cases:
  OnDelete replaces no pod:
    ask: [rollout-preflight, --with, tests/clusters/with/on-delete-replaces-no-pod.yaml]
    verdict: safe
    exit: 0
    shows: [until you delete]
    hides: [The rollout of store finishes]
