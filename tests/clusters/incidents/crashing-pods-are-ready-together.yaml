# Without a probe, a pod that crash-loops on a port is Ready at each start. Several such pods can be Ready in the same moment, and the controller
# then deletes an old pod for each (pkg/controller/deployment/rolling.go). On a real control plane, it deleted all old pods before the first had stopped.
nodes: [n1, n2, n3, n4]
run:
  app/web:
    on: [n1, n2, n3, n4]
    spec: {hostNetwork: true}
    container: {args: ['--http-endpoint=localhost:7000']}
    object: {spec: {strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}}
cases:
  the lowest count allows for that:
    ask: [rollout-preflight, -n, app]
    verdict: unsafe
    exit: 1
    findings: [host-port-collision]
    document: {/rollouts/0/certainty: possible, /rollouts/0/lowest: 0}
