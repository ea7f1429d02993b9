# Only the application can tell whether it accepts a new image, argument or variable.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run: {dev/web: {on: [n1, n2], requests: {cpu: 200m}, container: {image: 'example.com/web:1', readinessProbe: {tcpSocket: {port: 80}}}, startup: 20}}
cases:
  the new values are assumed to work:
    ask: [rollout-preflight, --with, tests/clusters/with/guard-ordinary-version-bump.yaml]
    verdict: safe
    exit: 0
    shows: ['accept their new annotations, args, env and image']
