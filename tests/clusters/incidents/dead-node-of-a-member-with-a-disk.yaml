# Each member of `db` has a disk of its own. db-2 is Terminating on the dead n3.
nodes: [n1, n2, n3, n4]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n3:
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
      status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T09:00:00Z'}]}
run:
  app/db:
    kind: StatefulSet
    on: [n1, n2, n3]
    budget: {maxUnavailable: 1}
    object: {spec: {volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}}]}}
    each:
      - spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]}
      - spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-1}}]}
      - spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-2}}]}
        metadata: {deletionTimestamp: '2026-03-02T09:06:00Z'}
        status: {conditions: [{type: Ready, status: 'False'}]}
claims:
  app/data-db-0: {accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: '0'}}
  app/data-db-1: {accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: '1'}}
  app/data-db-2: {accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: '2'}}
cases:
  the dead node is the only risk:
    {ask: [audit], verdict: unsafe, exit: 1, findings: [node-not-ready], shows: [bring n3 back], hides: ['[pdb-blocks-drain]', '[quorum-lost]', '[failure-fewer-replicas]']}
  the quorum needs the dead node:
    {ask: [node-failure, n1], verdict: at-risk, exit: 1, findings: [quorum-lost], shows: [bring n3 back], hides: [get all pods of db Ready]}
