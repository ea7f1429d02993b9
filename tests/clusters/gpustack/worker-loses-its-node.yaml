# GPUStack's worker selects a label of NFD.
nodes: [g1, g2]
allNodes: {labels: {feature.node.kubernetes.io/pci-10de.present: 'true'}}
run:
  ai/gpustack-worker: {kind: DaemonSet, on: [g1, g2], startup: 10, spec: {nodeSelector: {feature.node.kubernetes.io/pci-10de.present: 'true'}}}
  ai/qwen-aaaaa: {kind: Pod, on: [g1], selector: {runtime.gpustack.ai/workload: qwen-aaaaa}}
cases:
  the label is removed:
    ask: [rollout-preflight, --with, kubectl label node g1 feature.node.kubernetes.io/pci-10de.present-]
    verdict: at-risk
    exit: 1
    findings: [replicas-lowered, dependency-outage]
  the selector changes:
    ask: [rollout-preflight, --with, 'kubectl patch ds gpustack-worker -n ai -p ''{"spec":{"template":{"spec":{"nodeSelector":{"a":"b"}}}}}''']
    verdict: unsafe
    exit: 1
    findings: [dependency-outage: unsafe]
    shows: [stops answering]
  NFD renames the label:
    {ask: [rollout-preflight, --with, tests/clusters/with/nfd-label-fields.yaml], verdict: at-risk, exit: 1, findings: [change-not-simulated], shows: [pci-10de]}
  NFD keeps the label: {ask: [rollout-preflight, --with, tests/clusters/with/nfd-interval.yaml], verdict: safe, exit: 0}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: nfd, namespace: ai}, data: {nfd-worker.conf: '{sources: {pci: {deviceLabelFields: [vendor]}}}'}}
