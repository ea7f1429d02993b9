# A DaemonSet's maxUnavailable defaults to 1, and must be 0 if maxSurge is not.
# pkg/apis/apps/validation/validation.go (ValidateRollingUpdateDaemonSet). Seen on a real 1.34.3 control plane.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
run:
  app/agent:
    on: [n2, n1, n3]
    kind: DaemonSet
    defaulted: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}}}
    startup: 4
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations:
          deprecated.daemonset.template.generation: '1'
          meta.helm.sh/release-name: app
          meta.helm.sh/release-namespace: app
        managedFields:
          - manager: helm
            operation: Apply
            apiVersion: apps/v1
            time: '2026-12-26T15:27:50Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:selector': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec':
                    'f:containers':
                      'k:{"name":"app"}':
                        'f:image': {}
                        'f:name': {}
                        'f:readinessProbe': {'f:tcpSocket': {'f:port': {}}}
                        'f:resources': {'f:requests': {'f:cpu': {}}}
      spec: {updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1, maxSurge: 0}}}
    pod:
      metadata: {labels: {controller-revision-hash: 6d66bd4d8f}}
      spec:
        tolerations:
          - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}
          - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}
          - {key: node.kubernetes.io/disk-pressure, operator: Exists, effect: NoSchedule}
          - {key: node.kubernetes.io/memory-pressure, operator: Exists, effect: NoSchedule}
          - {key: node.kubernetes.io/pid-pressure, operator: Exists, effect: NoSchedule}
          - {key: node.kubernetes.io/unschedulable, operator: Exists, effect: NoSchedule}
    each:
      - spec:
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [n2]}]}]
      - spec:
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [n1]}]}]
      - spec:
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [n3]}]}]
cases:
  daemon set surge and unavailable:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/daemon-set-surge-and-unavailable.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
