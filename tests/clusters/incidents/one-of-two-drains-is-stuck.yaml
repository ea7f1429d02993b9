# A PDB holds the drain of n1, and n2 is drained.
nodes: [n1, n2, n3]
nodeFields:
  n1: {object: {spec: {unschedulable: true}}}
  n2: {object: {spec: {unschedulable: true}}}
run:
  app/web: {on: [n1], budget: {minAvailable: 1}}
cases:
  the stuck node:
    ask: [stuck, n1]
    verdict: unsafe
    exit: 0
    document: {/nodes/0/node: n1, /nodes/1: null}
  the drained node:
    ask: [stuck, node/n2]
    verdict: at-risk
    exit: 0
    document: {/nodes/0/node: n2, /nodes/1: null}
  a node in service:
    ask: [stuck, n3]
    verdict: safe
    exit: 0
    opens: [n3 is not being drained]
