# One spread constraint counts only pods of its own revision, by `matchLabelKeys`. The other counts all pods.
nodes: [n1, n2, n3]
run:
  app/by-revision:
    on: [n1]
    labels: {tier: x, revision: new}
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {matchLabels: {tier: x}}
          matchLabelKeys: [revision]
  app/old: {on: [n2, n2, n3, n3], labels: {tier: x, revision: old}}
  all/of-all:
    on: [n1]
    labels: {tier: x, revision: new}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {tier: x}}}
  all/old: {on: [n2, n2, n3, n3], labels: {tier: x, revision: old}}
cases:
  with matchLabelKeys, pods of an old revision do not count:
    {ask: [n1, --pod-selector=app=by-revision], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica], absent: [replacement-pending]}
  without matchLabelKeys, pods of an old revision count:
    {ask: [n1, --pod-selector=app=of-all], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending]}
