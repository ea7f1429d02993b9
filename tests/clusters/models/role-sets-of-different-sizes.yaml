# A change of podGroupSize has reached one of two RoleSets. g1 has a pod of both prefill groups.
nodes: [g1, g2, g3]
run:
  ml/old-prefill:
    on: [g1]
    kind: Pod
    owner: orchestration.aibrix.ai/v1alpha1/PodSet
    selector: {storm-service-name: moe, roleset-name: old, role-name: prefill, stormservice.orchestration.aibrix.ai/podset-name: old-prefill}
  ml/old-decode:
    on: [g2, g2]
    kind: Pod
    owner: orchestration.aibrix.ai/v1alpha1/PodSet
    selector: {storm-service-name: moe, roleset-name: old, role-name: decode, stormservice.orchestration.aibrix.ai/podset-name: old-decode}
  ml/new-prefill:
    on: [g1, g3]
    kind: Pod
    owner: orchestration.aibrix.ai/v1alpha1/PodSet
    selector: {storm-service-name: moe, roleset-name: new, role-name: prefill, stormservice.orchestration.aibrix.ai/podset-name: new-prefill}
  ml/new-decode:
    on: [g3]
    kind: Pod
    owner: orchestration.aibrix.ai/v1alpha1/PodSet
    selector: {storm-service-name: moe, roleset-name: new, role-name: decode, stormservice.orchestration.aibrix.ai/podset-name: new-decode}
cases:
  a smaller group is complete: {ask: [g1], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica]}
