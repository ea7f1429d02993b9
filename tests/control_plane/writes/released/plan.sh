#!/bin/sh
# Drains 1 node in 1 step, as planned for the cluster at an unknown time.
# Step 1: a (safe, 2 evictions)
#   first scale web to 3 replicas
#
#   UNTIL=reboot WORK='ssh $NODE sudo reboot' sh FILE    runs this for each drained node
#   UNTIL=reboot sh FILE                                 asks you to do the work
#
# UNTIL says what ends the work: exit, reboot or replaced. Without it, the script waits for a reboot
# if WORK mentions one, and otherwise watches each node for a minute.
# If the script stops, run it again to resume. It passes its arguments on to `drain`.
#
# STOP_ON=unsafe    continues despite an at-risk finding that is not in this plan
# MOVE_MODELS=1     sets --move-models, which needs GPUSTACK_SERVER_URL and GPUSTACK_API_KEY
# REBOOT_MINUTES, STUCK_AFTER and LOAD_TIME set --return-timeout, --stuck-after and --load-time.
# DONE names the file with the finished nodes, so that a finished script does nothing.
set -eu

DONE=${DONE:-drained-20270107224701-04c4d8a8}
PLAN='{"checksEtcd":false,"cordoned":[],"findings":[],"leftOut":[],"onlyReplicas":[],"outages":[],"steps":[{"a":""}]}'

CONTEXT=$(kubectl config current-context 2> /dev/null || true)
ha() {
  exec kubectl gpustack-ha drain "$@" --yes ${CONTEXT:+"--context=$CONTEXT"} --ignore-daemonsets --delete-emptydir-data \
    ${STUCK_AFTER:+"--stuck-after=$STUCK_AFTER"} ${LOAD_TIME:+"--load-time=$LOAD_TIME"}
}

main() {
  [ -z "${WORK-}" ] || set -- "--exec=$WORK" "$@"
  [ -z "${REBOOT_MINUTES-}" ] || set -- "--return-timeout=${REBOOT_MINUTES}m" "$@"
  [ "${MOVE_MODELS:-0}" = 0 ] || set -- --move-models "$@"
  ha "--plan=$PLAN" "--done=$DONE" "--until=${UNTIL:-guess}" "--stop-on=${STOP_ON-}" "$@"
}

# If this script is piped to the shell, neither a prompt nor the work may read from that pipe.
if [ -t 0 ]; then
  main "$@"
elif [ -z "${WORK-}" ] && (: < /dev/tty) 2> /dev/null; then
  main "$@" < /dev/tty
else
  main "$@" < /dev/null
fi
