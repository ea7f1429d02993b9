# On another node, the hostPath directory would be empty.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1, n1]
    container: {volumeMounts: [{name: d, mountPath: /uploads}]}
    spec: {volumes: [{name: d, hostPath: {path: /srv/uploads, type: DirectoryOrCreate}}]}
    service: {ports: [{port: 80, targetPort: 8000}]}
cases:
  no cure moves a pod:
    ask: [audit]
    verdict: at-risk
    exit: 1
    findings: [{failure-outage: at-risk}]
    shows: [give web storage that several nodes can use]
    hides: [topologySpreadConstraints, kubectl delete pod]
