# The autoscaler runs 4 pods, and the manifest says 1. Helm writes 1, and the ReplicaSet deletes three pods at once. With maxUnavailable 1 the Ready pods went 4, 1, 0, 1, 4.
# https://github.com/pingidentity/helm-charts/issues/276. Seen on a real 1.34.3 control plane with Helm 3.19.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
run:
  app/web:
    on: [n3, n1, n2, n3]
    hashed: true
    defaulted: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}}}
    startup: 5
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: app, meta.helm.sh/release-namespace: app}
        managedFields:
          - manager: kube-controller-manager
            operation: Update
            apiVersion: apps/v1
            fieldsType: FieldsV1
            fieldsV1: {'f:spec': {'f:replicas': {}}}
            subresource: scale
          - manager: helm
            operation: Update
            apiVersion: apps/v1
            time: '2026-12-26T15:27:01Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:selector': {}
                'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec':
                    'f:containers':
                      'k:{"name":"app"}':
                        'f:image': {}
                        'f:name': {}
                        'f:readinessProbe': {'f:tcpSocket': {'f:port': {}}}
                        'f:resources': {'f:requests': {'f:cpu': {}}}
      spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1, maxSurge: 1}}}
cases:
  replicas reset under autoscaler:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/replicas-reset-under-autoscaler.yaml]
    verdict: at-risk
    exit: 1
    findings: [{replicas-lowered: at-risk}, {single-replica: at-risk}]
    hides: [keeps at least 3 of 4]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: web
  namespace: app
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: app, meta.helm.sh/release-namespace: app}
spec:
  scaleTargetRef: {kind: Deployment, name: web, apiVersion: apps/v1}
  minReplicas: 4
  maxReplicas: 8
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
status:
  lastScaleTime: '2026-12-26T15:27:17Z'
  currentReplicas: 4
  desiredReplicas: 4
  currentMetrics: [{type: ''}]
  conditions:
    - type: AbleToScale
      status: 'True'
      lastTransitionTime: '2026-12-26T15:27:17Z'
      reason: SucceededGetScale
      message: the HPA controller was able to get the target's current scale
    - type: ScalingActive
      status: 'False'
      lastTransitionTime: '2026-12-26T15:27:32Z'
      reason: FailedGetResourceMetric
      message: 'the HPA was unable to compute the replica count: failed to get cpu utilization: unable to get metrics for resource cpu: unable to fetch metrics from resource metrics API: the server could not find the requested resource (get pods.metrics.k8s.io)'
