# Pairs of replacements that conflict. The result depends on which is scheduled first, or on which node.
nodes: [d1, d2, d3, d4, d5, d6, d7, d8, d9]
run:
  ports/a: {on: [d1], spec: {nodeSelector: {is: t1}, containers: [{name: main, ports: [{containerPort: 80, hostPort: 80}]}]}}
  ports/b: {on: [d1], spec: {nodeSelector: {is: t1}, containers: [{name: main, ports: [{containerPort: 80, hostPort: 80}]}]}}
  later/a: {on: [d2], spec: {nodeSelector: {is: t2}}}
  later/b: {on: [d2], spec: {nodeSelector: {is: t2}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: is, labelSelector: {matchLabels: {app: a}}}]}}}}
  early/a: {on: [d3], spec: {nodeSelector: {is: t3}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: is, labelSelector: {matchLabels: {app: b}}}]}}}}
  early/b: {on: [d3], spec: {nodeSelector: {is: t3}}}
  counts/a: {on: [d4], labels: {tier: x}, spec: {nodeSelector: {is: t4}}}
  counts/b:
    on: [d4]
    labels: {tier: x}
    spec:
      nodeSelector: {is: t4}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: is
          nodeAffinityPolicy: Ignore
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {matchLabels: {tier: x}}
  counted/a:
    on: [d5]
    labels: {tier: x}
    spec:
      nodeSelector: {is: t5}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: is
          nodeAffinityPolicy: Ignore
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {matchLabels: {tier: x}}
  counted/b: {on: [d5], labels: {tier: x}, spec: {nodeSelector: {is: t5}}}
  near/a: {on: [d6], spec: {nodeSelector: {six: "6"}}}
  near/b: {on: [d6], spec: {nodeSelector: {is: t6}, affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: is, labelSelector: {matchLabels: {app: a}}}]}}}}
  far/a: {on: [d7], spec: {nodeSelector: {seven: "7"}}}
  far/b: {on: [d7], spec: {nodeSelector: {is: t7}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: is, labelSelector: {matchLabels: {app: a}}}]}}}}
  taken/a: {on: [d8], spec: {nodeSelector: {eight: "8"}, containers: [{name: main, ports: [{containerPort: 81, hostPort: 81}]}]}}
  taken/b: {on: [d8], spec: {nodeSelector: {is: t8}, containers: [{name: main, ports: [{containerPort: 81, hostPort: 81}]}]}}
  fill/a: {on: [d9], labels: {tier: x}, spec: {nodeSelector: {in: nine}}}
  fill/b:
    on: [d9]
    labels: {tier: x}
    spec:
      nodeSelector: {is: v9}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: nine
          whenUnsatisfiable: DoNotSchedule
          nodeAffinityPolicy: Ignore
          labelSelector: {matchLabels: {tier: x}}
  fill/others: {on: [t9, v9], labels: {tier: x}}
cases:
  two replacements conflict on a host port:
    ask: [d1]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [{replacement-pending: unsafe}]
    document:
      /drain/perNode/0/certainty: certain
      /evictions/0/round: 1
      /findings/0/remedy/text: correct the node selector or affinity of a, or restore that label on d1
  the second replacement has anti-affinity to the first:
    {ask: [d2], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe]}
  the first replacement has anti-affinity to the second:
    {ask: [d3], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe]}
  the spread constraint of the second replacement counts the first:
    {ask: [d4], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-pending: at-risk, single-replica: at-risk]}
  the spread constraint of the first replacement counts the second:
    {ask: [d5], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-pending: at-risk, single-replica: at-risk]}
  the node of one replacement decides whether another one's affinity is met:
    ask: [d6]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{replacement-pending: at-risk}]
    document: {/evictions/1/replacement/outcome: pending, /evictions/1/replacement/certainty: possible}
  the node of one replacement decides whether another one's anti-affinity is met:
    {ask: [d7], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-pending: at-risk, single-replica: at-risk], document: {/evictions/1/replacement/nodes: [t7]}}
  the node of one replacement decides whether another one's host port is free:
    {ask: [d8], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-pending: at-risk, single-replica: at-risk]}
  the node of one replacement decides whether another one's spread constraint is met:
    ask: [d9]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{replacement-pending: at-risk}]
    document: {/evictions/1/replacement/outcome: pending, /evictions/1/replacement/certainty: possible}
---
{apiVersion: v1, kind: Node, metadata: {name: t1, labels: {is: t1}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: t2, labels: {is: t2}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: t3, labels: {is: t3}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: t4, labels: {is: t4}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: t5, labels: {is: t5}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: t6, labels: {is: t6, six: "6"}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: u6, labels: {is: u6, six: "6"}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: t7, labels: {is: t7, seven: "7"}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: u7, labels: {is: u7, seven: "7"}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: t8, labels: {is: t8, eight: "8"}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: u8, labels: {is: u8, eight: "8"}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: s9, labels: {is: s9, in: nine, nine: s}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: t9, labels: {is: t9, in: nine, nine: t}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: v9, labels: {is: v9, nine: v}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
