# Moves models off a worker through GPUStack's API (`gpustack/routes/{workers,models,model_instances}.py` in 2.3).
# The old maintenance mode and replica counts are saved in the worker's maintenance message, so that any shell can resume or undo.
# Each paragraph is also printed as one line, so every command ends with a separator.
# Variables in single quotes are those of jq.
# shellcheck shell=sh disable=SC2016

GS_SAVED='.maintenance // {enabled: false} | if .message // "" | startswith("gpustack-ha {") then (.message[12:] | fromjson) + {enabled} else {enabled, was: ., models: {}} end'

# gs_api PATH CURL-ARGUMENT...: the key is in no process list and in no trace.
gs_api() (
  set +x; : "${GPUSTACK_API_KEY:?}"; url=${GPUSTACK_SERVER_URL:?}; url=${url%/}/v2/$1; shift;
  reply=$(mktemp) || exit 1; trap 'rm -f "$reply"' EXIT;
  code=$(printf 'Authorization: Bearer %s' "$GPUSTACK_API_KEY" | curl -sS -m 60 --retry 3 -H @- -H Content-Type:application/json -o "$reply" -w '%{http_code}' "$url" "$@") || exit 1;
  case $code in
    2??) cat "$reply" ;;
    3??) echo "GPUStack redirects $url: set GPUSTACK_SERVER_URL to the final address" >&2; exit 1 ;;
    *) printf 'GPUStack answers %s for %s: %.400s\n' "$code" "$url" "$(tr -cd '[:print:]' < "$reply")" >&2; exit 1 ;;
  esac;
)

# gs_get PATH FILTER
gs_get() ( body=$(gs_api "$1") && printf %s "$body" | jq -cr "$2"; )

# gs_put PATH FILTER: writes the result, if there is one.
gs_put() (
  body=$(gs_get "$@") || exit 1;
  [ -z "$body" ] || printf %s "$body" | gs_api "$1" -X PUT -d @/dev/fd/3 3<&0 > /dev/null;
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

# gs_check_health MODELS: without a health path, a custom backend is `running` before its engine answers (`gpustack/worker/serve_manager.py`, is_ready).
gs_check_health() (
  checked=$(gs_get inference-backends/all '["vLLM", "SGLang", "MindIE", "VoxBox"] + [group_by(.backend_name)[] | select(all(.health_check_path // "" | . != ""))[0].backend_name]') &&
  names=$(gs_get 'models?page=-1' "[$1, $checked]"' as [$moved, $checked] | [.items[] | select($moved["\(.id)"] and [.backend // if tostring | test("gguf"; "i") then "Custom" else "vLLM" end] - $checked != [] and (.env.GPUSTACK_MODEL_HEALTH_CHECK_PATH // "") == "").name] | join(", ")') || exit 1;
  [ -z "$names" ] || { echo "cannot move $names: GPUStack does not check whether its engine answers. Set a health check path in its backend" >&2; exit 1; };
)

# gs_name_hung WORKER KUBECTL-FLAG...: GPUStack's cache can make an instance wait for its pod forever (`gpustack/server/cache.py`).
gs_name_hung() (
  worker=$1; shift;
  gs_models "$worker" 'select($old)[] | select(.state == "starting").name' | while read -r name; do
    pods=$(kubectl "$@" get pods -A -o name -l "runtime.gpustack.ai/workload=$name") || continue;
    [ -n "$pods" ] || echo "instance $name stays in starting without a pod. Delete it in GPUStack, which then creates a new one" >&2;
  done;
)

# gs_wait WORKER CONDITION MINUTES KUBECTL-FLAG...: waits until no model that is being moved meets the condition.
gs_wait() {
  worker=$1; condition=$2; shown=; end=$(($(date +%s) + $3 * 60)); shift 3;
  while late=$(gs_models "$worker" 'select($old and ('"$condition"'))[] | [.name, .worker_name, .state, .state_message] | @tsv'); do
    [ -n "$late" ] || return 0;
    [ "$late" = "$shown" ] || { printf 'waiting for:\n%s\n' "$late"; due=$(($(date +%s) + 120)); };
    [ "$(date +%s)" -lt "$due" ] || { gs_name_hung "$worker" "$@"; due=$end; };
    [ "$(date +%s)" -lt "$end" ] || { echo "the move has not finished in time" >&2; return 1; };
    shown=$late; sleep 2;
  done;
  return 1;
}

# gs_move NODE CONDITION KUBECTL-FLAG...: a scale-down removes the instances in maintenance first only once all others run.
# The `replicas` of a model with roles is a switch, so such a model is not moved.
gs_move() {
  id=$(gs_worker "$1") &&
  extra=$(gs_models "$id" "select(any(.here) and all(.role | not) and $2)"' | {"\(.[0].model_id)": map(select(.leaves)) | length}') &&
  extra=$(echo "$extra" | jq -cs add) &&
  gs_check_health "$extra" && shift 2 &&
  counts=$(gs_get 'models?page=-1' "$extra"' as $extra | [.items[] | $extra["\(.id)"] as $more | select($more) | {"\(.id)": [.replicas, .replicas + $more]}] | add') &&
  gs_save "$id" ".models = $counts + .models" &&
  gs_scale "$id" . &&
  gs_wait "$id" 'map(select(.worker_id and (.leaves | not))) | length < $old' "${SCHEDULE_MINUTES:-4}" "$@" &&
  gs_wait "$id" 'map(select(.safe)) | length < $old' "${MOVE_MINUTES:-60}" "$@" &&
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
