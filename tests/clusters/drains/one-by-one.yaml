# Consecutive drains. The nodes of the first drain's replacements decide what the next one evicts.
nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n3]}
cases:
  the replacement may be scheduled on the node that is drained next:
    {ask: [n1, n3, --one-by-one], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], opens: [may happen], document: {/findings/0/certainty: possible}}
  the risk is the same in the reverse order:
    {ask: [n3, n1, --one-by-one], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], document: {/findings/0/certainty: possible}}
  "--one-by-one with a single empty node is safe":
    {ask: [n2, --one-by-one], verdict: safe, outcome: finishes, exit: 0, absent: [single-replica]}
