# Both spot nodes are reclaimed together. Their Nodes are deleted, and Karpenter, which runs elsewhere, starts new ones. The API is down for minutes. It does not wait for nodes that never return.
# https://github.com/aws/karpenter-provider-aws/issues/6668
nodes: [system-1, system-2, spot-1, spot-2]
allNodes: {allocatable: {cpu: '2', memory: 8Gi}}
nodeFields:
  system-1:
    labels: {eks.amazonaws.com/nodegroup: system, topology.kubernetes.io/zone: zone-a}
    object: {spec: {taints: [{key: CriticalAddonsOnly, value: 'true', effect: NoSchedule}], providerID: 'aws:///zone-a/i-02vknpk5b'}}
  system-2:
    labels: {eks.amazonaws.com/nodegroup: system, topology.kubernetes.io/zone: zone-b}
    object: {spec: {taints: [{key: CriticalAddonsOnly, value: 'true', effect: NoSchedule}], providerID: 'aws:///zone-b/i-0lr54t544'}}
  spot-1:
    labels:
      karpenter.sh/nodepool: general
      karpenter.sh/capacity-type: spot
      karpenter.sh/registered: 'true'
      karpenter.sh/initialized: 'true'
      topology.kubernetes.io/zone: zone-a
    object:
      metadata:
        ownerReferences: [{apiVersion: karpenter.sh/v1, kind: NodeClaim, name: general-dj6wq, controller: true}]
        finalizers: [karpenter.sh/termination]
      spec: {providerID: 'aws:///zone-a/i-0dj6wqbsp'}
  spot-2:
    labels:
      karpenter.sh/nodepool: general
      karpenter.sh/capacity-type: spot
      karpenter.sh/registered: 'true'
      karpenter.sh/initialized: 'true'
      topology.kubernetes.io/zone: zone-a
    object:
      metadata:
        ownerReferences: [{apiVersion: karpenter.sh/v1, kind: NodeClaim, name: general-49wl9, controller: true}]
        finalizers: [karpenter.sh/termination]
      spec: {providerID: 'aws:///zone-a/i-049wl94wb'}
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
  shop/api:
    on: [spot-2, spot-1]
    selector: {app.kubernetes.io/name: api}
    hashed: true
    requests: {cpu: 1500m, memory: 128Mi}
    container:
      name: api
      image: 'registry.example/api:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    startup: 30
    service: {ports: [{name: main, port: 8080, targetPort: 8080}]}
cases:
  spot pool of karpenter:
    ask: [node-failure, -l, karpenter.sh/capacity-type=spot]
    verdict: at-risk
    exit: 1
    findings: [{failure-stays-down: at-risk}]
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
apiVersion: karpenter.sh/v1
kind: NodeClaim
metadata:
  name: general-49wl9
  labels:
    karpenter.sh/nodepool: general
    karpenter.sh/capacity-type: spot
    karpenter.sh/registered: 'true'
    karpenter.sh/initialized: 'true'
  ownerReferences: [{apiVersion: karpenter.sh/v1, kind: NodePool, name: general, controller: true}]
spec: {nodeClassRef: {group: karpenter.k8s.aws, kind: EC2NodeClass, name: default}, requirements: [], expireAfter: 720h}
status: {nodeName: spot-2, providerID: 'aws:///zone-a/i-049wl94wb'}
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
