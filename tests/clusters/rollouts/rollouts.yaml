# Rollouts on two nodes. Old pods still hold host ports, which they declare or only bind.
nodes: [n1, n2]
run:
  edge/declared:
    on: [n1, n2]
    spec: {containers: [{name: main, ports: [{containerPort: 8443, hostPort: 8443}]}]}
  gpustack-system/worker:
    on: [n1, n2]
    labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator, helm.sh/chart: gpustack-operator-0.11.2}
  apart/patient:
    on: [n1, n2]
    spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {tier: patient}}}]}}}
    labels: {tier: patient}
    deployment: {spec: {strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}}}
  gpustack-system/csi-nfs-controller:
    on: [n1]
    labels: {app: csi-nfs-controller}
    spec: {hostNetwork: true, nodeName: "", nodeSelector: {kubernetes.io/hostname: n1}, containers: [{name: liveness-probe, args: ["--http-endpoint=localhost:29652"]}]}
cases:
  a surge pod collides with the old pod's host port:
    ask: [placement]
    verdict: at-risk
    exit: 0
    findings: [surge-port-collision: at-risk, below-ha-replicas: at-risk]
    document:
      /findings/2/certainty: possible
      /findings/2/object/name: csi-nfs-controller
      /findings/2/remedy/valuesKey: "csi-driver-nfs.controller.strategyType: Recreate"
  with one node per replica, a host port collides but maxUnavailable 1 avoids a stall:
    ask: [placement, -A]
    verdict: at-risk
    exit: 0
    absent: [rollout-stalls]
    document:
      /findings/3/code: surge-port-collision
      /findings/3/object: {kind: Deployment, namespace: gpustack-system, name: csi-nfs-controller}
      /findings/2/object: {kind: Deployment, namespace: edge, name: declared}
      /findings/2/certainty: certain
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: worker, namespace: gpustack-system}
spec: {minAvailable: 1, selector: {matchLabels: {app: worker}}}
status: {disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 1, expectedPods: 3}
