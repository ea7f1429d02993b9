# Replacements whose outcome depends on later evictions, and timeouts near the grace period.
nodes: [d1, d2, d3]
run:
  app/a: {on: [d1], spec: {nodeSelector: {one: "1"}, containers: [{name: main, ports: [{containerPort: 90, hostPort: 90}]}]}}
  app/b: {on: [d2], spec: {nodeSelector: {is: u1}, containers: [{name: main, ports: [{containerPort: 90, hostPort: 90}]}]}}
  app/web:
    on: [d3, d3]
    spec:
      nodeSelector: {set: s}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: zone
          whenUnsatisfiable: DoNotSchedule
          nodeAffinityPolicy: Ignore
          labelSelector: {matchLabels: {app: web}}
        - maxSkew: 1
          topologyKey: rack
          whenUnsatisfiable: DoNotSchedule
          nodeAffinityPolicy: Ignore
          labelSelector: {matchLabels: {app: web}}
cases:
  the node of one replacement decides whether a replacement from the next node fits:
    ask: [d1, d2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{replacement-pending: at-risk}, {single-replica: at-risk}]
    document: {/evictions/1/replacement/nodes: [u1], /evictions/1/replacement/certainty: possible}
  spread constraints on two topology keys may leave a replacement Pending:
    {ask: [d3], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-pending: at-risk]}
  a grace period as long as the timeout fails the drain:
    {ask: [d1, --timeout=30s], verdict: at-risk, outcome: fails, exit: 1, findings: [single-replica: at-risk, stuck-terminating: at-risk]}
  a grace period shorter than the timeout lets the drain finish:
    {ask: [d1, --timeout=31s], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk]}
---
{apiVersion: v1, kind: Node, metadata: {name: t1, labels: {is: t1, one: "1"}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: u1, labels: {is: u1, one: "1"}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
apiVersion: v1
kind: Node
metadata: {name: p, labels: {is: p, set: s, zone: a, rack: '1'}}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: q, labels: {is: q, set: s, zone: b, rack: '1'}}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: r, labels: {is: r, set: s, zone: b, rack: '2'}}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
