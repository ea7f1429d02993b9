# The Service gets a new name for its target port, which the old pods lack. It has no endpoint until a new pod is Ready.
# k8s.io/endpointslice utils.go (FindPort). Seen on a real 1.34.3 control plane: the endpoints went 2, 0, 1, 2. The webhook was added by hand.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
namespaces: [team]
run:
  app/policy:
    on: [n2, n1]
    hashed: true
    defaulted: true
    requests: {cpu: 100m}
    container:
      name: app
      image: 'registry.example/app:1'
      ports: [{name: https, containerPort: 9443}]
      readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
    startup: 4
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: app, meta.helm.sh/release-namespace: app}
        managedFields:
          - manager: helm
            operation: Update
            apiVersion: apps/v1
            time: '2026-12-26T15:35:16Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec':
                    'f:containers':
                      'k:{"name":"app"}':
                        'f:image': {}
                        'f:name': {}
                        'f:ports':
                          'k:{"containerPort":9443,"protocol":"TCP"}': {'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}
                        'f:readinessProbe': {'f:tcpSocket': {'f:port': {}}}
                        'f:resources': {'f:requests': {'f:cpu': {}}}
cases:
  webhook port renamed:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/webhook-port-renamed.yaml]
    verdict: unsafe
    exit: 1
    findings: [{service-loses-endpoints: at-risk}, {webhook-unserved: unsafe}]
---
apiVersion: v1
kind: Service
metadata:
  name: policy
  namespace: app
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: app, meta.helm.sh/release-namespace: app}
spec:
  ports: [{name: https, port: 443, targetPort: https}]
  selector: {app: policy}
  clusterIPs: [10.96.121.215]
  sessionAffinity: None
  ipFamilies: [IPv4]
  ipFamilyPolicy: SingleStack
  internalTrafficPolicy: Cluster
status: {loadBalancer: {}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: policy}
webhooks:
  - name: policy.example.com
    failurePolicy: Fail
    sideEffects: None
    admissionReviewVersions: [v1]
    clientConfig: {service: {namespace: app, name: policy, port: 443}}
    rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]
    namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [app]}]}
