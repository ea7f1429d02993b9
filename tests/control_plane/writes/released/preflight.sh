#!/bin/sh
# Drains a, as predicted for the cluster at an unknown time.
set -eu

RUN=20270107224701-44db7c1b
# ha PHASE NODE...: the plugin checks the cluster again, and records each change on the node.
CONTEXT=$(kubectl config current-context 2> /dev/null || true)
ha() {
  kubectl gpustack-ha drain --phase "$@" "--run=$RUN" --yes ${CONTEXT:+"--context=$CONTEXT"} --ignore-daemonsets --delete-emptydir-data \
    ${STUCK_AFTER:+"--stuck-after=$STUCK_AFTER"} ${LOAD_TIME:+"--load-time=$LOAD_TIME"}
}

put_back() {
  ha undo a || true
}
trap '' PIPE
trap 'echo "not drained: putting back what was changed" >&2 || true; put_back' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP

# The preparation amounts to:
#   kubectl cordon a
#   kubectl scale deployment/web -n default --replicas=3 --current-replicas=2
#   kubectl wait deployment/web -n default '--for=jsonpath={.status.readyReplicas}=3' --timeout=10m
ha prepare a --expect-verdict=at-risk \
  --expect=single-replica=default/web \
  --prepare='{"change":{"resource":"deployment","namespace":"default","name":"web","fields":[{"field":"replicas","from":2,"to":3}]}}' \
  --prepare='{"awaitReady":{"object":{"resource":"deployment","namespace":"default","name":"web"},"replicas":3}}'
# kubectl drain a --ignore-daemonsets --delete-emptydir-data
ha evict a

trap - EXIT INT TERM HUP
ha keep a
printf '%s\n' 'Drained. After the work on a, run:
kubectl uncordon a
kubectl scale deployment/web -n default --replicas=2 --current-replicas=3'
