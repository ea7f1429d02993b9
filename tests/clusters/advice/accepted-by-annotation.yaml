nodes: [n1, n2, n3]
run:
  shop/held:
    on: [n1, n3]
    budget: {maxUnavailable: 0}
    object: {metadata: {annotations: {gpustack-ha/accept: pdb-blocks-drain}}}
  shop/solo:
    on: [n2]
    object: {metadata: {annotations: {gpustack-ha/accept: 'single-replica,failure-outage'}}}
cases:
  an owner cannot accept that drains hang:
    {ask: [n1, --fail-on, blocked], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain: unsafe]}
  whoever drains can:
    {ask: [n1, --accept, pdb-blocks-drain], verdict: safe, outcome: hangs, exit: 0}
  an owner accepts its own outage:
    {ask: [n2], verdict: safe, outcome: finishes, exit: 0}
  the audit keeps an accepted outage with its event:
    ask: [audit, deployment/solo, -n, shop]
    verdict: safe
    exit: 0
    document: {/workloads/0/nodeFailure: at-risk, /workloads/0/accepted: [drain, nodeFailure]}
    shows: ['accepted If n2 fails, solo']
  an accepted failure is not survived:
    ask: [node-failure, --each]
    verdict: safe
    exit: 0
    shows: ['If n2 fails, solo', Only accepted risks remain]
    hides: [survives]
