# The new claim names no class, so admission gives it the default one, which provisions for the first pod.
# plugin/pkg/admission/storage/storageclass/setdefault
nodes: [n1, n2, n3]
allNodes: {allocatable: {nvidia.com/gpu: '2'}}
run:
  app/web:
    on: [n1, n2]
    hashed: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}}
    startup: 20
cases:
  new claim default class:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/new-claim-default-class.yaml]
    verdict: safe
    exit: 0
    absent: [rollout-stalls]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}
provisioner: csi.example
volumeBindingMode: WaitForFirstConsumer
