STEP=      # the nodes whose turn it is
CHILD=     # what is waited for
ENDED=     # whether the plan came to its end
LEFT_OUT=0
MOVABLE=   # Deployments that a restart moves before a drain, as NAMESPACE/NAME/
SCALABLE=  # Deployments that get more replicas for a drain, as NAMESPACE/NAME/FROM:TO
EXPECTED=  # the findings that the plan has announced
DOWN=      # the workloads whose outage the plan has announced
SCALES=    # the function that adds the step's other extra replicas to a command, if it has any
UNSAFE_UNPREPARED= # whether a step may be unsafe until its restarts and extra replicas are done

# Says what happens. Where nobody reads the output any more, the work goes on without.
say() {
  printf '%s %s\n' "$(date +%H:%M:%S)" "$*" 2> /dev/null || quiet
}

quiet() {
  exec > /dev/null
  printf 'nobody reads the output; going on without it\n' 2> /dev/null >&2 || exec 2> /dev/null
}

# run COMMAND...: in the background, as a shell takes note of a signal only when its command has ended.
# kubectl ends (with 141) at the first line that nobody reads: it is run again, without output.
run() {
  while :; do
    (EXEC=exec && "$@") &
    CHILD=$!
    code=0
    wait "$CHILD" || code=$?
    CHILD=
    [ "$code" = 141 ] || return "$code"
    quiet
  done
}

# The words that standard input has in common with the arguments.
among() {
  while read -r word; do
    case " $* " in *" $word "*) printf '%s ' "$word" ;; esac
  done
}

# cordoned NODE...: those of them that are.
cordoned() {
  found=$(kube get nodes --request-timeout=10s -o 'go-template={{range .items}}{{if .spec.unschedulable}}{{.metadata.name}}{{"\n"}}{{end}}{{end}}') || return 1
  printf '%s\n' "$found" | among "$@"
}

# marked NODE...: those of them that have the taint.
marked() {
  found=$(kube get nodes --request-timeout=10s -o 'go-template={{range .items}}{{$node := .metadata.name}}{{range .spec.taints}}{{if eq .key "'$MARK'"}}{{$node}}{{"\n"}}{{end}}{{end}}{{end}}') || return 1
  printf '%s\n' "$found" | among "$@"
}

# New pods prefer nodes that are done.
mark() {
  for node in $NODES; do
    done_before "$node" || kube taint node "$node" "$MARK=:PreferNoSchedule" --overwrite > /dev/null
  done
}

# unmark NODE...: for a while, as the API may be away with a machine that restarts.
unmark() {
  [ $# != 0 ] || return 0
  for pause in 0 0 1 2 4 8; do
    [ "$pause" = 0 ] || sleep "$pause"
    left=$(marked "$@" 2> /dev/null) && [ -z "$left" ] && return
    # shellcheck disable=SC2086
    kube taint node ${left:-"$@"} "$MARK-" --request-timeout=10s > /dev/null 2>&1 || true
  done
  say "cannot remove the taint $MARK from ${left:-$*}; to do it: $KUBECTL taint node ${left:-$*} $MARK-"
  return 1
}

# Whatever ends this: nothing more is evicted, the extra replicas and the taints go, and what stays cordoned is told.
finish() {
  code=$?
  trap '' INT TERM HUP
  set +e
  if [ -n "$CHILD" ]; then kill "$CHILD" 2> /dev/null && wait "$CHILD" 2> /dev/null; fi
  [ -z "$MODELS" ] || release_models || [ "$code" != 0 ] || code=1
  # This also undoes what a killed run has left in a step that is done.
  # shellcheck disable=SC2086
  [ -z "$NODES" ] || ha stop $NODES || [ "$code" != 0 ] || code=1
  # shellcheck disable=SC2086
  unmark $NODES || [ "$code" != 0 ] || code=1
  if [ -z "$ENDED" ]; then
    # shellcheck disable=SC2086
    if [ -n "$STEP" ] && left=$(cordoned $STEP) && [ -n "$left" ]; then
      say "still cordoned: ${left% }; if this script cordoned it, to give up: $KUBECTL uncordon ${left% }"
    fi
    say "stopped; run the same again to go on where it was"
  fi
  exit "$code"
}

heed() {
  trap 'exit 130' INT
  trap 'exit 143' TERM
  trap 'exit 129' HUP
}

# whole COMMAND...: a signal meanwhile is heeded afterwards.
whole() {
  asked=
  trap 'asked=130' INT
  trap 'asked=143' TERM
  trap 'asked=129' HUP
  (trap '' INT TERM HUP && "$@") || exit 1
  heed
  [ -z "$asked" ] || exit "$asked"
}

done_before() {
  for node in "$@"; do grep -qxF "$node" "$DONE" || return 1; done
}

# same NODE...: they are those that the plan is for, not those of another cluster.
same() {
  for node in "$@"; do
    case " $UIDS" in *" $node="*) ;; *) continue ;; esac
    uid=$(kube get node "$node" -o 'jsonpath={.metadata.uid}') || exit 1
    case " $UIDS " in
      *" $node=$uid "*) ;;
      *)
        say "$node is another node than the one that was planned for: this is another cluster, or it was made anew; plan again"
        exit 1
        ;;
    esac
  done
}

# members NODE...: etcd and the API outlast a restart of these nodes.
members() {
  if ! members=$(control_plane "$@"); then
    printf '%s\n' "$members"
    return 1
  fi
}

# allowed CHECK NODE...: asks again for four minutes, as what the step before moved may still be starting.
allowed() {
  check=$1 && shift
  told=
  for wait in 5 10 15 30 60 120 0; do
    if answer=$("$check" "$@"); then
      [ -z "$answer" ] || printf '%s\n' "$answer" 2> /dev/null || quiet
      return
    fi
    [ "$wait" = 0 ] || {
      # The verdict and what to do, once for each reason.
      why=$(printf '%s\n' "$answer" | sed '/^$/q')
      say "$* cannot be drained yet; asking again in $wait s"
      if [ "$why" != "$told" ]; then printf '%s\n' "$why" 2> /dev/null || quiet; fi
      told=$why
      run sleep "$wait"
    }
  done
  printf '%s\n' "$answer" 2> /dev/null || quiet
  say "stopped before $*, whose drain or restart is unsafe, unknown or worse than planned: see above. Fix that and plan again, or plan with --accept"
  exit 1
}

# flags NAME WORDS: prints --NAME=WORD for each word.
flags() {
  for word in $2; do printf '%s\n' "--$1=$word"; done
}

# as_planned NODE...: the drain is not unsafe, and has no at-risk finding that the plan did not announce.
as_planned() {
  usual=$(preflight "$@") || { printf '%s\n' "$usual" && return 1; }
  if [ "${STOP_ON-}" != unsafe ]; then
    # shellcheck disable=SC2046
    worse=$(FAIL_ON=at-risk && preflight "$@" $(flags accept "$EXPECTED")) || { printf '%s\n' "$worse" && return 1; }
  fi
  printf '%s\n' "$usual"
}

# on_nodes ENTRIES NODE...: the Deployments that have a pod on these nodes. A ReplicaSet is named DEPLOYMENT-HASH.
on_nodes() {
  deployments=$1 && shift
  [ -n "$deployments" ] || return 0
  for node in "$@"; do
    pods=$(kube get pods -A "--field-selector=spec.nodeName=$node,status.phase=Running" -o 'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.ownerReferences[0].name}={.metadata.labels.pod-template-hash}{"\n"}{end}') || return 1
    printf '%s\n' "$pods" | while IFS='=' read -r owner hash; do
      for entry in $deployments; do
        [ "${entry%/*}-$hash" != "$owner" ] || echo "$entry"
      done
    done
  done
}

# A step defines this again if its drain takes a webhook down.
await_webhooks() { :; }

# ask: whether the work is done. The terminal answers, not what this script was read from.
ask() {
  printf '%s ' "$NODE is drained. Do the work on it, then press Enter (Ctrl-C: it stays cordoned)." > /dev/tty
  if ! read -r _ < /dev/tty; then
    say "the terminal does not answer"
    exit 1
  fi
}

# work NODE: has the work done. Where that restarts the machine, the command may end before it does, or be cut off, and the API
# calls the node Ready for almost a minute more. So this ends once the machine has started anew, or has not gone away.
work() {
  NODE=$1 && export NODE
  boot=$(kube get node "$NODE" -o 'jsonpath={.status.nodeInfo.bootID}')
  stays=12
  case ${WORK-} in
    '') ask ;;
    *reboot* | *shutdown* | *kexec*)
      (trap - PIPE && exec sh -c "$WORK") || true
      stays=never
      ;;
    *)
      if ! (trap - PIPE && exec sh -c "$WORK"); then
        say "the work on $NODE failed: finish it, then run this again"
        exit 1
      fi
      ;;
  esac
  case $stays in
    never) say "waiting until $NODE has restarted, for up to ${REBOOT_MINUTES:-30} minutes" ;;
    *) say "waiting for a minute, to see whether $NODE restarts" ;;
  esac
  ready=0
  for _ in $(seq "$((${REBOOT_MINUTES:-30} * 12))"); do
    # The API may be away with the machine.
    now=$(kube get node "$NODE" -o 'jsonpath={.status.nodeInfo.bootID} {.status.conditions[?(@.type=="Ready")].status}' 2> /dev/null) || now=
    case $now in
      '') ;;
      "$boot True") ready=$((ready + 1)) ;;
      "$boot "*) ready=0 ;;
      *) return ;;
    esac
    if [ "$ready" = "$stays" ]; then return; fi
    run sleep 5
  done
  say "$NODE has not restarted: see what holds it, then run this again"
  exit 1
}

uid_and_record() {
  kube get node "$1" -o 'jsonpath={.metadata.uid} {.metadata.annotations.gpustack-ha/record}'
}

# restore_record NODE SAVED: a node that has registered again has lost the record of the extra replicas.
restore_record() {
  now=$(uid_and_record "$1")
  if [ "${now%% *}" != "${2%% *}" ] && [ -n "${2#* }" ]; then
    kube annotate node "$1" "gpustack-ha/record=${2#* }" > /dev/null
  fi
}

# release NODE: it takes pods again, and its turn is over.
release() {
  ha uncordon "$1" || return 1
  unmark "$1"
  echo "$1" >> "$DONE"
}

# step CHECK NODE...: moves or scales what the plan names, drains, has the work done, uncordons.
step() {
  check=$1 && shift
  same "$@"
  [ -z "$check" ] || allowed "$check" "$@"
  moving=$(on_nodes "$MOVABLE" "$@")
  growing=$(on_nodes "$SCALABLE" "$@")
  if [ -z "$moving$growing$SCALES" ]; then
    allowed as_planned "$@"
  elif [ -z "$UNSAFE_UNPREPARED" ]; then
    allowed preflight "$@"
  fi
  if [ "${STOP_ON-}" = unsafe ]; then tolerated=at-risk; else tolerated=safe; fi
  [ -z "$MODELS" ] || protect_models "$@"
  STEP="$*"
  if [ -n "$moving$growing$SCALES" ]; then
    # shellcheck disable=SC2046,SC2086
    run $SCALES ha prepare "$@" --tolerate=unsafe $(flags scale-up "$growing") $(flags restart "$moving")
    allowed as_planned "$@"
  fi
  # shellcheck disable=SC2046
  run ha evict "$@" "--tolerate=$tolerated" $(flags expect "$EXPECTED") $(flags expect-down "$DOWN")
  saved=$(uid_and_record "$1")
  for node in "$@"; do work "$node"; done
  for NODE in "$@"; do
    say "waiting until $NODE is Ready"
    run kube wait --for=condition=Ready "node/$NODE" --timeout=30m
    if [ "$NODE" = "$1" ]; then restore_record "$1" "$saved"; fi
    whole release "$NODE"
  done
  if [ -n "$growing$SCALES" ]; then await_webhooks || exit 1; fi
  whole ha undo "$@"
  STEP='' SCALES=''
}

main() {
  if [ -z "${WORK-}" ] && ! (: < /dev/tty) 2> /dev/null; then
    say "there is no terminal to ask whether the work is done: set WORK to a command that does it"
    exit 2
  fi
  touch "$DONE"
  for node in $NODES; do
    if ! done_before "$node"; then same "$node" && break; fi
  done
  trap '' PIPE
  trap finish EXIT
  heed
  mark
  plan
  ENDED=1
  if [ "$LEFT_OUT" != 0 ]; then
    say "done, but for the nodes that were left out: $LEFT_OUT"
    exit 1
  fi
  say 'done'
}

# What it starts must not read on in the script.
if [ -t 0 ]; then main; else main < /dev/null; fi
