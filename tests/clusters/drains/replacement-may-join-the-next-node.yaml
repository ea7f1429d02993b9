# Three members on three equal nodes. The scheduler may give the first replacement to either of the others.
nodes: [n1, n2, n3]
run:
  app/db: {kind: StatefulSet, on: [n1, n2, n3]}
cases:
  the second step may take two members: {ask: [drain-plan, n1, n2], verdict: at-risk, exit: 1, findings: [quorum-lost: at-risk]}
  and so with the other node: {ask: [drain-plan, n1, n3], verdict: at-risk, exit: 1, findings: [quorum-lost: at-risk]}
  and with the last two nodes: {ask: [drain-plan, n2, n3], verdict: at-risk, exit: 1, findings: [quorum-lost: at-risk]}
  and for a drainer: {ask: [drain-plan, n1, n3, --by, kured], verdict: at-risk, outcome: finishes, exit: 1, findings: [quorum-lost: at-risk]}
  and in the drainer's other order: {ask: [drain-plan, n1, n2, --by, kured], verdict: at-risk, outcome: finishes, exit: 1, findings: [quorum-lost: at-risk]}
  and one by one: {ask: [n1, n3, --one-by-one], verdict: at-risk, outcome: finishes, exit: 1, findings: [quorum-lost: at-risk]}
  one node takes one member: {ask: [drain-plan, n1], verdict: safe, exit: 0}
