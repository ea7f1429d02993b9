kind: State
title: "Four nodes for GPUStack's real chart, one of them with accelerators"
rule: "each answer works in the user's next command"
nodes:
  - {name: n1}
  - {name: n2}
  - {name: n3}
  - {name: n4, labels: {feature.node.kubernetes.io/pci-10de.present: "true"}}
steps:
  - drain: {nodes: [n1]}
