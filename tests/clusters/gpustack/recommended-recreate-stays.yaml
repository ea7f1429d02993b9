# The default chart on one node, where `values generate` keeps the strategy Recreate.
recording: default-one-node
nodes: []
cases:
  a rollout advises no strategy against the recommended one:
    ask: [rollout-preflight, deployment/csi-s3-controller, -n, gpustack-system]
    verdict: safe
    exit: 0
    document: {/findings/0/code: single-replica, /findings/0/remedy/valuesKey: null}
