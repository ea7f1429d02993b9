nodes: [n1, n2]
run:
  cert-manager/cainjector: {on: [n1]}
  cert-manager/controller: {on: [n2]}
cases:
  holders are found in another namespace, and API servers hold no election:
    ask: [leases, -A]
    verdict: at-risk
    exit: 0
    document:
      /leases/0/holder: {pod: cainjector-1-0, node: n1}
      /leases/1/holder: {pod: controller-1-0, node: n2}
      /leases/2: null
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: apiserver-raa7j5, namespace: kube-system, labels: {apiserver.kubernetes.io/identity: kube-apiserver}}
spec: {holderIdentity: apiserver-raa7j5_a36fb176, leaseDurationSeconds: 60}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: kube-apiserver-c4vwjf, namespace: kube-system, labels: {k8s.io/component: kube-apiserver}}
spec: {holderIdentity: kube-apiserver-c4vwjf_9cbf54e5, leaseDurationSeconds: 60}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: cainjector-election, namespace: kube-system, labels: {}}, spec: {holderIdentity: cainjector-1-0_7f0f3a52, leaseDurationSeconds: 60}}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: cert-manager-controller, namespace: kube-system, labels: {}}
spec: {holderIdentity: controller-1-0-external-cert-manager-controller, leaseDurationSeconds: 60}
