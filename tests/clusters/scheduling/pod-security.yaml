# The Pod Security level was raised after the pods were created. It is unknown whether their replacements are exempt.
nodes: [n1, n2, n3]
run:
  raised/agent: {on: [n1], spec: {hostNetwork: true}}
  meets/web: {on: [n2]}
  open/agent: {on: [n3], spec: {hostNetwork: true}}
cases:
  the verdict is unknown for a pod that violates the level:
    {ask: [n1], verdict: unknown, outcome: finishes, exit: 3, findings: [not-assessed], notAssessed: [Pod Security admits new pods of namespace raised],
     document: {/findings/0/remedy/command: kubectl gpustack-ha drain-preflight n1 --ignore-daemonsets --delete-emptydir-data --dry-run=server}}
  a pod that meets the level is replaced:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica], absent: [not-assessed]}
  a pod in a privileged namespace is replaced:
    {ask: [n3], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica], absent: [not-assessed]}
---
apiVersion: v1
kind: Namespace
metadata: {name: raised, labels: {pod-security.kubernetes.io/enforce: baseline}}
---
apiVersion: v1
kind: Namespace
metadata: {name: meets, labels: {pod-security.kubernetes.io/enforce: baseline}}
---
apiVersion: v1
kind: Namespace
metadata: {name: open, labels: {pod-security.kubernetes.io/enforce: privileged}}
