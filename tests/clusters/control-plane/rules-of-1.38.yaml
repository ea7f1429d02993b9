# The version comes from the kubelets. After web's pod has left n1, the nodes have 0, 2 and 2 pods.
nodes: [n1, n2]
run:
  app/web: {on: [n1, n2, n3], spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {}}]}}
  app/other: {on: [n2, n3]}
cases:
  an empty selector of a spread constraint counts every pod of the namespace:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, findings: [replacement-pending: info]}
---
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {kubernetes.io/hostname: n3}}
status:
  allocatable: {cpu: "16", memory: 64Gi, pods: "110"}
  conditions: [{type: Ready, status: "True"}]
  nodeInfo: {kubeletVersion: v1.38.1}
