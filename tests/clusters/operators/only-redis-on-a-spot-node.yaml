# A spot node is reclaimed routinely, and d1 has room. A second plain Redis would split the data.
nodes: [d1, p1, p2]
nodeFields:
  p1: {labels: {cloud.google.com/gke-spot: 'true'}, object: {spec: {providerID: 'gce://p/z/p1'}}}
  p2: {labels: {cloud.google.com/gke-spot: 'true'}, object: {spec: {providerID: 'gce://p/z/p2'}}}
run:
  app/redis:
    on: [p1]
    container: {name: redis, image: 'redis:7'}
    startup: 20
    service: {clusterIP: 10.96.0.15, ports: [{port: 6379, targetPort: 6379}]}
cases:
  the cure keeps it off spot nodes:
    ask: [audit]
    verdict: at-risk
    exit: 1
    findings: [{failure-outage: at-risk}]
    shows: [spot node]
