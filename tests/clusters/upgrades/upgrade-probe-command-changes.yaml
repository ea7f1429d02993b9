# only the command of an exec probe changes. That is a change of the template. The Ready pods went 1, 0, 1.
# Seen on a real 1.34.3 control plane with Helm 4.2.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
run:
  app/db:
    on: [n2]
    kind: StatefulSet
    hashed: true
    defaulted: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {exec: {command: [sh, -c, pg_isready]}, periodSeconds: 5}}
    startup: 5
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: app, meta.helm.sh/release-namespace: app}
        managedFields:
          - manager: helm
            operation: Apply
            apiVersion: apps/v1
            time: '2026-12-26T15:29:25Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:serviceName': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec':
                    'f:containers':
                      'k:{"name":"app"}':
                        'f:image': {}
                        'f:name': {}
                        'f:readinessProbe': {'f:exec': {'f:command': {}}}
                        'f:resources': {'f:requests': {'f:cpu': {}}}
      spec: {serviceName: db}
cases:
  probe command changes:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/probe-command-changes.yaml]
    verdict: at-risk
    exit: 1
    findings: [{single-replica: at-risk}]
    hides: [No workload restarts]
