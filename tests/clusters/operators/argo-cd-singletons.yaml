# Argo CD's chart fixes the notifications controller at one replica. More application controllers are shards, not standbys.
nodes: [n1, n2, n3]
run:
  argocd/argocd-notifications-controller:
    on: [n1]
    selector: {app.kubernetes.io/name: argocd-notifications-controller, app.kubernetes.io/instance: argocd}
    container: {image: 'registry.example/argoproj/argocd:1'}
    object:
      metadata:
        annotations: {meta.helm.sh/release-name: argocd, meta.helm.sh/release-namespace: argocd}
        labels: {app.kubernetes.io/managed-by: Helm}
      spec: {strategy: {type: Recreate}}
  argocd/argocd-application-controller:
    on: [n2]
    kind: StatefulSet
    selector: {app.kubernetes.io/name: argocd-application-controller, app.kubernetes.io/instance: argocd}
    container: {image: 'registry.example/argoproj/argocd:1'}
    object:
      metadata:
        annotations: {meta.helm.sh/release-name: argocd, meta.helm.sh/release-namespace: argocd}
        labels: {app.kubernetes.io/managed-by: Helm}
cases:
  neither gets another replica:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [{failure-stays-down: unsafe}]
    hides: [2 replicas of argocd-notifications-controller, 2 replicas of argocd-application-controller]
    shows: [--accept=failure-stays-down=argocd/argocd-application-controller, node-failure n2]
