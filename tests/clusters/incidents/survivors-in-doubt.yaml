# n8 has missed three heartbeats, and the clock of n9 is three minutes behind.
nodes: [n1, n2, n3, n4, n5, n6, n7, n8, n9]
allNodes: {allocatable: {nvidia.com/gpu: '8'}}
run:
  app/late: {on: [n1, n8]}
  app/behind: {on: [n2, n9]}
  app/llm: {on: [n3, n7], requests: &gpu {nvidia.com/gpu: '1'}, service: &port {ports: [{port: 80}]}, each: [{}, &young {status: {startTime: '2026-03-02T09:59:35Z'}}]}
  app/loaded: {on: [n4, n7], requests: *gpu, service: *port, each: [{}, {status: {startTime: '2026-03-01T10:00:00Z'}}]}
  app/probed: {on: [n5, n7], requests: *gpu, service: *port, container: {readinessProbe: {httpGet: {port: 80}}}, each: [{}, *young]}
  gpustack/qwen:
    on: [n6, n7]
    kind: Pod
    each:
      - {metadata: {name: qwen-x7k2p, labels: {runtime.gpustack.ai/workload: qwen-x7k2p}}}
      - {metadata: {name: qwen-m4t9d, labels: {runtime.gpustack.ai/workload: qwen-m4t9d}}, status: {startTime: '2026-03-02T09:59:35Z'}}
cases:
  the other replica may be on a dead node: {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [clock-skewed: at-risk]}
  a larger gap is a wrong clock: {ask: [n2], verdict: safe, outcome: finishes, exit: 0}
  the other replica may still be loading: {ask: [node-failure, n3], verdict: at-risk, exit: 1, findings: [replica-may-be-loading]}
  it has run for a day: {ask: [node-failure, n4], verdict: safe, exit: 0}
  its probe has passed: {ask: [node-failure, n5], verdict: safe, exit: 0}
  a model of GPUStack has no probe: {ask: [node-failure, n6], verdict: at-risk, exit: 1, findings: [replica-may-be-loading]}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n1, namespace: kube-node-lease}, spec: {renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n2, namespace: kube-node-lease}, spec: {renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n3, namespace: kube-node-lease}, spec: {renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n4, namespace: kube-node-lease}, spec: {renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n5, namespace: kube-node-lease}, spec: {renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n6, namespace: kube-node-lease}, spec: {renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n7, namespace: kube-node-lease}, spec: {renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n8, namespace: kube-node-lease}, spec: {renewTime: '2026-03-02T09:59:22Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n9, namespace: kube-node-lease}, spec: {renewTime: '2026-03-02T09:57:00Z'}}
