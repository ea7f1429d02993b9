nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1:
    object:
      spec: {taints: [{key: gpustack-ha/to-do, effect: PreferNoSchedule}]}
      metadata:
        annotations:
          gpustack-ha/record: >-
            {"version": 1, "run": "1", "renewed": "2026-03-02T09:00:00Z", "cordoned": true, "changes": [
            {"resource": "deployment", "namespace": "app", "name": "web", "fields": [{"field": "replicas", "from": 2, "to": 3}]},
            {"resource": "deployment", "namespace": "app", "name": "shop", "fields": [{"field": "replicas", "from": 1, "to": 2}]}]}
  n2: {object: {metadata: {annotations: {gpustack-ha/record: '{"version":'}}}}
run:
  app/web:
    on: [n2, n3, n3]
    object: {metadata: {managedFields: [{manager: gpustack-ha, fieldsV1: {'f:spec': {'f:replicas': {}}}}]}}
  app/shop: {on: [n2, n3]}
cases:
  only a change that its manager proves is named:
    ask: [stuck]
    verdict: at-risk
    exit: 0
    findings: [changes-left: at-risk, changes-left: info]
    opens: [killed drain of n1 has left replicas=3 in deployment app/web (was 2) and 1 unverified change]
    shows: [drain n1 --undo --yes, taint node n1 gpustack-ha/to-do-, annotate node n2 gpustack-ha/record-]
    hides: [shop, its cordon]
