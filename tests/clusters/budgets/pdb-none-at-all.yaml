# The cluster has replicas, but no PDB.
nodes: [n1, n2, n3]
run: {dev/web: {on: [n1, n2]}}
cases:
  pdb names the replicas, and offers a PDB:
    ask: [pdb, -A]
    verdict: safe
    exit: 0
    shows: [none protects the replicas of web, kubectl create poddisruptionbudget web]
    hides: [Nothing was checked]
