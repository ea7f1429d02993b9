nodes: [n1, n2, n3]
run:
  two/web: {on: [n1, n2]}
  one/api: {on: [n1]}
  both/shop: {on: [n1, n2]}
  scaled/auto: {on: [n1, n2]}
  pinned/gpu: {on: [n1], spec: {nodeSelector: {kubernetes.io/hostname: n1}}}
cases:
  the plan adds a replica to unblock a PDB without downtime:
    ask: [n1, --pod-selector, app=web]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document:
      /ways/0/downtime: []
      /ways/0/outcome: finishes
      /ways/0/certainty: certain
      /ways/0/before/0: kubectl cordon n1
      /ways/0/before/1: kubectl scale deployment/web -n two --replicas=3 --current-replicas=2
      /ways/0/before/2: "kubectl wait deployment/web -n two '--for=jsonpath={.status.readyReplicas}=3' --timeout=10m"
      /ways/0/after: [kubectl uncordon n1, kubectl scale deployment/web -n two --replicas=2 --current-replicas=3]
      /noWayOut: []
  the only replica is restarted on another node:
    ask: [n1, --pod-selector, app=api]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/ways/0/downtime: [], /ways/0/before/1: kubectl rollout restart deployment/api -n one}
  the plan disables one of two overlapping PDBs and forces a recount of the other:
    ask: [n1, --pod-selector, app=shop]
    verdict: unsafe
    outcome: fails
    exit: 1
    document:
      /ways/0/before/0: "kubectl patch pdb first -n both --type=merge -p '{\"spec\":{\"selector\":{\"matchLabels\":{\"gpustack-ha/no-pod\":\"\"}}}}'"
      /ways/0/before/1: kubectl annotate pdb second -n both gpustack-ha/recount=
      /ways/0/after/2: kubectl annotate pdb second -n both gpustack-ha/recount-
  the plan scales an autoscaled workload through the bounds of its HPA:
    ask: [n1, --pod-selector, app=auto]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document:
      /ways/0/before/1: "kubectl patch hpa auto -n scaled --type=json -p '[{\"op\":\"test\",\"path\":\"/spec/maxReplicas\",\"value\":2},{\"op\":\"add\",\"path\":\"/spec/maxReplicas\",\"value\":3},{\"op\":\"test\",\"path\":\"/spec/minReplicas\",\"value\":1},{\"op\":\"add\",\"path\":\"/spec/minReplicas\",\"value\":3}]'"
      /ways/0/after/1: "kubectl patch hpa auto -n scaled --type=json -p '[{\"op\":\"test\",\"path\":\"/spec/maxReplicas\",\"value\":3},{\"op\":\"add\",\"path\":\"/spec/maxReplicas\",\"value\":2},{\"op\":\"test\",\"path\":\"/spec/minReplicas\",\"value\":3},{\"op\":\"add\",\"path\":\"/spec/minReplicas\",\"value\":1}]'"
  the result explains that a second replica fits on no other node:
    ask: [n1, --pod-selector, app=gpu]
    verdict: unsafe
    outcome: finishes
    exit: 1
    document:
      /ways/0/before: []
      /ways/0/steps: ['accept this, and drain']
      /noWayOut: ['gpu: another replica does not fit on any other node (n2, n3: node(s) didn''t match Pod''s node affinity/selector)']
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: two, generation: 1}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2, expectedPods: 2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: first, namespace: both, generation: 1}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: shop}}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: second, namespace: both, generation: 1}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: shop}}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: auto, namespace: scaled, generation: 1}
spec: {minAvailable: 2, selector: {matchLabels: {app: auto}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2, expectedPods: 2}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: auto, namespace: scaled}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: auto}, minReplicas: 1, maxReplicas: 2}
