# Templates that request more than the running pods do.
nodes: [n1, n2, n3]
run:
  app/a: {on: [n1], spec: {containers: [{name: main, resources: {requests: {cpu: "2"}}}]}, pod: {spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}}
  app/b: {on: [n1], spec: {containers: [{name: main, resources: {requests: {cpu: "2"}}}]}, pod: {spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}}
  two/a: {on: [n2], spec: {containers: [{name: main, resources: {requests: {cpu: "3"}}}]}, pod: {spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}}
cases:
  a quota admits only one of two replacements:
    ask: [n1]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [replacement-not-created: unsafe]
    absent: [not-assessed]
    document:
      /evictions/0/replacement/outcome: not-created
      /evictions/0/replacement/certainty: possible
      /evictions/1/replacement/outcome: not-created
      /evictions/1/replacement/certainty: possible
  the strictest quota of a namespace decides:
    {ask: [n2], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-not-created: unsafe]}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: app}, spec: {hard: {requests.cpu: "3"}}, status: {hard: {requests.cpu: "3"}, used: {requests.cpu: "2"}}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: lenient, namespace: two}, spec: {hard: {pods: "10"}}, status: {hard: {pods: "10"}, used: {pods: "1"}}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: strict, namespace: two}, spec: {hard: {requests.cpu: "2"}}, status: {hard: {requests.cpu: "2"}, used: {requests.cpu: "1"}}}
