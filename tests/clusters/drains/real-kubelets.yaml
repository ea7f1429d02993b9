# States that only real kubelets produce.
nodes: [n1, n2, n3, n4]
nodeFields:
  n1: {labels: {pool: storage}}
  n2: {labels: {pool: storage}}
run:
  storage/nfs:
    on: [n1, n2]
    spec: {hostNetwork: true, nodeSelector: {pool: storage}, containers: [{name: main, args: ["--http-endpoint=localhost:29652"]}]}
  storage/patient:
    on: [n1, n2]
    spec: {hostNetwork: true, nodeSelector: {pool: storage}, containers: [{name: main, args: ["--http-endpoint=localhost:29653"]}]}
    object: {spec: {minReadySeconds: 10}}
  loop/holder:
    on: [n4]
    spec: {hostNetwork: true, containers: [{name: main, args: ["--http-endpoint=localhost:29654"]}]}
  loop/crasher:
    on: [n4]
    spec: {hostNetwork: true, containers: [{name: main, args: ["--http-endpoint=localhost:29654"]}]}
    pod: {status: {containerStatuses: [{name: main, ready: true, restartCount: 3, state: {running: {}}}]}}
  app/grown:
    on: [n3]
    requests: {cpu: 100m}
    pod:
      metadata: {generation: 2}
      spec: {containers: [{name: main, resources: {requests: {cpu: "64"}}}]}
      status: {conditions: [{type: Ready, status: "True"}, {type: PodResizePending, status: "True", reason: Infeasible}]}
cases:
  a crash-looping pod without a probe lets the rollout go on:
    ask: [rollout-preflight, deployment/nfs, -n, storage]
    verdict: unsafe
    exit: 1
    findings: [host-port-collision: unsafe, rollout-stalls: at-risk]
    document: {/rollouts/0/certainty: possible, /rollouts/0/lowest: 0}
  minReadySeconds makes the stall certain:
    ask: [rollout-preflight, deployment/patient, -n, storage]
    verdict: unsafe
    exit: 1
    findings: [rollout-stalls: unsafe]
    absent: [host-port-collision]
    document: {/rollouts/0/lowest: 2}
  a crash loop is shown while its pod is Ready:
    ask: [placement, -n, loop]
    verdict: unsafe
    exit: 0
    document: {/components/0/replicas/0/state: crash-loops}
    shows: [holder-1-0 holds host port 29654]
  the replacement of a resized pod has the size of its template:
    ask: [n3]
    outcome: finishes
    findings: [single-replica: at-risk]
    verdict: at-risk
    exit: 1
    absent: [replacement-pending]
  the rollout of a resized pod finishes:
    ask: [rollout-preflight, deployment/grown, -n, app]
    verdict: safe
    exit: 0
