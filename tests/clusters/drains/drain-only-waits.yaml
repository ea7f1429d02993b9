# n9 has been unreachable for a minute.
nodes: [n1, n2, n3, n4, n5, n6, n9]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n9:
    object:
      spec:
        taints:
          - {key: node.kubernetes.io/unreachable, effect: NoSchedule}
          - {key: node.kubernetes.io/unreachable, effect: NoExecute, timeAdded: '2026-03-02T09:59:00Z'}
      status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T09:59:00Z'}]}
run:
  app/web: {on: [n1, n6], budget: {minAvailable: 1}, each: [{}, &unready {status: {startTime: '2026-03-02T09:59:00Z', conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:00Z'}]}}]}
  app/api: {on: [n2, n9], budget: {minAvailable: 1}, each: [{}, *unready]}
  app/db: {on: [n3, n9], kind: StatefulSet, budget: {minAvailable: 1}, each: [{}, *unready]}
  app/pinned:
    on: [n4, n9]
    budget: {minAvailable: 1}
    each: [{}, *unready]
    spec:
      affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n4, n9]}]}]}}}
  app/relapsed:
    on: [n5, n6]
    budget: {minAvailable: 1}
    each: [{}, {status: {startTime: '2026-03-02T09:59:00Z', conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:00Z'}], containerStatuses: [{name: main, state: {running: {startedAt: '2026-03-02T08:00:00Z'}}}]}}]
cases:
  a starting pod only delays it:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [pdb-delays-drain], shows: [wait until web-1-1 is Ready], hides: [patch pdb]}
  the pods of a dead node are replaced:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [pdb-delays-drain], shows: [about 4 min, n9 is NotReady], hides: [patch pdb], document: {/drain/waitSeconds: 240}}
  kubectl gives up before that:
    {ask: [n2, --timeout=1m], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain], shows: [before --timeout ends the drain]}
  a StatefulSet does not replace them: {ask: [n3], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain], absent: [pdb-delays-drain]}
  their replacement fits on no node: {ask: [n4], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain], absent: [pdb-delays-drain]}
  a pod that has been Ready is not starting: {ask: [n5], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain]}
