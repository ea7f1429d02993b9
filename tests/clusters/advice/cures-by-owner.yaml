# A lasting fix is made where its field is owned, or not at all.
# Sources: openshift/library-go pkg/operator/resource/resourceapply/apps.go; kubernetes-sigs/cluster-proportional-autoscaler
# pkg/autoscaler/k8sclient/k8sclient.go; knative/serving pkg/apis/serving/v1/revision_types.go.
nodes: [n1, n2, n3, n4, n5]
run:
  openshift-storage/snapshot-webhook: {on: [n1, n1]}
  kube-system/coredns: {on: [n2], labels: {k8s-app: kube-dns}}
  kube-system/dns-autoscaler:
    on: [n1, n3]
    spec: {containers: [{name: main, image: cpa, args: [--configmap=dns-autoscaler, --target=Deployment/coredns]}]}
  certs/cert-manager:
    on: [n2]
    labels: {app.kubernetes.io/name: cert-manager, app.kubernetes.io/component: controller}
    spec: {containers: [{name: main, image: cert-manager, args: [--leader-elect=false]}]}
  shop/web: {on: [n5, n5], object: {metadata: {annotations: {meta.helm.sh/release-name: shop}}}}
  models/iris-predictor: {on: [n3], owner: serving.knative.dev/v1/Revision, labels: {serving.kserve.io/inferenceservice: iris}}
  monitoring/agent: {on: [n4], owner: example.com/v1/Monitor}
cases:
  the platform resets its workloads:
    {ask: [audit, -n, openshift-storage], verdict: at-risk, exit: 1, document: {/risks/0/cure/commands: [kubectl delete pod snapshot-webhook-1-0 -n openshift-storage]}}
  the proportional autoscaler sets the replicas of DNS:
    {ask: [audit, -n, kube-system], verdict: at-risk, exit: 1, document: {/fixes: []}, shows: [ConfigMap dns-autoscaler]}
  a controller without leader election gets no second pod:
    {ask: [audit, -n, certs], verdict: at-risk, exit: 1, document: {/fixes: []}, shows: [turn on the leader election]}
  the command for a Helm release is a stopgap:
    {ask: [audit, -n, shop], verdict: at-risk, exit: 1, document: {/risks/0/cause: replicas-share-node}, shows: [add a topology spread constraint to web, Helm release shop]}
  a failure gets the same fix:
    {ask: [node-failure, n5], verdict: at-risk, exit: 1, document: {/risks/0/cure/text: add a topology spread constraint to web}}
  a drain names it beside its temporary plan:
    {ask: [n5], verdict: at-risk, outcome: finishes, exit: 1, document: {/risks/0/cure/lasting: add a topology spread constraint to web}}
  a Knative predictor is scaled in its InferenceService:
    {ask: [n3], verdict: at-risk, outcome: finishes, exit: 1, document: {/risks/0/cause: one-replica}, shows: [InferenceService/iris], hides: [minReplicas of Revision]}
  an operator's workload is scaled in its resource:
    {ask: [audit, -n, monitoring], verdict: at-risk, exit: 1, document: {/risks/0/cause: one-replica}, shows: [raise the replicas of agent in Monitor/agent]}
