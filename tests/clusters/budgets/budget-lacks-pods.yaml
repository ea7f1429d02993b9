# A quota keeps web at 2 of 4 pods. With all of them, its PDB would allow two evictions.
nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2], budget: {minAvailable: 2}, object: {spec: {replicas: 4}}, replicaSet: {spec: {replicas: 4}}}
cases:
  the drain waits for the missing pods:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain], shows: [until more of its pods are Ready], hides: [never allows, 5 replicas]}
  a node failure does not promise the missing pods:
    {ask: [node-failure, n1], verdict: safe, exit: 0, hides: [all its replicas]}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: pods, namespace: app}, spec: {hard: {pods: "2"}}, status: {hard: {pods: "2"}, used: {pods: "2"}}}
