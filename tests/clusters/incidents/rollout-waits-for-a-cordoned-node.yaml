# The disk of db-2 is on n3, which is cordoned. A StatefulSet updates no pod while one is Pending.
nodes: [n1, n2, n3]
nodeFields:
  n3: {object: {spec: {unschedulable: true}}}
claims:
  shop/data-db-0: {nfs: {server: files}}
  shop/data-db-1: {nfs: {server: files}}
  shop/data-db-2:
    local: {path: /data}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n3]}]}]}}
run:
  shop/db:
    kind: StatefulSet
    on: [n1, n2, '']
    budget: {maxUnavailable: 1}
    object: {spec: {volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}}]}}
    each:
      - spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]}
      - spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-1}}]}
      - spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-2}}]}
        status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]}
cases:
  a drain advises the uncordon:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain], shows: [uncordon n3]}
  so does a rollout:
    ask: [rollout-preflight, statefulset/db, -n, shop]
    verdict: unsafe
    exit: 1
    findings: [rollout-stalls]
    shows: [uncordon n3]
    hides: [delete it]
