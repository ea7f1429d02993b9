nodes: [n1, n2, n3]
run:
  gpus/device-manager: &daemon
    kind: DaemonSet
    on: [n1]
    startup: 20
    spec: {nodeSelector: {kubernetes.io/hostname: n1}}
    service: {ports: [{port: 80}]}
    object: {metadata: {labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: device-manager}}}
  own/agent: {<<: *daemon, object: {}}
  openshift-console/downloads: {on: [n2], startup: 20, service: {ports: [{port: 80}]}}
  openshift-dns/dns: {on: [n3], startup: 20, labels: {k8s-app: kube-dns}}
  known/single:
    on: [n2]
    startup: 20
    container: {image: 'ghcr.io/dexidp/dex:v2'}
    labels: {app.kubernetes.io/name: argocd-dex-server}
    object: {metadata: {annotations: {gpustack-ha/accept: local-data}}}
cases:
  the restart of the only pod of one of GPUStack's DaemonSets is a limit:
    ask: [audit, -n, gpus]
    verdict: safe
    exit: 0
    findings: [single-replica: at-risk]
    shows: ["In an upgrade, device-manager restarts its only pod, on n1, for about"]
    hides: [preStop, --accept]
  its rollout is graded as before:
    {ask: [rollout-preflight, daemonset/device-manager, -n, gpus], verdict: at-risk, exit: 1, findings: [single-replica], shows: [--accept single-replica=device-manager]}
  another DaemonSet is no limit:
    {ask: [audit, -n, own], verdict: at-risk, exit: 1, findings: [single-replica], hides: [limit]}
  an outage of the platform's own workload is one:
    {ask: [audit, -n, openshift-console], verdict: safe, exit: 0, findings: [failure-outage], opens: [OK], shows: [1 limit remains], hides: [preStop]}
  unless others depend on it:
    {ask: [audit, -n, openshift-dns], verdict: at-risk, exit: 1, findings: [failure-outage], hides: [limit]}
  an outage without a fix gets the annotation, which keeps its earlier codes:
    ask: [audit, -n, known]
    verdict: at-risk
    exit: 1
    findings: [failure-outage]
    shows: ["kubectl annotate deployment/single -n known", "gpustack-ha/accept=failure-outage,local-data,single-replica --overwrite", so do drains]
    hides: [--accept]
  one replica is one fact, with two codes:
    {ask: [audit, -n, known, --accept, 'below-ha-replicas=single,failure-outage=single'], verdict: safe, exit: 0, opens: [ACCEPTED]}
