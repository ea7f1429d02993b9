# Two pairs of nodes with replicas pinned to them, and a node that is blocked in any order.
nodes: [ash, elm, fir, oak, yew]
run:
  app/vault:
    on: [ash, elm]
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [ash, elm]}]}]
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: vault}}}
  app/till:
    on: [fir, oak]
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [fir, oak]}]}]
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: till}}}
  app/ledger: {on: [yew]}
cases:
  each step drains one node of each pair:
    ask: [drain-plan, ash, elm, fir, oak, --max-unavailable, "2"]
    verdict: at-risk
    exit: 1
    document:
      /steps/0/nodes: [ash, fir]
      /steps/1/nodes: [elm, oak]
      /steps/2: null
      /neverTogether/0/nodes: [ash, elm]
      /blocked: []
    shows: [4 nodes drain in 2 steps, "In step 1 (fir), till runs 1 of 2 replicas until you uncordon the nodes", "vault gets a Pending pod"]
  a blocked node is reported, and the other nodes are planned:
    ask: [drain-plan]
    verdict: unsafe
    exit: 1
    document: {/steps/3/number: 4, /steps/4: null, /blocked/0/node: yew, /blocked/0/code: pdb-blocks-drain, /blocked/0/object/name: ledger}
  an unknown node is a usage error:
    {ask: [drain-plan, yew, birch], exit: 2, says: birch}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: vault, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: vault}}}
status: {disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: till, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: till}}}
status: {disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ledger, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: ledger}}}
status: {disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
