nodes: [n1, n2]
run:
  one/gpustack-operator-worker: &worker
    on: [n1]
    labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator, app.kubernetes.io/name: gpustack-operator-worker}
  two/gpustack-operator-worker: *worker
eachFlags: [--release, gpustack-operator-device-manager, -n, one]
cases:
  what is not about an install does not ask which:
    {ask: [gpu], verdict: safe, exit: 0}
  two installs are a question:
    {ask: [n1], exit: 2, says: "there is more than one GPUStack install"}
  the namespace answers it:
    {ask: [n1, -n, two], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], document: {/install/namespace: two}}
