nodes: [n1, n2, n3]
run:
  ai/gpustack-operator-worker:
    on: [n1]
    labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator, app.kubernetes.io/instance: gpustack, helm.sh/chart: gpustack-operator-0.11.2}
  ai/kueue-controller-manager:
    on: [n2]
    labels: {app.kubernetes.io/name: kueue, control-plane: controller-manager, app.kubernetes.io/instance: gpustack}
cases:
  values keys have the prefix of the operator's subchart:
    ask: [verify]
    verdict: at-risk
    exit: 1
    findings: [below-ha-replicas: at-risk]
    document:
      /install/release: gpustack
      /findings/2/remedy/valuesKey: "gpustack-operator.worker.replicas: 3"
      /findings/2/evidence/1: "GPUStack applies this release: set values in the cluster's Chart Values there, as it undoes `helm upgrade --set`"
      /findings/3/remedy/valuesKey: "gpustack-operator.kueue.controllerManager.replicas: 3"
  a plan names the values key that makes its change permanent:
    ask: [n2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/ways/0/lasting/0: "gpustack-operator.kueue.controllerManager.replicas: 3"}
