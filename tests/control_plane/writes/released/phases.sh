#!/bin/sh
# Drains 1 node in 1 step, by the cluster as it was at an unknown time.
# It may be stopped, and run again: it goes on where it was.
#
#   WORK='ssh $NODE sudo reboot' sh FILE    runs this for each drained node
#   sh FILE                                 asks you to do the work, and waits for Enter
#
# It stops before a step that has become worse than planned. With STOP_ON=unsafe, it only
# stops before one that is unsafe.
#
# With MOVE_MODELS=1, GPUSTACK_SERVER_URL and GPUSTACK_API_KEY, it first moves a model of GPUStack
# that has no other replica. LOAD_TIME is the wait for a model whose engines it cannot ask.
set -eu

RUN=20270102131303-ab43d616
# Names the nodes that are done; without this file, each is drained again.
DONE=${DONE:-drained-$RUN}
CONTEXT=$(kubectl config current-context 2> /dev/null || true)
# ha PHASE NODE...: the plugin checks the cluster again, and records each change on the node.
ha() { ${EXEC-} kubectl gpustack-ha drain --phase "$@" --yes "--run=$RUN" ${CONTEXT:+"--context=$CONTEXT"} --force --ignore-daemonsets --delete-emptydir-data ${STUCK_AFTER:+"--stuck-after=$STUCK_AFTER"} ${LOAD_TIME:+"--load-time=$LOAD_TIME"}; }
KUBECTL=kubectl"${CONTEXT:+ --context=$CONTEXT}" # as it is shown, to be pasted
kube() { ${EXEC-} kubectl ${CONTEXT:+"--context=$CONTEXT"} "$@"; }
preflight() { kubectl gpustack-ha drain-preflight --fail-on "${FAIL_ON:-unsafe}" ${CONTEXT:+"--context=$CONTEXT"} "$@" --in-plan --force --ignore-daemonsets --delete-emptydir-data; }
control_plane() { kubectl gpustack-ha control-plane --fail-on "${FAIL_ON:-unsafe}" ${CONTEXT:+"--context=$CONTEXT"} "$@"; }
MARK=gpustack-ha/to-do
NODES=a
UIDS=''
MODELS=1

# Moves models off a worker through GPUStack's API (`gpustack/routes/{workers,models,model_instances}.py` in 2.3).
# The old maintenance mode and replica counts are saved in the worker's maintenance message, so that any shell can resume or undo.
# Each paragraph is also printed as one line, so every command ends with a separator.

GS_SAVED='.maintenance // {enabled: false} | if .message // "" | startswith("gpustack-ha {") then (.message[12:] | fromjson) + {enabled} else {enabled, was: ., models: {}} end'

# gs_api PATH CURL-ARGUMENT...: the key is in no process list and in no trace.
gs_api() (
  set +x; : "${GPUSTACK_API_KEY:?}"; url=${GPUSTACK_SERVER_URL:?}; url=${url%/}/v2/$1; shift;
  printf 'Authorization: Bearer %s' "$GPUSTACK_API_KEY" | curl -fsS -m 60 --retry 3 -H @- -H Content-Type:application/json "$url" "$@";
)

# gs_get PATH FILTER
gs_get() ( body=$(gs_api "$1") && printf %s "$body" | jq -cr "$2"; )

# gs_put PATH FILTER: writes the result, if there is one.
gs_put() (
  body=$(gs_get "$@") || exit 1;
  [ -z "$body" ] || printf %s "$body" | gs_api "$1" -X PUT -d @/dev/fd/3 -o /dev/null 3<&0;
)

gs_worker() { gs_get "workers?name=$1" '.items[0].id // error("GPUStack has no worker with the name of this node")'; }

# gs_save WORKER FILTER: edits the saved state. The PUT drops labels that are omitted.
gs_save() { gs_put "workers/$1" "{name, labels, maintenance: ($GS_SAVED | $2"' | {enabled, message: "gpustack-ha \({was, models})"})}'; }

gs_enter() ( id=$(gs_worker "$1") && gs_save "$id" .enabled=true; )

# gs_models WORKER FILTER: filters the instances of each model. One in maintenance says `running` even if its node is off.
gs_models() (
  ready=$(gs_get 'workers?page=-1' '[.items[] | select(.state == "ready").id]') &&
  saved=$(gs_get "workers/$1" "$GS_SAVED | .models") &&
  gs_get 'model-instances?page=-1' "[$1, $ready, $saved]"' as [$id, $ready, $saved] | [.items[] | [.worker_id, .distributed_servers.subordinate_workers[]?.worker_id | values] as $on | .here = ($on - [$id] != $on) | .leaves = ($on - $ready != []) | .safe = (.state == "running" and (.leaves | not))] | group_by(.model_id)[] | $saved["\(.[0].model_id)"][0] as $old | '"$2";
)

# gs_scale WORKER ORDER: sets each saved count, if the model still has the other one. A scaling schedule ignores the PUT.
gs_scale() (
  list=$(gs_get "workers/$1" "$GS_SAVED | .models | to_entries[] | [(.key | tonumber)] + (.value | $2) | @tsv") || exit 1;
  [ -z "$list" ] || echo "$list" | while read -r model from to; do
    known=$(gs_get 'models?page=-1' ".items[] | select(.id == $model).name") || exit 1;
    [ -n "$known" ] || continue;
    gs_put "models/$model" "select(.replicas == $from and (.scaling_schedule.enabled | not)) | .replicas = $to" &&
    now=$(gs_get "models/$model" .replicas) || exit 1;
    [ "$now" = "$to" ] || { echo "$known keeps $now replicas: a schedule or another user sets them" >&2; [ "$2" = reverse ] || exit 1; };
  done;
)

# gs_wait WORKER CONDITION MINUTES: waits until no model that is being moved meets the condition.
gs_wait() {
  shown=; end=$(($(date +%s) + $3 * 60));
  while late=$(gs_models "$1" 'select($old and ('"$2"'))[] | [.name, .worker_name, .state, .state_message] | @tsv'); do
    [ -n "$late" ] || return 0;
    [ "$late" = "$shown" ] || printf 'waiting for:\n%s\n' "$late";
    [ "$(date +%s)" -lt "$end" ] || { echo "the move has not finished in time" >&2; return 1; };
    shown=$late; sleep 2;
  done;
  return 1;
}

# gs_move NODE CONDITION: a scale-down removes the instances in maintenance first only once all others run.
# The `replicas` of a model with roles is a switch, so such a model is not moved.
gs_move() {
  id=$(gs_worker "$1") &&
  extra=$(gs_models "$id" "select(any(.here) and all(.role | not) and $2)"' | {"\(.[0].model_id)": map(select(.leaves)) | length}') &&
  extra=$(echo "$extra" | jq -cs add) &&
  counts=$(gs_get 'models?page=-1' "$extra"' as $extra | [.items[] | $extra["\(.id)"] as $more | select($more) | {"\(.id)": [.replicas, .replicas + $more]}] | add') &&
  gs_save "$id" ".models = $counts + .models" &&
  gs_scale "$id" . &&
  gs_wait "$id" 'map(select(.worker_id and (.leaves | not))) | length < $old' "${SCHEDULE_MINUTES:-4}" &&
  gs_wait "$id" 'map(select(.safe)) | length < $old' "${MOVE_MINUTES:-60}" &&
  gs_scale "$id" reverse &&
  gs_wait "$id" 'any(.here)' 1 &&
  gs_save "$id" '.models = {}';
}

# gs_leave NODE: ends the maintenance mode before it restores a count, so that a replica that is still loading is removed first.
gs_leave() (
  id=$(gs_worker "$1") &&
  gs_save "$id" '.enabled = (.enabled and .was.enabled)' &&
  gs_wait "$id" 'any(.leaves) and any(.worker_id and ((.safe or .leaves or .state == "error") | not))' 0 &&
  gs_scale "$id" reverse &&
  gs_put "workers/$id" "{name, labels, maintenance: ($GS_SAVED | .was + {enabled})}";
)

MOVING=    # the workers that this run has put into maintenance mode
SINGLE=    # the models whose outage the plan has announced, unless they are moved

if [ "${MOVE_MODELS:-0}" != 0 ]; then
  (set +x && : "${GPUSTACK_SERVER_URL:?MOVE_MODELS needs it}" "${GPUSTACK_API_KEY:?MOVE_MODELS needs it}") || exit 2
fi

# protect_models NODE...: counts the replicas that answer, and moves a model that has no other.
# The counts are saved, because a resumed step would count too few.
protect_models() {
  COUNTS=$DONE.$1.models
  if [ ! -s "$COUNTS" ]; then
    counts=$(ha count-models "$@")
    [ -n "$counts" ] || return 0
    echo "$counts" > "$COUNTS"
  fi
  announced="$DOWN $SINGLE"
  if [ "${MOVE_MODELS:-0}" != 0 ]; then
    announced=$DOWN
    for node in "$@"; do
      worker=$(gs_get "workers?name=$node" '.items[].id') || exit 1
      [ -z "$worker" ] || MOVING="$MOVING $node"
    done
    for node in $MOVING; do whole gs_enter "$node"; done
    for node in $MOVING; do run gs_move "$node" 'all(.safe | not)' || exit 1; done
    # In maintenance mode, the replicas that stay would get requests while the node is off.
    whole release_models
    MOVING=
  fi
  # shellcheck disable=SC2046
  run ha check-models "$@" "--tolerate=$tolerated" $(flags expect-down "$announced")
}

release_models() {
  for worker in $MOVING; do
    gs_leave "$worker" || { say "cannot restore the maintenance mode and the replicas of $worker: run this again" && return 1; }
  done
}

# await_models NODE...: after their step, waits until as many replicas answer as before it.
await_models() {
  COUNTS=$DONE.$1.models
  [ -s "$COUNTS" ] || return 0
  say "waiting until the models answer again; to skip that, stop and delete $COUNTS"
  set -- "--wait-until-loaded=$(cat "$COUNTS")"
  if [ -z "${WORK-}" ]; then ha wait --ask "$@" < /dev/tty; else run ha wait "$@"; fi
  rm "$COUNTS"
}

plan() {
  # Step 1, evictions: 3.
  MOVABLE='default/solo/'
  SCALABLE='default/web/2:3'
  if done_before a; then
    say 'step 1 was done before'
  else
    step '' a
  fi
  say 'waiting until what was evicted is Ready again'
  run kube rollout status deployment/solo deployment/web -n default --timeout=30m
  await_models a
  LEFT_OUT=0
}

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
