# The pods of timed and blind have one probe. Only that of timed shows its start-up, which took 20 s.
nodes: [n1, n2]
run:
  app/timed:
    on: [n1]
    spec: &probed {containers: [{name: main, image: "app:1", readinessProbe: {tcpSocket: {port: 80}}}]}
    deployment: &recreate {spec: {strategy: {type: Recreate}}}
    pod:
      status:
        conditions:
          - {type: PodScheduled, status: "True", lastTransitionTime: "2026-01-01T00:00:00Z"}
          - {type: Ready, status: "True", lastTransitionTime: "2026-01-01T00:00:20Z"}
  app/blind: {on: [n1], spec: *probed, deployment: *recreate}
cases:
  a longer initial delay is part of the downtime:
    ask:
      - rollout-preflight
      - -n
      - app
      - --max-downtime=1m
      - --with
      - 'kubectl patch deployment timed -p ''{"spec":{"template":{"spec":{"containers":[{"name":"main","readinessProbe":{"initialDelaySeconds":120}}]}}}}'''
    verdict: at-risk
    exit: 1
    shows: [about 2 min]
    findings: [single-replica: at-risk]
  the initial delay is a lower bound if no pod shows its start-up:
    ask:
      - rollout-preflight
      - -n
      - app
      - --with
      - 'kubectl patch deployment blind -p ''{"spec":{"template":{"spec":{"containers":[{"name":"main","readinessProbe":{"initialDelaySeconds":120}}]}}}}'''
    verdict: at-risk
    exit: 1
    shows: [for at least 2 min]
    findings: [single-replica: at-risk]
  files without any workload are not safe:
    ask: [rollout-preflight, -A, --complete]
    without: [Deployment, ReplicaSet, Pod]
    verdict: unknown
    exit: 3
    notAssessed: [which workloads there are]
