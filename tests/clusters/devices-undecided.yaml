# Devices that somebody else than the node's list decides on: HAMi's scheduler, and a DeviceClass that stands for a resource's name.
nodes: [n1, n2]
run:
  ml/hami: {on: [n1], spec: {schedulerName: hami-scheduler, containers: [{name: main, resources: {limits: {nvidia.com/gpu: "1", nvidia.com/gpumem: "3000"}}}]}}
  ml/claimed: {on: [n2], spec: {containers: [{name: main, resources: {limits: {example.com/gpu: "1"}}}]}}
cases:
  HAMi's scheduler decides:
    {ask: [n1], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [what scheduler hami-scheduler decides], absent: [gpu-capacity-short, replacement-pending]}
  a DeviceClass stands for the resource:
    {ask: [n2], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [whether a device of the class for example.com/gpu is free on node n1], absent: [gpu-capacity-short, replacement-pending]}
  gpu says perhaps:
    {ask: [gpu], verdict: safe, exit: 0, document: {/nodes/0/workloads/0/name: hami, /nodes/0/workloads/0/roomElsewhere: perhaps}}
---
{apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: gpu.example.com}, spec: {extendedResourceName: example.com/gpu}}
