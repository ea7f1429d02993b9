# Sources: https://kubernetes.io/docs/concepts/workloads/controllers/deployment#strategy;
# https://kubernetes.io/docs/concepts/storage/persistent-volumes#storage-object-in-use-protection.
nodes: [n1, n2, n3]
nodeFields: {n1: {allocatable: {nvidia.com/gpu: "2"}}, n2: {allocatable: {nvidia.com/gpu: "1"}}}
run:
  app/backend: {on: [n1, n2, n3], object: {spec: {strategy: {type: Recreate}}}}
  app/db: {on: [n1], mounts: [data], object: {spec: {strategy: {type: Recreate}}}}
  app/grafana: {on: [n2], mounts: [dashboards]}
  models/chat: {on: [n1], requests: {nvidia.com/gpu: "2"}, owner: example.com/v1/InferenceService}
  ai/llm: {on: [n2], mounts: [weights], requests: {nvidia.com/gpu: "1"}}
claims: {app/data: {accessModes: [ReadWriteOnce]}, ai/weights: {accessModes: [ReadWriteOnce]}}
cases:
  a stateless backend may use a rolling update:
    ask: [rollout-preflight, deployment/backend, -n, app]
    verdict: at-risk
    exit: 1
    document: {/risks/0/cure/kind: if-supported}
    shows: [use a rolling update, '"maxSurge":1']
  two pods must not share a volume:
    {ask: [rollout-preflight, deployment/db, -n, app], verdict: at-risk, exit: 1, document: {/risks/0/cause: one-replica}, hides: [rolling update, maxSurge]}
  no node helps a claim that is being deleted:
    {ask: [rollout-preflight, deployment/grafana, -n, app], verdict: unsafe, exit: 1, document: {/risks/0/cause: rollout-stalls}, shows: [save the data of claim dashboards], hides: [add a node]}
  an operator's strategy is set in its resource:
    {ask: [rollout-preflight, deployment/chat, -n, models], verdict: unsafe, exit: 1, document: {/risks/0/cause: rollout-stalls}, shows: [InferenceService/chat], hides: [kubectl patch]}
  a stalled rollout blocks the audit's gate:
    {ask: [audit, deployment/chat, -n, models, --fail-on, blocked], verdict: unsafe, exit: 1, findings: [rollout-stalls]}
  without nodes nothing calls for Recreate:
    {ask: [audit, -n, ai], without: [Node], verdict: unknown, exit: 3, document: {/fixes: []}, hides: [use Recreate]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: dashboards, namespace: app, deletionTimestamp: "2026-01-01T00:00:00Z", finalizers: [kubernetes.io/pvc-protection]}
spec: {accessModes: [ReadWriteOnce]}
