# Of two pods, only the holder of the Lease is Ready. The other has run for weeks without a restart. New pods wait for the Lease too,
# and the Deployment never stops its only Ready pod, so the rollout stalls.
# https://github.com/jumpstarter-dev/jumpstarter/pull/1012 https://github.com/cloudnative-pg/plugin-barman-cloud/issues/419
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  lab/controller:
    on: [n2, n1]
    selector: {app.kubernetes.io/name: controller}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: controller
      image: 'registry.example/controller:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
      args: [--leader-elect]
    object: {spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}}}
    each:
      - status:
          conditions:
            - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T08:00:00Z'}
            - {type: Ready, status: 'False', lastTransitionTime: '2026-12-01T08:00:10Z'}
          containerStatuses: [{name: controller, ready: false, restartCount: 0, state: {running: {startedAt: '2026-12-01T08:00:03Z'}}}]
      - status:
          conditions:
            - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T08:00:00Z'}
            - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T08:00:10Z'}
    service: {ports: [{name: main, port: 8080, targetPort: 8080}]}
cases:
  a rollout may stall if only the leader is Ready:
    ask: [rollout-preflight, deployment/controller, -n, lab]
    verdict: at-risk
    exit: 1
    findings: [{rollout-stalls: at-risk}]
    shows: [only the leader]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: controller-leader, namespace: lab}
spec:
  holderIdentity: controller-1-1_d4c292ad-1610-48cc-a9d1-72b98167b74a
  leaseDurationSeconds: 15
  acquireTime: '2026-12-01T08:00:08.000000Z'
  renewTime: '2026-12-20T10:00:00.000000Z'
  leaseTransitions: 1
