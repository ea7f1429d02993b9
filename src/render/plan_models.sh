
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
