kind: State
title: "Two nodes for the workloads of durations.rs"
rule: "An outage lasts as long as the workload's pods took to start"
nodes: [{name: n1}, {name: n2}]
steps:
  - drain: {nodes: [n1], flags: []}
