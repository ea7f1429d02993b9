# spec.clusterIP is immutable. Seen with Prometheus's chart.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: the upgrade failed: server-side apply failed for object shop/web /v1, Kind=Service: Service
# "web" is invalid: spec.clusterIPs[0]: Invalid value: ["None"]: may not change once set
nodes: [n1, n2]
allNodes: {labels: {beta.kubernetes.io/arch: amd64}, allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '1'}}
  n2: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/web:
    on: [n2, n1]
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
            time: '2026-12-26T16:02:11Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec': {'f:containers': {'k:{"name":"c"}': {'f:image': {}, 'f:name': {}}}}
    each: [{metadata: {labels: {topology.kubernetes.io/zone: b}}}, {metadata: {labels: {topology.kubernetes.io/zone: a}}}]
cases:
  service becomes headless:
    ask: [rollout-preflight, --with, tests/clusters/with/service-becomes-headless.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
---
apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: shop
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}
spec:
  ports: [{port: 80, targetPort: 80}]
  selector: {app: web}
  clusterIP: 10.96.59.200
  clusterIPs: [10.96.59.200]
  sessionAffinity: None
  ipFamilies: [IPv4]
  ipFamilyPolicy: SingleStack
  internalTrafficPolicy: Cluster
status: {loadBalancer: {}}
