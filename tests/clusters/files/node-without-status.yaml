# Nodes without a status, as some tools save them.
nodes: [n2]
run:
  app/web: {on: [n1, n2]}
  app/other: {on: [n2]}
cases:
  the verdict is unknown if the drained node has no status:
    {ask: [n1], verdict: unknown, exit: 3, outcome: finishes, absent: [node-not-responding], notAssessed: [whether the kubelet of n1 answers]}
  the fix for unknown node capacity is another capture:
    ask: [n2]
    verdict: unknown
    exit: 3
    outcome: finishes
    notAssessed: [where the replacement of deployment/app/other fits]
    document: {/findings/0/remedy/text: 'capture the missing objects, then check again'}
  "--each reports unknown effects for every node":
    ask: [--each]
    verdict: unknown
    exit: 3
    shows: [Both drains finish, Could not check where the replacement of deployment/app/other fits]
    document:
      /headline/todo: 'capture the missing objects, then check again.'
---
{apiVersion: v1, kind: Node, metadata: {name: n1, labels: {kubernetes.io/hostname: n1}}}
