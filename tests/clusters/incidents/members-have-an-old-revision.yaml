# The last member of each StatefulSet has been broken for three hours.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  repaired/queue:
    on: [n1, n2, n3]
    kind: StatefulSet
    hashed: true
    each:
      - {}
      - {}
      - metadata: {labels: {controller-revision-hash: queue-2}}
        spec: {containers: [{name: main, image: 'queue:typo'}]}
        status: &pull {startTime: '2026-03-02T07:00:00Z', conditions: [{type: PodScheduled, status: 'True', lastTransitionTime: '2026-03-02T07:00:00Z'}, {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T07:00:00Z'}], phase: Pending, containerStatuses: [{name: main, state: {waiting: {reason: ImagePullBackOff}}}]}
  broken/queue: {on: [n1, n2, n3], kind: StatefulSet, hashed: true, each: [{}, {}, {status: *pull}]}
  recovering/queue:
    on: [n1, n2, n3]
    kind: StatefulSet
    hashed: true
    object: {spec: {updateStrategy: {type: OnDelete}}, status: {updateRevision: queue-2}}
    each: [{}, {}, {status: {startTime: '2026-03-02T07:00:00Z', conditions: [{type: PodScheduled, status: 'True', lastTransitionTime: '2026-03-02T07:00:00Z'}, {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T07:00:00Z'}]}}]
cases:
  the pod outlives the repair of its template:
    ask: [placement, -n, repaired]
    verdict: at-risk
    exit: 0
    findings: [replicas-not-ready]
    shows: [kubectl delete pod]
    hides: [correct the image]
  its successor would fail, too:
    ask: [placement, -n, broken]
    verdict: at-risk
    exit: 0
    findings: [replicas-not-ready]
    shows: [correct the image of queue]
    hides: [kubectl delete pod]
  a member that runs may be replaying its log:
    {ask: [placement, -n, recovering], verdict: at-risk, exit: 0, findings: [replicas-not-ready], hides: [kubectl delete pod]}
