# Karpenter packs its nodes, and starts one for a surge pod. The rollout finishes without an outage. maxSurge 0 would cause one.
nodes: [system-1, system-2, spot-1]
nodeFields:
  system-1:
    labels: {eks.amazonaws.com/nodegroup: system, topology.kubernetes.io/zone: zone-a}
    allocatable: {cpu: '2', memory: 8Gi}
    object: {spec: {taints: [{key: CriticalAddonsOnly, value: 'true', effect: NoSchedule}], providerID: 'aws:///zone-a/i-02vknpk5b'}}
  system-2:
    labels: {eks.amazonaws.com/nodegroup: system, topology.kubernetes.io/zone: zone-b}
    allocatable: {cpu: '2', memory: 8Gi}
    object: {spec: {taints: [{key: CriticalAddonsOnly, value: 'true', effect: NoSchedule}], providerID: 'aws:///zone-b/i-0lr54t544'}}
  spot-1:
    labels:
      karpenter.sh/nodepool: general
      karpenter.sh/capacity-type: spot
      karpenter.sh/registered: 'true'
      karpenter.sh/initialized: 'true'
      topology.kubernetes.io/zone: zone-a
    allocatable: {cpu: '4', memory: 16Gi}
    object:
      metadata:
        ownerReferences: [{apiVersion: karpenter.sh/v1, kind: NodeClaim, name: general-dj6wq, controller: true}]
        finalizers: [karpenter.sh/termination]
      spec: {providerID: 'aws:///zone-a/i-0dj6wqbsp'}
run:
  kube-system/karpenter:
    on: [system-2, system-1]
    selector: {app.kubernetes.io/name: karpenter}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: controller
      image: 'registry.example/karpenter/controller:1.8.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    spec: {priorityClassName: system-cluster-critical, tolerations: [{key: CriticalAddonsOnly, operator: Exists}]}
    startup: 10
    object:
      metadata:
        labels: {app.kubernetes.io/name: karpenter, app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: karpenter, meta.helm.sh/release-namespace: kube-system}
  shop/search:
    on: [spot-1]
    selector: {app.kubernetes.io/name: search}
    hashed: true
    requests: {cpu: '3', memory: 128Mi}
    container:
      name: search
      image: 'registry.example/search:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    startup: 40
    service: {ports: [{name: main, port: 8080, targetPort: 8080}]}
cases:
  surge pod gets a node from karpenter:
    ask: [rollout-preflight, deployment/search, -n, shop]
    verdict: at-risk
    exit: 1
    findings: [{rollout-stalls: at-risk}]
    shows: [Karpenter]
---
apiVersion: karpenter.sh/v1
kind: NodeClaim
metadata:
  name: general-dj6wq
  labels:
    karpenter.sh/nodepool: general
    karpenter.sh/capacity-type: spot
    karpenter.sh/registered: 'true'
    karpenter.sh/initialized: 'true'
  ownerReferences: [{apiVersion: karpenter.sh/v1, kind: NodePool, name: general, controller: true}]
spec: {nodeClassRef: {group: karpenter.k8s.aws, kind: EC2NodeClass, name: default}, requirements: [], expireAfter: 720h}
status: {nodeName: spot-1, providerID: 'aws:///zone-a/i-0dj6wqbsp'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: karpenter-leader-election, namespace: kube-system}
spec:
  holderIdentity: karpenter-1-1_52053de4-dba3-42ae-ac51-dce3d082f25d
  leaseDurationSeconds: 15
  acquireTime: '2026-12-01T08:00:08.000000Z'
  renewTime: '2026-12-20T10:00:00.000000Z'
  leaseTransitions: 1
