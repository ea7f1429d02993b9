# n1 is dead. It has the only pod of db with its disk, and one member of cache.
nodes: [n1, n2, n3]
nodeFields:
  n1:
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
      status: {conditions: [{type: Ready, status: Unknown}]}
run:
  shop/db: {kind: StatefulSet, on: [n1], mounts: [data], unready: true}
  shop/cache:
    kind: StatefulSet
    on: [n2, n1]
    each: [{}, {status: {conditions: [{type: Ready, status: 'False'}]}}]
    budget: {maxUnavailable: 1}
  shop/web: {on: [n3]}
claims:
  shop/data:
    local: {path: /data}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n1]}]}]}}
cases:
  its drain says what is down, and what deleting it costs:
    ask: [n1]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [node-not-responding]
    shows: [db is down, The data of claim shop/data is only there]
  a looser PDB states its cost:
    {ask: [n2], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain], shows: ['To do: bring n1 back', which takes cache down]}
  a drain with a risk of its own names the dead node:
    {ask: [n3], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica], shows: ['Something else is broken now: n1 is NotReady']}
