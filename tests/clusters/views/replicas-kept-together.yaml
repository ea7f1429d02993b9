nodes: [n1, n2]
run:
  app/guard:
    on: [n2]
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
  app/web:
    on: [n1, n1]
cases:
  the fix names the rule that keeps the replicas off the other node:
    ask: [placement, -A]
    verdict: unsafe
    exit: 0
    document:
      /findings/2/remedy/text: "free room on another node, or loosen the pods' scheduling rules. The scheduler says: node(s) didn't satisfy existing pods anti-affinity rules"
  two replicas with only one eligible node are not called a single replica:
    ask: [placement, -A, --with, "kubectl taint node n2 own=guard:NoSchedule"]
    verdict: unsafe
    exit: 0
    findings: [rollout-stalls: at-risk]
    absent: [single-replica]
