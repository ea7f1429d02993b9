# With OnDelete, an eviction is the first start of the new template.
nodes: [n1, n2]
run:
  ci/broker:
    on: [n1]
    kind: StatefulSet
    hashed: true
    object:
      spec: {updateStrategy: {type: OnDelete}}
      status: {updateRevision: broker-2}
cases:
  the default answer says so:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replica-never-ready: at-risk]
    shows: ["Why: no pod has run its new template yet"]
