# In ladder mode, the autoscaler's ConfigMap has no min.
nodes: [n1, n2, n3]
run:
  kube-system/coredns: {on: [n1], selector: {k8s-app: kube-dns}}
  kube-system/coredns-autoscaler:
    on: [n2]
    container:
      command:
        - /cluster-proportional-autoscaler
        - --namespace=kube-system
        - --configmap=coredns-autoscaler
        - --target=deployment/coredns
        - --default-params={"ladder":{"nodesToReplicas":[[1,1],[8,2]]}}
cases:
  the cure does not name min:
    ask: [audit]
    verdict: at-risk
    exit: 1
    findings: [{failure-outage: at-risk}]
    hides: [set min to 2]
    shows: [ConfigMap coredns-autoscaler]
