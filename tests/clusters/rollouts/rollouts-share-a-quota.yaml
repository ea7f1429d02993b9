# Two rollouts compete for a quota that is used up.
nodes: [n1, n2, n3]
run:
  app/single: {on: [n1], deployment: {spec: {strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}}}
  app/web: {on: [n1, n2, n2, n3], deployment: {spec: {strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}}}}
cases:
  a rollout that needs the quota that another one frees may stall:
    ask: [rollout-preflight, deployment/single, deployment/web, -n, app]
    verdict: at-risk
    exit: 1
    findings: [rollout-stalls: at-risk]
    document: {/rollouts/0/name: single, /rollouts/0/certainty: possible}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: pods, namespace: app}, spec: {hard: {pods: "5"}}, status: {hard: {pods: "5"}, used: {pods: "5"}}}
