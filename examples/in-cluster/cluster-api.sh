#!/bin/sh
# Lets Cluster API drain a machine only once the drain finishes. Run it every few minutes:
#
#   MANAGEMENT=CONTEXT WORKLOAD=CONTEXT NAMESPACE=NAMESPACE sh cluster-api.sh
#
# Machines wait for it that have this annotation, such as from `spec.template.metadata.annotations` of their MachineDeployment:
#
#   pre-drain.delete.hook.machine.cluster.x-k8s.io/gpustack-ha: drain-preflight
set -eu
hook=pre-drain.delete.hook.machine.cluster.x-k8s.io/gpustack-ha

kubectl --context "$MANAGEMENT" get machines.cluster.x-k8s.io -n "$NAMESPACE" \
  -o jsonpath='{range .items[?(@.metadata.deletionTimestamp)]}{.metadata.name} {.status.nodeRef.name}{"\n"}{end}' |
  while read -r machine node; do
    # A rollout has added the new node before it deletes the old one, so this predicts a drain that adds none.
    # Without a node there is nothing to drain: it never joined, or is gone (exit code 2).
    if [ -z "$node" ] ||
      kubectl gpustack-ha drain-preflight "$node" --by cluster-api-scale-in --context "$WORKLOAD" --fail-on blocked < /dev/null ||
      [ $? -eq 2 ]; then
      kubectl --context "$MANAGEMENT" annotate machines.cluster.x-k8s.io "$machine" -n "$NAMESPACE" "$hook-" < /dev/null
    fi
  done
