# All three members are Ready, and the PDB requires them all.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  app/zookeeper: {on: [n1, n2, n3], kind: StatefulSet, budget: {maxUnavailable: 0}}
cases:
  the PDB may let one go:
    {ask: [n1], verdict: unsafe, exit: 1, outcome: hangs, findings: [pdb-blocks-drain], shows: [kubectl patch pdb zookeeper]}
