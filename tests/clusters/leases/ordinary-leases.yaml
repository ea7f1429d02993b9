# Leases as Kyverno, Cilium and kubeadm leave them.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  init/policy:
    on: [n1, n2]
    spec: {initContainers: [{name: pre}]}
    pod:
      status:
        startTime: '2026-03-02T08:00:00Z'
        conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-03-02T08:02:00Z'}]
        containerStatuses:
          - {name: main, ready: true, restartCount: 0, state: {running: {startedAt: '2026-03-02T08:02:00Z'}}}
  both/policy:
    on: [n1, n2]
    spec: {initContainers: [{name: pre}]}
    pod:
      status:
        startTime: '2026-03-02T08:00:00Z'
        conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-03-02T08:02:00Z'}]
        containerStatuses:
          - {name: main, ready: true, restartCount: 0, state: {running: {startedAt: '2026-03-02T08:02:00Z'}}}
  old/ctl:
    on: [n1, n2]
    kind: StatefulSet
    pod: {status: {startTime: '2026-03-02T08:00:00Z'}}
  cilium/cilium-operator: {on: [n1], spec: {hostNetwork: true}}
  kube-system/kube-scheduler:
    on: [n1, n2]
    kind: Pod
    spec: {hostNetwork: true}
    pod: {metadata: {annotations: {kubernetes.io/config.mirror: a}}}
    each: [{metadata: {name: kube-scheduler-n1}}, {metadata: {name: kube-scheduler-n2}}]
cases:
  the lease of an init container is a note:
    {ask: [leases, -n, init], verdict: safe, exit: 0, findings: [lease-stale: info], hides: [has no leader]}
  the real lease beside it still counts:
    {ask: [leases, -n, both], verdict: at-risk, exit: 0, findings: [lease-stale: at-risk]}
  a lease that is older than its holder is a note:
    {ask: [leases, -n, old], verdict: safe, exit: 0, findings: [lease-stale: info]}
  a holder may have a random suffix:
    {ask: [leases, -n, cilium], verdict: at-risk, exit: 0, findings: [leader-without-standby]}
  static pods are standbys:
    {ask: [leases, -n, kube-system], verdict: safe, exit: 0, document: {/leases/0/successors: [kube-scheduler-n2]}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: pre, namespace: init},
  spec: {holderIdentity: policy-1-1, leaseDurationSeconds: 15, renewTime: '2026-03-02T08:01:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: main, namespace: init},
  spec: {holderIdentity: policy-1-0, leaseDurationSeconds: 15, renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: pre, namespace: both},
  spec: {holderIdentity: policy-1-1, leaseDurationSeconds: 15, renewTime: '2026-03-02T08:01:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: main, namespace: both},
  spec: {holderIdentity: policy-1-0, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: old, namespace: old},
  spec: {holderIdentity: ctl-0_1, leaseDurationSeconds: 15, renewTime: '2025-08-14T08:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: new, namespace: old},
  spec: {holderIdentity: ctl-0_2, leaseDurationSeconds: 15, renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: cilium-operator-resource-lock, namespace: cilium},
  spec: {holderIdentity: n1-x7k2pq9wzt, leaseDurationSeconds: 15, renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: kube-scheduler, namespace: kube-system},
  spec: {holderIdentity: n1_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T10:00:00Z'}}
