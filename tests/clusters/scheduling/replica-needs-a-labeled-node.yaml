# Only n2 has the label that `ingress` selects, so its second replica is Pending.
nodes: [n1, n2]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n2: {labels: {pool: ingress}}
run:
  app/ingress:
    on: [n2, n2]
    object: {spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}}
    spec:
      nodeSelector: {pool: ingress}
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: ingress}}, topologyKey: kubernetes.io/hostname}]}}
    each:
      - {}
      - spec: {nodeName: ''}
        status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, lastTransitionTime: '2026-03-02T07:00:00Z'}]}
cases:
  an audit says which label the node needs:
    {ask: [audit], verdict: unsafe, exit: 1, findings: [replicas-not-ready], shows: [add a node with the label pool=ingress]}
  so does a rollout:
    {ask: [rollout-preflight, -A], verdict: unsafe, exit: 1, findings: [rollout-stalls], shows: [add a node with the label pool=ingress]}
