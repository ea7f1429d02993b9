nodes: [n1, n2, n3, n4]
run:
  kube-system/aws-load-balancer-controller:
    on: [n3]
    unready: true
    deployment: {status: {replicas: 1}}
  shop/web:
    on: [n1, n1, n3]
    spec: {readinessGates: [{conditionType: target-health.elbv2.k8s.aws/web}]}
  queue/kueue:
    on: [n3]
    unready: true
    labels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
  team/queued:
    on: [n2, n3]
    pod: {metadata: {finalizers: [kueue.x-k8s.io/managed]}}
  app/short:
    on: [n4, ""]
    spec: {nodeSelector: {kubernetes.io/hostname: n4}, containers: [{name: main, resources: {requests: {cpu: "10"}}}]}
    each: [{}, {status: {phase: Pending, conditions: []}}]
cases:
  the fix is to repair the controller of the readiness gate:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, document: {/findings/0/remedy/text: repair aws-load-balancer-controller}}
  the fix is to repair Kueue if its finalizer holds a pod:
    {ask: [n2], verdict: unsafe, outcome: hangs, exit: 1, document: {/findings/0/remedy/text: repair Kueue}}
  a PDB with a Pending pod can allow an eviction later:
    ask: [n4]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document: {/drain/why: PDB short (minAvailable 1) allows no eviction until more of its pods are Ready}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: shop, generation: 1}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: short, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: short}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 2}
