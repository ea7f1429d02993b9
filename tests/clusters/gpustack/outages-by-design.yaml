nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2], deployment: {spec: {strategy: {type: Recreate}}}}
  app/tool: {on: [n1], deployment: {spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}}}
cases:
  a cure with a command names only the workloads that it patches:
    {ask: [rollout-preflight, -A], verdict: at-risk, exit: 1, findings: [single-replica], hides: [for tool and web]}
  verify does not list Recreate rollouts or a PDB that allows a full outage as passed:
    ask: [verify]
    verdict: at-risk
    exit: 1
    findings: [{strategy-recreate: info}]
    document:
      /checks/3/what: replicas run on different nodes
      /checks/4/code: pdb-missing
      /checks/5/code: strategy-recreate
      /checks/6/what: tolerates its nodes' taints
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 1}
spec: {maxUnavailable: 2, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 2, currentHealthy: 2, desiredHealthy: 0, expectedPods: 2}
