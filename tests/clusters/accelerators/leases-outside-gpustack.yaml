nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  stale/billing: {on: [n1, n2]}
  listed-early/billing: {on: [n1, n2]}
  uninstalled/web: {on: [n1, n2]}
  host/vip-manager: {on: [n2], spec: {hostNetwork: true}}
  kube-system/proxy: {on: [n2], spec: {hostNetwork: true}}
  kube-system/csi-smb-controller: {on: [n2, n3], spec: {hostNetwork: true}}
cases:
  a running holder does not renew:
    ask: [leases, -n, stale]
    verdict: at-risk
    exit: 0
    findings: [lease-stale: at-risk]
    opens: [billing has no leader]
  a dump takes some time, so a recent expiry is only possible:
    ask: [leases, -n, listed-early]
    verdict: at-risk
    exit: 0
    findings: [lease-stale: at-risk]
    document: {/findings/0/certainty: possible}
  a lease outlives its application:
    ask: [leases, -n, uninstalled]
    verdict: safe
    exit: 0
    absent: [lease-stale]
  a holder on the host network has the name of its node:
    ask: [leases, -n, host]
    verdict: at-risk
    exit: 0
    findings: [leader-without-standby]
    document: {/leases/0/holder/pod: vip-manager-1-0}
  in kube-system it has to share a word with its lease:
    ask: [leases, -n, kube-system]
    verdict: safe
    exit: 0
    document: {/leases/0/holder/pod: null, /leases/1/holder/pod: csi-smb-controller-1-0}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: billing, namespace: stale}
spec: {holderIdentity: 'billing-1-0_1', leaseDurationSeconds: 15, renewTime: '2026-03-02T09:00:00Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: billing, namespace: listed-early}
spec: {holderIdentity: 'billing-1-0_1', leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:20Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: old, namespace: uninstalled}
spec: {holderIdentity: 'old-5d8f7c-bbbbb_1', leaseDurationSeconds: 15, renewTime: '2026-03-02T09:00:00Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: leader, namespace: host}
spec: {holderIdentity: 'n2', leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:58Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: kube-scheduler, namespace: kube-system}
spec: {holderIdentity: 'n2_1', leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:58Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: smb-csi-k8s-io, namespace: kube-system}
spec: {holderIdentity: n2, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:58Z'}
