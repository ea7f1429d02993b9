# `ingress` runs on n2 and n3, one replica on each. n3 has lost the label that it selects.
nodes: [n1, n2, n3]
nodeFields:
  n2: {labels: {pool: ingress}}
run:
  app/ingress:
    on: [n2, n3]
    object: {spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}}
    spec:
      nodeSelector: {pool: ingress}
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: ingress}}, topologyKey: kubernetes.io/hostname}]}}
cases:
  a rollout names the label:
    {ask: [rollout-preflight, -A], verdict: unsafe, exit: 1, findings: [rollout-stalls], shows: [n3 no longer has the label pool=ingress, restore that label on n3], hides: [anti-affinity of ingress preferred]}
  a drain names the label:
    {ask: [drain-preflight, n3], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-pending], shows: [restore that label on n3], hides: [anti-affinity of ingress preferred]}
  the return of the node does not help:
    {ask: [node-failure, n3], verdict: at-risk, exit: 1, findings: [failure-fewer-replicas], shows: [restore that label on n3], hides: [until n3 returns]}
  the rollout shares the risk of the other events:
    {ask: [audit], verdict: unsafe, exit: 1, document: {/risks/0/cause: no-room}, shows: [restore that label on n3]}
  so it does in a view:
    {ask: [verify], verdict: at-risk, exit: 1, document: {/risks/0/cause: no-room}, shows: [restore that label on n3]}
