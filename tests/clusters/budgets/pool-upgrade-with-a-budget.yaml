# The PDB holds the second drain for 14 minutes, and AKS waits for 30.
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
    budget: {maxUnavailable: 1}
cases:
  the PDB holds the second drain:
    ask: [drain-plan, -l, agentpool=apps, --by, aks]
    verdict: safe
    outcome: finishes
    exit: 0
