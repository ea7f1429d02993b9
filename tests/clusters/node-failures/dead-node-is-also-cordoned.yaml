# A StatefulSet replaces no pod while the Terminating one exists.
nodes: [g1, g2]
nodeFields: {g2: {object: {spec: {unschedulable: true}, status: {conditions: [{type: Ready, status: Unknown}]}}}}
run:
  ml/worker: {kind: StatefulSet, on: [g1, g2], each: [{}, {metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'}}]}
cases:
  stuck releases the pod: {ask: [stuck], verdict: unsafe, exit: 0, findings: [node-not-responding], shows: [out-of-service=nodeshutdown]}
