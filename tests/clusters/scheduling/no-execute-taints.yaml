# Nodes on which a replacement does not run, or not for long. n3 has a NoExecute taint for maintenance.
nodes: [n1, n2, n4, n5, n6]
run:
  app/web:
    on: [n1, n2]
    spec:
      tolerations: [{key: maintenance, operator: Exists, tolerationSeconds: 60}]
      affinity: &apart {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}
  steady/web: {on: [n2, n4], spec: {tolerations: [{key: maintenance, operator: Exists}], affinity: *apart}}
  any/web: {on: [n5, n5, n2, n2], spec: {tolerations: [{key: maintenance, operator: Exists, tolerationSeconds: 60}]}}
  brief/web: {on: [n6, n6, n2, n2], spec: {nodeSelector: {kubernetes.io/hostname: n3}, tolerations: [{key: maintenance, operator: Exists, tolerationSeconds: -1}]}}
cases:
  the only node left has a taint that is tolerated for a minute:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-not-running: at-risk]
    document:
      /findings/0/certainty: possible
      /findings/0/evidence/0: "n3: taint maintenance:NoExecute evicts it after 60 s"
  a replacement that tolerates the taint indefinitely keeps running:
    {ask: [n4], verdict: safe, outcome: finishes, exit: 0, absent: [replacement-not-running]}
  the replacement is at risk if one of several nodes has a briefly tolerated taint:
    {ask: [n5], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-not-running: at-risk]}
  a replacement with negative tolerationSeconds never runs:
    ask: [n6]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-not-running: at-risk]
    document: {/findings/0/certainty: certain, /evictions/0/replacement/outcome: not-running}
---
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {kubernetes.io/hostname: n3}}
spec: {taints: [{key: maintenance, effect: NoExecute}]}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
