# Three replicas that must not share a node, on three nodes, and one replica with Recreate.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1, n2, n3]
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
  app/api:
    on: [n1, n2]
  jobs/queue:
    on: [n1]
    deployment: {spec: {strategy: {type: Recreate}}}
cases:
  the rollout stalls if the old pods leave no node for a new one:
    ask: [rollout-preflight, deployment/web, -n, app]
    verdict: unsafe
    exit: 1
    findings: [rollout-stalls: unsafe]
    document: {/rollouts/0/outcome: stalls, /rollouts/0/lowest: 3, /rollouts/0/fix/lowest: 2}
  a rollout finishes if the surge pod fits:
    ask: [rollout-preflight, -n, app, --with, 'kubectl set image deploy/api *=api:2']
    verdict: safe
    exit: 0
    document: {/rollouts/0/name: api, /rollouts/0/outcome: finishes, /rollouts/0/lowest: 2}
  an outage does not count as blocked:
    ask: [rollout-preflight, -n, jobs, --fail-on, blocked]
    verdict: at-risk
    exit: 0
    findings: [single-replica: at-risk]
  the error for a workload in another namespace suggests -n:
    {ask: [rollout-preflight, deployment/queue, -n, app], exit: 2, says: add -n jobs}
