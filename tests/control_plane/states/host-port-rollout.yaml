kind: State
title: "hostNetwork controllers on two nodes after a rollout that wedged on the other node"
rule: "the surge pod passes the spread beside an old one, cannot listen, and crash-loops"
nodes: [{name: n1}, {name: n2}]
place:
  Deployment/storage/storage-controller: [n1, n2]
steps:
  - cordon: [n1]
  - restart: [Deployment/storage/storage-controller]
  - drain: {nodes: [n1]}
expect:
  verdict: at-risk
  outcome: finishes
  findings: [replacement-pending]
  views:
    placement: {findings: [surge-port-collision], absent: [rollout-stalls]}
  happens: {gone: 1, pending: 1, crashLooping: 0}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: storage-controller, namespace: storage}
spec:
  replicas: 2
  strategy: {type: RollingUpdate}
  selector: {matchLabels: {app: storage-controller}}
  template:
    metadata: {labels: {app: storage-controller}}
    spec:
      hostNetwork: true
      containers:
        - {name: liveness-probe, image: example, args: ["--http-endpoint=localhost:29652"]}
        - name: driver
          image: example
          ports: []
          # Without a probe, the new pod is Ready at each start, and an old one may stop.
          readinessProbe: {httpGet: {host: localhost, port: 29652, path: /healthz}}
          livenessProbe: {httpGet: {host: localhost, port: 29652, path: /healthz}}
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: storage-controller}}}
