# The API server refuses to evict a pod that has two PDBs.
nodes: [n1, n2]
run:
  app/web: {on: [n1, n2], budget: {maxUnavailable: 1}}
  app/shop: {on: [n1, n2]}
cases:
  it selects the same pods:
    ask: [rollout-preflight, --with, 'kubectl create pdb new -n app --selector=app=web --max-unavailable=1']
    verdict: at-risk
    exit: 1
    findings: [pdb-overlap]
  it selects other pods:
    ask: [rollout-preflight, --with, 'kubectl create pdb new -n app --selector=app=shop --max-unavailable=1']
    verdict: safe
    exit: 0
