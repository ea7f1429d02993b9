# The rules for changed fields hold for a DaemonSet, its sidecar, and its data on the node.
nodes: [n1, n2]
claims: {app/old: {nfs: {server: 192.0.2.1, path: /old}}, app/new: {nfs: {server: 192.0.2.1, path: /new}}}
run:
  app/store:
    on: [n1, n2]
    kind: DaemonSet
    service: {ports: [{port: 80}]}
    spec:
      containers: [{name: main, image: 'store:1', volumeMounts: [{name: data, mountPath: /data}, {name: run, mountPath: /run/store}]}]
      initContainers: [{name: backup, image: 'backup:1', restartPolicy: Always, volumeMounts: [{name: backups, mountPath: /backups}]}]
      volumes:
        - {name: data, hostPath: {path: /srv/a}}
        - {name: run, hostPath: {path: /run/a}}
        - {name: backups, persistentVolumeClaim: {claimName: old}}
cases:
  another hostPath has no data:
    ask: [rollout-preflight, --with, tests/clusters/with/daemon-fields-data.yaml]
    verdict: at-risk
    exit: 1
    findings: [change-not-simulated]
    shows: [hostPath /srv/a]
  a runtime directory holds none:
    ask: [rollout-preflight, --with, tests/clusters/with/daemon-fields-socket.yaml]
    verdict: safe
    exit: 0
  a sidecar gets another claim:
    ask: [rollout-preflight, --with, tests/clusters/with/daemon-fields-claim.yaml]
    verdict: at-risk
    exit: 1
    findings: [change-not-simulated]
    shows: [claim old]
  its policy admits no client:
    ask: [rollout-preflight, --with, tests/clusters/with/daemon-fields-policy.yaml]
    verdict: at-risk
    exit: 1
    findings: [access-lost]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: store, namespace: app}
spec: {podSelector: {matchLabels: {app: store}}, policyTypes: [Ingress], ingress: [{}]}
