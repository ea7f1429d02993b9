nodes: [n1, n2, n3]
run:
  app/web: {on: [n3, n2], each: [{}, &crash {status: {conditions: [{type: Ready, status: 'False'}], containerStatuses: [{name: main, restartCount: 9, state: {waiting: {reason: CrashLoopBackOff}}}]}}]}
  app/api: {on: [n3, n2], each: [{}, *crash]}
  app/auth:
    on: [n1, n3]
    spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: auth}}}]}}}
cases:
  the node is the cause: {ask: [placement, -A], verdict: at-risk, exit: 0, findings: [replicas-not-ready], shows: [kubectl cordon n2], hides: [fix what makes]}
  a start there is only possible: {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-not-running], shows: [may not run on n2, cordon n2]}
