# The only component of the installation is spread, but the cluster has one API server.
nodes: [cp, n1, n2]
namespaces: [kube-system]
run:
  gpustack-system/worker:
    on: [n1, n2]
    labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator, helm.sh/chart: gpustack-operator-0.11.2, app.kubernetes.io/name: worker}
cases:
  the installation does not survive the loss of the only API server:
    ask: [verify]
    verdict: unsafe
    exit: 1
    findings: [etcd-single-member]
    document:
      /survivesAnyNode: false
      /survives: This installation does not survive the loss of cp. The API server stops with that node
---
apiVersion: v1
kind: Pod
metadata: {name: etcd-cp, namespace: kube-system, labels: {component: etcd}, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: cp, containers: [{name: etcd}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver-cp, namespace: kube-system, labels: {component: kube-apiserver}, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: cp, containers: [{name: kube-apiserver}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
