# JupyterHub's chart sets Recreate on purpose: a rolling update of the proxy has made the hub delete users' pods.
nodes: [n1, n2]
run:
  lab/proxy:
    on: [n1]
    selector: {app: jupyterhub, component: proxy, app.kubernetes.io/name: jupyterhub, app.kubernetes.io/component: proxy}
    container: {image: 'jupyterhub/configurable-http-proxy:4'}
    object:
      metadata: {annotations: {meta.helm.sh/release-name: lab, meta.helm.sh/release-namespace: lab}, labels: {app.kubernetes.io/managed-by: Helm}}
      spec: {strategy: {type: Recreate}}
cases:
  the cure is not a rolling update:
    ask: [rollout-preflight, --with, tests/clusters/with/chart-needs-recreate.yaml]
    verdict: at-risk
    exit: 1
    findings: [{single-replica: at-risk}]
    hides: [use a rolling update]
