nodes: []
recording: creation-denied-already
cases:
  --each names the fault, as a single drain does:
    ask: [--each]
    verdict: unsafe
    exit: 1
    findings: [pdb-blocks-drain]
    shows: [fix what rejects the pods of web]
    hides: [let PDB web allow]
