# llm has a resource claim, so where its replacement fits is not known. The plugin is healthy.
nodes: [n1, n2, n3]
run:
  ml/llm: {on: [n1, n2], spec: {resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]}}
  dra/plugin: {on: [n1, n2, n3], kind: DaemonSet}
cases:
  an unknown workload is not counted as at risk:
    ask: [audit]
    verdict: unknown
    exit: 3
    document: {/workloads/0/name: llm, /workloads/1/drain: safe, /workloads/1/nodeFailure: safe}
    shows: [1 of 2 workloads was not fully checked]
    hides: [at risk]
