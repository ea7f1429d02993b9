nodes: [n1, n2]
run:
  vault/vault:
    on: [n1, n2]
    kind: StatefulSet
    selector: {app.kubernetes.io/name: vault, component: server}
    container: {name: vault, ports: [{containerPort: 8200}], readinessProbe: {tcpSocket: {port: 8200}}}
    service: {publishNotReadyAddresses: true, ports: [{port: 8200}]}
  app/cache: {on: [n1, n2], each: [{metadata: {labels: {role: primary}}}]}
  kube-system/dns: {on: [n1, n2], object: {metadata: {labels: {addonmanager.kubernetes.io/mode: Reconcile}}}}
  kube-system/proxy: {on: [n1, n2], object: {metadata: {labels: {addonmanager.kubernetes.io/mode: Reconcile}}}}
cases:
  a sealed pod without a PDB blocks no drain:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replica-never-ready]
    hides: [Its PDB]
  a sealed pod needs no node from a drainer:
    ask: [n1, --by, eks]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replica-never-ready]
    shows: ['To do: unseal vault-0']
  the unsealing is no fix for now:
    ask: [audit, statefulset/vault, -n, vault]
    verdict: at-risk
    exit: 1
    findings: [replica-never-ready]
    shows: ['After the drain: kubectl exec']
  an ignored probe is not called missing:
    ask: [rollout-preflight, statefulset/vault, -n, vault]
    verdict: safe
    exit: 0
    findings: [probe-missing]
    shows: [publishNotReadyAddresses]
    hides: [no readiness probe]
  no PDB is promised for the workloads of a platform:
    {ask: [pdb, -n, kube-system], verdict: safe, exit: 0, findings: [pdb-missing], hides: [-o wide has a PDB]}
  a PDB that selects nothing has a plain reason:
    ask: [pdb, -n, vault]
    verdict: at-risk
    exit: 0
    findings: [pdb-selects-nothing]
    shows: ['Why: no pod has the labels of its selector. To do']
  a Service of one member names its node:
    ask: [node-failure, n1]
    verdict: at-risk
    exit: 1
    findings: [service-unserved]
    shows: [its only pod is on n1]
  unread PDBs are named as such:
    ask: [n2, --pod-selector, app=dns]
    without: [PodDisruptionBudget]
    verdict: unknown
    outcome: unknown
    exit: 3
    notAssessed: [PDBs]
    opens: ['finishes, unless a PDB blocks it']
    shows: [PDBs not read]
  leases names its own subject:
    ask: [leases, -A]
    without: [Deployment, ReplicaSet, Lease]
    verdict: unknown
    exit: 3
    notAssessed: [the leases]
    opens: [Could not check the leases]
    hides: [related fact]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: witness, namespace: vault, annotations: {meta.helm.sh/release-name: vault}}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: witness}}}
---
apiVersion: v1
kind: Service
metadata: {name: primary, namespace: app}
spec: {selector: {role: primary}, ports: [{port: 6379}]}
