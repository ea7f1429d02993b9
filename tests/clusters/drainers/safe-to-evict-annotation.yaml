# Pods with the safe-to-evict annotation of cluster-autoscaler, which kubectl drain ignores.
nodes: [n1, n2]
run:
  app/train: {on: [n1], pod: {metadata: {annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: "false"}}}}
  app/web: {on: [n2], pod: {metadata: {annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: "true"}}}}
cases:
  a pod with safe-to-evict=false is evicted and reported:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [autoscaler-mark-ignored: info]}
  a pod with safe-to-evict=true is not reported:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], absent: [autoscaler-mark-ignored]}
