# The files have no claims or volumes, which decide whether a rollout of wiki stalls. The answer must be unknown, or name that assumption.
nodes: [n1, n2, n3]
run:
  app/wiki:
    on: [n1]
    hashed: true
    requests: {cpu: 100m}
    container:
      name: app
      image: 'registry.example/app:1'
      readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
      volumeMounts: [{name: data, mountPath: /data}]
    spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
    startup: 20
cases:
  placement says that it did not check the volumes:
    ask: [placement, -A]
    partial: true
    verdict: unknown
    exit: 3
    findings: [failure-outage: at-risk, not-assessed: unknown]
    shows: [PersistentVolumeClaim objects]
    document: {/notAssessed/0/what: whether volumes let rollouts finish}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: app}}
