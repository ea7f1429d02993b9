# PDB test overlaps with PDB more, and has a problem of its own.
recording: budget-finished-pod
nodes: []
cases:
  a PDB that is to be deleted gets no patch:
    ask: [pdb, -A]
    verdict: unsafe
    exit: 0
    findings: [pdb-overlap, pdb-status-uncomputable]
    document:
      /findings/3/code: pdb-status-uncomputable
      /findings/3/remedy/command: kubectl delete pdb test -n app
  the to-do names the PDBs of Jobs:
    ask: [pdb, -A]
    verdict: unsafe
    exit: 0
    findings: [pdb-never-allows]
    shows: ["until Job test has finished, or delete PDB more"]
