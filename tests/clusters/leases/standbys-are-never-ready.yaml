# The cache is known to have one Ready pod. Only its Lease shows that of the picker.
nodes: [c1, c2, c3, p1, p2, p3]
run:
  kv/cache-leader:
    on: [c1, c2, c3]
    labels: {app.kubernetes.io/name: kv-cache-backend}
    each: &standbys [{}, &standby {status: {conditions: [{type: Ready, status: 'False'}]}}, *standby]
  ml/picker: {on: [p1, p2, p3], each: *standbys}
  ops/ready: {on: [c3, p3]}
cases:
  the cache gets no PDB: {ask: [pdb, -n, kv], verdict: safe, exit: 0, absent: [pdb-missing]}
  the picker gets no PDB: {ask: [pdb, -n, ml], verdict: safe, exit: 0, absent: [pdb-missing]}
  Ready standbys get a PDB: {ask: [pdb, -n, ops], verdict: safe, exit: 0, findings: [pdb-missing]}
  no plan adds a standby:
    {ask: [p1], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica], hides: [--replicas=4, nothing goes down]}
  the drain of a standby is harmless:
    {ask: [p2], verdict: safe, outcome: finishes, exit: 0, absent: [replica-never-ready], hides: [quorum]}
  a plan waits for the leader:
    ask: [drain-plan, p1, p2]
    verdict: at-risk
    exit: 1
    document: {/steps/0/waits: ["kubectl wait '--for=jsonpath={.status.readyReplicas}' deployment/picker -n ml --timeout=30m"]}
  a standby takes over after a failure:
    {ask: [node-failure, c1], verdict: at-risk, exit: 1, document: {/workloads/0/cause: takeover}, hides: [tolerationSeconds]}
  the standbys of the cache are not broken:
    {ask: [placement, -n, kv], verdict: at-risk, exit: 0, findings: [failure-outage], absent: [replicas-not-ready]}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: picker, namespace: ml}, spec: {holderIdentity: picker-1-0, leaseDurationSeconds: 15}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: ready, namespace: ops}, spec: {holderIdentity: ready-1-0, leaseDurationSeconds: 15}}
