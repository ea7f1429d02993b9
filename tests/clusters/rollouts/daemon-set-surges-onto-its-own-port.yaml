# Each surge pod crash-loops on the port of the old pod. Without a probe it is Ready at each start, so the controller deletes the old pod
# and moves on before the new one serves (pkg/controller/daemon/update.go). Seen on a real control plane.
nodes: [n1, n2, n3]
run:
  app/agent:
    on: [n1, n2, n3]
    kind: DaemonSet
    spec: {hostNetwork: true}
    container: {args: ['--http-endpoint=localhost:7000']}
    object: {spec: {updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}}
  probed/agent:
    on: [n1, n2, n3]
    kind: DaemonSet
    spec: {hostNetwork: true}
    container: {args: ['--http-endpoint=localhost:7001'], readinessProbe: {tcpSocket: {port: 7001}}}
    object: {spec: {updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}}
cases:
  without a probe the rollout may go on, and stop every pod:
    ask: [rollout-preflight, -n, app]
    verdict: unsafe
    exit: 1
    findings: [host-port-collision]
    document: {/rollouts/0/certainty: possible, /rollouts/0/lowest: 0}
  with a probe it stalls:
    ask: [rollout-preflight, -n, probed]
    verdict: unsafe
    exit: 1
    findings: [rollout-stalls]
    document: {/rollouts/0/certainty: certain, /rollouts/0/lowest: 3}
