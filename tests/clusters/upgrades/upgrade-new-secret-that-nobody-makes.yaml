# The new template mounts a Secret that the running pods do not use and the change does not contain. If it does not exist, agent-1 stays
# in ContainerCreating, and a rollback does not free it. Secrets are not read, so any verdict holds if the answer names this Secret.
# https://github.com/gravitational/teleport/issues/20761 https://github.com/fission/fission/issues/2690
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  access/agent:
    on: [n1, n2]
    kind: StatefulSet
    selector: {app.kubernetes.io/name: agent}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: agent
      image: 'registry.example/agent:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    startup: 20
    object:
      metadata:
        labels: {app.kubernetes.io/name: agent, app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: agent, meta.helm.sh/release-namespace: access}
      spec: {serviceName: agent}
    service: {ports: [{name: main, port: 8080, targetPort: 8080}]}
cases:
  new secret that nobody makes:
    ask: [rollout-preflight, -n, access, --with, tests/clusters/with/new-secret-that-nobody-makes.yaml]
    verdict: safe
    exit: 0
    shows: [agent-join-token]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local-path}
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: false
reclaimPolicy: Delete
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: agent-config
  namespace: access
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: agent, meta.helm.sh/release-namespace: access}
data: {agent.yaml: 'log: info

      '}
