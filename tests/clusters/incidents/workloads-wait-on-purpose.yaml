# Each workload is short of its spec or reports a problem, but nothing is broken.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  on-delete/db:
    on: [n1, n2]
    kind: StatefulSet
    hashed: true
    object:
      metadata: &old {creationTimestamp: '2026-03-02T07:00:00Z', generation: 2, managedFields: [{manager: helm, time: '2026-03-02T07:00:00Z', fieldsV1: {'f:spec': {}}}]}
      spec: {updateStrategy: {type: OnDelete}}
      status: &updating {replicas: 2, observedGeneration: 2, updateRevision: db-2}
  partition/db:
    on: [n1, n2]
    kind: StatefulSet
    hashed: true
    object: {metadata: *old, spec: {updateStrategy: {rollingUpdate: {partition: 2}}}, status: *updating}
  in-order/db:
    on: [n1]
    kind: StatefulSet
    object: {metadata: {creationTimestamp: '2026-03-02T07:00:00Z'}, spec: {replicas: 2}, status: {replicas: 1}}
    pod: {status: {startTime: '2026-03-02T09:59:00Z', conditions: [{type: PodScheduled, status: 'True', lastTransitionTime: '2026-03-02T09:59:00Z'}, {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:00Z'}]}}
  behind/web: {on: [n1, n2], object: {metadata: {creationTimestamp: '2026-03-02T07:00:00Z', generation: 3}, status: {observedGeneration: 2}}}
  older-snapshot/web: {on: [n1, n2], object: {metadata: *old, status: {observedGeneration: 2, replicas: 2, readyReplicas: 2}}}
  autoscaled/web: {on: [n1, n2]}
  deleted/web:
    on: []
    object:
      metadata: {creationTimestamp: '2026-03-02T07:00:00Z', deletionTimestamp: '2026-03-02T07:00:00Z', finalizers: [example.com/cleanup]}
      spec: {replicas: 2}
      status: {conditions: [{type: Available, status: 'False', lastTransitionTime: '2026-03-02T07:00:00Z'}]}
cases:
  OnDelete holds the update: {ask: [placement, -n, on-delete], verdict: safe, exit: 0}
  a partition holds the update: {ask: [placement, -n, partition], verdict: safe, exit: 0}
  the next member waits for one that starts:
    {ask: [audit, -n, in-order], verdict: unsafe, exit: 1, findings: [failure-stays-down, replicas-not-ready: info], absent: [workload-down]}
  nothing dates the last change: {ask: [placement, -n, behind], verdict: safe, exit: 0}
  an older snapshot has no count of updated pods: {ask: [placement, -n, older-snapshot], verdict: safe, exit: 0}
  an HPA without metrics changes no prediction: {ask: [audit, -n, autoscaled], verdict: safe, exit: 0}
  a deleted workload is not down: {ask: [placement, -n, deleted], verdict: safe, exit: 0, absent: [workload-down]}
  it starts no rollout either:
    {ask: [rollout-preflight, deployment/web, -n, deleted], verdict: at-risk, exit: 1, findings: [rollout-stalls], shows: [being deleted]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web, namespace: autoscaled}
spec: {minReplicas: 2, maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
status: {conditions: [{type: ScalingActive, status: 'False', reason: FailedGetResourceMetric}]}
