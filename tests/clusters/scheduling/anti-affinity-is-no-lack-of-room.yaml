nodes: [n1]
run:
  ml/gpu-scheduler:
    on: [n1]
    hashed: true
    container: {readinessProbe: {tcpSocket: {port: 9443}}}
    spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: gpu-scheduler}}}]}}}
cases:
  the stall names the rule, and its fix names the outage:
    ask: [placement]
    verdict: at-risk
    exit: 0
    findings: [rollout-stalls]
    shows: [its required anti-affinity, It is then down during each rollout]
    hides: [no node has room, ask for less]
