kind: State
title: "Three nodes and a storage class for the releases of upgrades.rs"
rule: "--with 'helm upgrade' predicts what Helm does"
nodes: [{name: n1}, {name: n2}, {name: n3, taints: [{key: agents, effect: NoSchedule}]}]
steps:
  - drain: {nodes: [n1]}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: standard}
provisioner: made.example.com
volumeBindingMode: WaitForFirstConsumer
