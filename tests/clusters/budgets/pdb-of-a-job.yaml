# The PDB is meant to keep the Job running.
nodes: [n1, n2]
run:
  ml/batch: {kind: Pod, owner: batch/v1/Job, on: [n1], spec: {restartPolicy: Never}, budget: {maxUnavailable: 0}}
cases:
  the fix does not switch the PDB off:
    ask: [pdb]
    verdict: unsafe
    exit: 0
    findings: [pdb-status-uncomputable]
    shows: [wait until Job batch has finished]
    hides: [kubectl patch]
---
apiVersion: batch/v1
kind: Job
metadata: {name: batch, namespace: ml}
spec:
  selector: {matchLabels: {app: batch}}
  template:
    metadata: {labels: {app: batch}}
    spec: {restartPolicy: Never, containers: [{name: main}]}
status: {active: 1}
