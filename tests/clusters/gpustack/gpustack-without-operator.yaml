# The defaults of GPUStack's own chart install the server and Higress.
nodes: [n1, n2, n3]
allNodes: {labels: {kubernetes.io/os: linux}}
run:
  gpustack-system/gpustack-server:
    on: [n2]
    kind: StatefulSet
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack, app.kubernetes.io/name: gpustack-chart, helm.sh/chart: gpustack-chart-0.1.0}}}
  gpustack-system/higress-controller:
    on: [n2]
    hashed: true
cases:
  the values cover Higress:
    {ask: [values, generate], exit: 0, shows: [helm upgrade gpustack CHART --version 0.1.0]}
