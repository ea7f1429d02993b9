# Two drains in a row can evict both pods of a workload that has no PDB.
nodes: [n1, n2, n3]
run:
  app/api:
    on: [n1, n2]
    container: {readinessProbe: {tcpSocket: {port: 8000}}, lifecycle: {preStop: {sleep: {seconds: 10}}}}
    service: {type: LoadBalancer, ports: [{port: 8000, targetPort: 8000}]}
cases:
  the audit offers a PDB:
    ask: [audit]
    verdict: safe
    exit: 0
    shows: [kubectl create poddisruptionbudget api -n app]
