# The standby of an endpoint picker with an election is not Ready.
nodes: [n1, n2, n3]
run:
  ai/surges:
    on: [n1]
    container: {args: [--ha-enable-leader-election], readinessProbe: {tcpSocket: {port: 9003}}}
  ai/recreates:
    on: [n2]
    container: {args: [--ha-enable-leader-election], readinessProbe: {tcpSocket: {port: 9003}}}
    object: {spec: {strategy: {type: Recreate}}}
cases:
  the surge pod waits for the old leader:
    {ask: [rollout-preflight, deploy/surges, -n, ai], verdict: at-risk, exit: 1, findings: [rollout-stalls], shows: [only the leader]}
  a surge is no fix:
    {ask: [rollout-preflight, deploy/recreates, -n, ai], verdict: at-risk, exit: 1, findings: [single-replica], hides: [maxSurge]}
