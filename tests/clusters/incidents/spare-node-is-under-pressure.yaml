# Only n1 and n2 can run `model`, and n2 has run out of disk space.
nodes: [n1, n2, n3]
nodeFields:
  n1: {labels: {pool: gpu}}
  n2:
    labels: {pool: gpu}
    object:
      spec: {taints: [{key: node.kubernetes.io/disk-pressure, effect: NoSchedule}]}
      status: {conditions: [{type: Ready, status: 'True'}, {type: DiskPressure, status: 'True'}]}
run:
  app/model: {on: [n1], requests: {cpu: '10'}, spec: {nodeSelector: {pool: gpu}}}
cases:
  a failure advises its repair:
    {ask: [node-failure, n1], verdict: unsafe, exit: 1, findings: [failure-stays-down], shows: [end the DiskPressure of n2]}
  its repair does not help if it fails, too:
    {ask: [node-failure, n1, n2], verdict: unsafe, exit: 1, findings: [failure-stays-down], hides: [DiskPressure]}
  a rollout advises its repair:
    {ask: [rollout-preflight, deployment/model, -n, app], verdict: unsafe, exit: 1, findings: [rollout-stalls], shows: [end the DiskPressure of n2]}
