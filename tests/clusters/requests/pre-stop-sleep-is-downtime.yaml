# Recreate waits until the old pod has stopped, and its preStop sleeps 25 s. The outage lasted 30 s.
# Seen on a real 1.34.3 control plane, with a simulated kubelet that waited for the sleep.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
run:
  app/web:
    on: [n2]
    hashed: true
    defaulted: true
    requests: {cpu: 100m}
    container:
      name: app
      image: 'registry.example/app:1'
      readinessProbe: {tcpSocket: {port: 8000}}
      lifecycle: {preStop: {sleep: {seconds: 25}}}
    startup: 4
    object:
      metadata:
        annotations:
          kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"web","namespace":"app"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"web"}},"strategy":{"type":"Recreate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"registry.example/app:1","lifecycle":{"preStop":{"sleep":{"seconds":25}}},"name":"app","readinessProbe":{"tcpSocket":{"port":8000}},"resources":{"requests":{"cpu":"100m"}}}]}}}}

    '
        managedFields:
          - manager: kubectl-client-side-apply
            operation: Update
            apiVersion: apps/v1
            time: '2026-12-26T15:28:19Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:strategy': {'f:type': {}}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec':
                    'f:containers':
                      'k:{"name":"app"}':
                        'f:image': {}
                        'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}
                        'f:name': {}
                        'f:readinessProbe': {'f:tcpSocket': {'f:port': {}}}
                        'f:resources': {'f:requests': {'f:cpu': {}}}
      spec: {strategy: {type: Recreate}}
cases:
  a preStop sleep is part of the downtime:
    ask: [rollout-preflight, -n, app, --max-downtime, 15s, --with, kubectl rollout restart deployment/web]
    verdict: at-risk
    exit: 1
    findings: [{single-replica: at-risk}]
