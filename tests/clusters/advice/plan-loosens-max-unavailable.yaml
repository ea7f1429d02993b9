# A PDB of four replicas allows no eviction.
nodes: [n1, n2, n3, n4]
run:
  app/web: {on: [n1, n2, n3, n4], budget: {maxUnavailable: 0}}
cases:
  the plan allows one eviction, and not all:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain], document: {/ways/0/before/0: "kubectl patch pdb web -n app --type=json -p '[{\"op\":\"test\",\"path\":\"/spec/maxUnavailable\",\"value\":0},{\"op\":\"add\",\"path\":\"/spec/maxUnavailable\",\"value\":1}]'"}}
