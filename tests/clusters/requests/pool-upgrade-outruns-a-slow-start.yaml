# AKS does not wait for evicted pods. These take 14 minutes to start and have no PDB.
nodes: [s1, s2, w1, w2]
nodeFields:
  s1:
    labels: {kubernetes.azure.com/agentpool: system, agentpool: system, kubernetes.azure.com/cluster: rg}
    object: {spec: {providerID: 'azure:///s1'}}
  s2:
    labels: {kubernetes.azure.com/agentpool: system, agentpool: system, kubernetes.azure.com/cluster: rg}
    object: {spec: {providerID: 'azure:///s2'}}
  w1: {labels: {kubernetes.azure.com/agentpool: apps, agentpool: apps, kubernetes.azure.com/cluster: rg}, object: {spec: {providerID: 'azure:///w1'}}}
  w2: {labels: {kubernetes.azure.com/agentpool: apps, agentpool: apps, kubernetes.azure.com/cluster: rg}, object: {spec: {providerID: 'azure:///w2'}}}
run:
  web/site:
    on: [w1, w2]
    spec: {nodeSelector: {agentpool: apps}}
    startup: 840
    service: {type: LoadBalancer, ports: [{port: 8000, targetPort: 8000}]}
cases:
  both replicas can be down:
    ask: [drain-plan, -l, agentpool=apps, --by, aks]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{single-replica: at-risk}]
    shows: [create poddisruptionbudget]
    hides: [no workload loses its last Ready pod]
