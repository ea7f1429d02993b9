# kubectl scale would harm Vault's injector, but its chart turns leader election on together with the replicas.
nodes: [n1, n2, n3]
run:
  vault/vault-agent-injector:
    on: [n1]
    selector: {app.kubernetes.io/name: vault-agent-injector, app.kubernetes.io/instance: vault, component: webhook}
    container: {image: 'registry.example/hashicorp/vault-k8s:1'}
    object:
      metadata: {annotations: {meta.helm.sh/release-name: vault, meta.helm.sh/release-namespace: vault}, labels: {app.kubernetes.io/managed-by: Helm}}
cases:
  the cure is the chart's value:
    ask: [audit]
    verdict: at-risk
    exit: 1
    findings: [{failure-outage: at-risk}]
    hides: [plan for the outages of vault-agent-injector]
    shows: [set injector.replicas to 2]
