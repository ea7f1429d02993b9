# The update deletes each old pod, and creates none on a node whose taint the template does not tolerate.
nodes: [n1, g1, g2]
nodeFields:
  g1:
    labels: {gpu: 'true'}
    allocatable: {nvidia.com/gpu: '4'}
    object: {spec: {taints: [{key: nvidia.com/gpu, value: present, effect: NoSchedule}]}}
  g2:
    labels: {gpu: 'true'}
    allocatable: {nvidia.com/gpu: '4'}
    object: {spec: {taints: [{key: nvidia.com/gpu, value: present, effect: NoSchedule}]}}
run:
  app/device-plugin:
    on: [g1, g2]
    kind: DaemonSet
    requests: {cpu: 100m}
    container:
      name: app
      image: registry.example/app:1
      ports: [{containerPort: 8000}]
      readinessProbe: {httpGet: {path: /health, port: 8000}}
      lifecycle: {preStop: {sleep: {seconds: 5}}}
    spec: {nodeSelector: {gpu: 'true'}, tolerations: [{key: nvidia.com/gpu, operator: Exists}]}
    pod:
      spec: {tolerations: [{key: nvidia.com/gpu, operator: Exists}, {key: node.kubernetes.io/unschedulable, operator: Exists, effect: NoSchedule}]}
    startup: 20
    object:
      metadata: {annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: app}, labels: {app.kubernetes.io/managed-by: Helm}}
cases:
  the answer names the nodes:
    ask: [rollout-preflight, --with, tests/clusters/with/daemon-set-loses-tainted-nodes.yaml]
    verdict: at-risk
    exit: 1
    findings: [{replicas-lowered: at-risk}]
    hides: [0 of 0]
    shows: ['no longer runs on g1, g2']
