nodes: [n1, n2, n3, n4]
run:
  quota/web: {on: [n1]}
  limits/web: {on: [n2]}
  free/web: {on: [n3, n4]}
  enough/web: {on: [n1, n2, n3]}
cases:
  the verdict is unknown if it is unclear whether a quota admits the replacement:
    {ask: [n1], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [namespace quota]}
  a LimitRange that the replacement satisfies has no effect:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica], absent: [not-assessed]}
  a quota or LimitRange of another namespace has no effect:
    {ask: [n4], verdict: safe, outcome: finishes, exit: 0, absent: [not-assessed]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: quota, namespace: quota}
spec: {hard: {pods: "1"}}
---
apiVersion: v1
kind: LimitRange
metadata: {name: limits, namespace: limits}
spec: {limits: [{type: Container, max: {cpu: "1"}}]}
