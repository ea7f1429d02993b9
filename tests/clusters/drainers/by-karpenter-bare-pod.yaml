# Karpenter consolidates unattended, so nobody can cordon the node and wait for the build.
nodes: [s1, s2, n1, n2]
nodeFields:
  n1:
    labels: {karpenter.sh/nodepool: ci, karpenter.sh/registered: 'true', karpenter.sh/initialized: 'true'}
    object: {spec: {providerID: 'aws:///a/n1'}}
  n2:
    labels: {karpenter.sh/nodepool: ci, karpenter.sh/registered: 'true', karpenter.sh/initialized: 'true'}
    object: {spec: {providerID: 'aws:///a/n2'}}
run:
  kube-system/karpenter: {on: [s1, s2], selector: {app.kubernetes.io/name: karpenter}}
  ci/runner-ab12-concurrent-0:
    on: [n1]
    kind: Pod
    selector: {job.runner.gitlab.com/pod: runner-ab12-concurrent-0}
    requests: {cpu: '2'}
    spec: {restartPolicy: Never}
cases:
  the cure is an annotation:
    ask: [n1, --by, karpenter-drift]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{unmanaged-pod: at-risk}]
    shows: [do-not-disrupt]
    hides: [cordon]
---
apiVersion: karpenter.sh/v1
kind: NodePool
metadata: {name: ci}
spec: {disruption: {consolidationPolicy: WhenEmptyOrUnderutilized, consolidateAfter: 0s}, template: {spec: {requirements: []}}}
