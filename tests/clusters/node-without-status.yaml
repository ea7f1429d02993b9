# Nodes as some tools save them, without what kubelets report.
nodes: [n2]
run:
  app/web: {on: [n1, n2]}
  app/other: {on: [n2]}
cases:
  whether its kubelet answers is not told:
    {ask: [n1], verdict: unknown, exit: 3, outcome: finishes, absent: [node-not-responding], notAssessed: [whether the kubelet of n1 answers]}
  what such nodes have room for is asked for with one capture:
    {ask: [n2], verdict: unknown, exit: 3, outcome: finishes, notAssessed: [where the replacement of deployment/app/other fits], document: {/findings/0/remedy/text: "capture the missing objects, then check again:"}}
  no node is called drainable of which that is not known:
    {ask: [--each], verdict: unknown, exit: 3, document: {/headline/text: "2 of 2 drains finish. 2 of 2 have unknown effects.", /headline/todo: "capture the missing objects, then check again (command below)."}}
---
{apiVersion: v1, kind: Node, metadata: {name: n1, labels: {kubernetes.io/hostname: n1}}}
