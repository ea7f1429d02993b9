# Devices that a node's allocatable resources do not describe: those of HAMi's scheduler, and a DeviceClass that backs an extended resource.
nodes: [n1, n2]
run:
  ml/hami: {on: [n1], spec: {schedulerName: hami-scheduler, containers: [{name: main, resources: {limits: {nvidia.com/gpu: "1", nvidia.com/gpumem: "3000"}}}]}}
  ml/claimed: {on: [n2], spec: {containers: [{name: main, resources: {limits: {example.com/gpu: "1"}}}]}}
cases:
  the verdict is unknown for a pod of HAMi's scheduler:
    {ask: [n1], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [what scheduler hami-scheduler decides], absent: [gpu-capacity-short, replacement-pending]}
  the verdict is unknown for an extended resource that a DeviceClass backs:
    {ask: [n2], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [whether a device of the class for example.com/gpu is free on node n1], absent: [gpu-capacity-short, replacement-pending]}
  gpu reports that such a pod may fit elsewhere:
    {ask: [gpu], verdict: safe, exit: 0, document: {/nodes/0/workloads/0/name: hami, /nodes/0/workloads/0/roomElsewhere: perhaps}}
---
{apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: gpu.example.com}, spec: {extendedResourceName: example.com/gpu}}
