# Three workloads have the same name, and each has a PDB that blocks.
nodes: [n1, n2, n3]
run:
  dev/web: {on: [n1, n2], budget: {maxUnavailable: 0}}
  staging/web: {on: [n1, n2], budget: {maxUnavailable: 0}}
  prod/web: {on: [n1, n2], budget: {maxUnavailable: 0}}
cases:
  each namespace gets the same cure:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [{pdb-blocks-drain: unsafe}]
    shows:
      - pdb web -n dev --type=merge -p '{"spec":{"maxUnavailable":1
      - pdb web -n staging --type=merge -p '{"spec":{"maxUnavailable":1
      - pdb web -n prod --type=merge -p '{"spec":{"maxUnavailable":1
