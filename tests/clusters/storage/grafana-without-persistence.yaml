# By default, Grafana's chart keeps the SQLite database in an emptyDir. A restart loses it, and a second pod has another database.
nodes: [n1, n2, n3]
run:
  monitoring/grafana:
    on: [n1]
    selector: {app.kubernetes.io/name: grafana}
    container:
      image: registry.example/grafana/grafana:1
      volumeMounts: [{name: storage, mountPath: /var/lib/grafana}, {name: search, mountPath: /var/lib/grafana-search}]
    spec: {volumes: [{name: storage, emptyDir: {}}, {name: search, emptyDir: {}}]}
    object:
      metadata:
        annotations: {meta.helm.sh/release-name: grafana, meta.helm.sh/release-namespace: monitoring}
        labels: {app.kubernetes.io/managed-by: Helm}
cases:
  the plan does not restart it:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{local-data: at-risk}]
    hides: [rollout restart]
