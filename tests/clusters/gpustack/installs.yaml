nodes: [n1, n2]
run:
  one/gpustack-operator-worker: &worker
    on: [n1]
    labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator, app.kubernetes.io/name: gpustack-operator-worker}
  two/gpustack-operator-worker: *worker
eachFlags: [--release, gpustack-operator-device-manager, -n, one]
cases:
  gpu does not need to choose an installation:
    {ask: [gpu], verdict: safe, exit: 0}
  two installations are a usage error:
    {ask: [n1], exit: 2, says: "there is more than one GPUStack install"}
  "-n selects one of two installations":
    {ask: [n1, -n, two], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], document: {/install/namespace: two}}
