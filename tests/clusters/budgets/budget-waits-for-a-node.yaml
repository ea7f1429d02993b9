# The PDB allows one eviction, but no other node has a GPU for the replacement.
nodes: [c1, g1]
nodeFields: {g1: {allocatable: {nvidia.com/gpu: '8'}}}
run:
  app/llm: {on: [g1, g1], requests: {nvidia.com/gpu: '1'}, budget: {maxUnavailable: 1}}
cases:
  the node comes before a looser PDB that stops the last pod:
    ask: [g1]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pdb-blocks-drain: unsafe]
    columns: 200
    shows: ['To do: add a node with enough nvidia.com/gpu for llm. Then check again', which takes llm down]
    hides: [lower the requests]
  the audit has one repair:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [pdb-blocks-drain: unsafe]
    opens: [llm stays down]
    shows: [add a node like g1, A drain of g1 is also unsafe]
    columns: 200
    hides: [let PDB llm allow]
