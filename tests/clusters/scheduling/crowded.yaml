# Each replacement fits on several nodes, but no node fits all of them.
nodes: [n1, n2, n3, n4, tight]
run:
  busy/two: {on: [n2], spec: {containers: [{name: main, resources: {requests: {cpu: "6"}}}]}}
  busy/three: {on: [n3], spec: {containers: [{name: main, resources: {requests: {cpu: "6"}}}]}}
  busy/four: {on: [n4], spec: {containers: [{name: main, resources: {requests: {cpu: "8"}}}]}}
  busy/tight: {on: [tight], spec: {nodeSelector: {for: tight}, containers: [{name: main, resources: {requests: {cpu: "14"}}}]}}
  app/a: {on: [n1, n2], spec: &small {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  app/b: {on: [n1, n2], spec: *small}
  app/c: {on: [n1, n3], spec: *small}
  app/d: {on: [n1, n3], spec: *small}
  app/e: {on: [n1, n4], spec: *small}
  app/f: {on: [n1, n4], spec: *small}
  app/g: {on: [n1, n4], spec: &large {containers: [{name: main, resources: {requests: {cpu: "2"}}}]}}
  app/h: {on: [n1, n3], spec: *large}
  app/spread:
    on: [n1, n2]
    spec:
      containers: [{name: main, resources: {requests: {cpu: 100m}}}]
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: spread}}}
cases:
  all replacements are scheduled, whichever nodes the scheduler picks:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, absent: [not-assessed, replacement-pending],
     document: {/evictions/0/replacement/certainty: certain, /evictions/8/replacement/certainty: certain}}
