//! Shell commands that move models off a node without downtime, using GPUStack's API.
//!
//! Follows `gpustack/routes/{workers,models,model_instances}.py` in GPUStack 2.2. A server
//! documents its own API at `/docs`. Kubernetes is not involved: `kubectl drain` cannot move these
//! pods.

use crate::text::shell::shell_quote;

/// A step's description and its commands, in execution order.
pub(crate) type StepWithCommands = (&'static str, Vec<String>);

/// Adds a replica to each model, and saves the old number of those where that succeeded.
///
/// Models with roles are skipped. Their `replicas` is an on/off switch: the server rejects 2, and 0
/// deletes the whole group (`gpustack/validation/pd/roles.py` in GPUStack 2.3).
const SCALE_UP_SCRIPT: &str = "saved=; for m in $models; do n=$(api \"$S/v2/models/$m\" | jq -e \
    'select(.roles|length==0).replicas') && api \"$S/v2/models/$m\" | jq \".replicas=$n+1\" | api \
    -o /dev/null -X PUT \"$S/v2/models/$m\" -d @- && saved=\"$saved $m:$n\" || echo \"model $m got \
    no extra replica, and will be interrupted\"; done";

/// Restores the saved numbers. Subtracting one would switch off a model whose scale-up had failed.
const RESTORE_SCRIPT: &str = "for s in $saved; do api \"$S/v2/models/${s%:*}\" | jq \
    \".replicas=${s#*:}\" | api -o /dev/null -X PUT \"$S/v2/models/${s%:*}\" -d @-; done";

/// Builds the command that turns maintenance mode on or off.
///
/// The PUT drops omitted fields, so the labels are sent again. `${id:?}` stops the shell if the id
/// is empty, because the API would otherwise respond with all workers.
fn maintenance_mode_command(on: bool) -> String {
    format!(
        "api \"$S/v2/workers/${{id:?}}\" | jq '{{name,labels,maintenance:{{enabled:{on},message:\"\
            reboot\"}}}}' | api -o /dev/null -X PUT \"$S/v2/workers/${{id:?}}\" -d @-"
    )
}

/// Returns the steps for maintaining a node, including the given drain and uncordon commands.
pub(crate) fn steps(node: &str, drain: String, uncordon: String) -> Vec<StepWithCommands> {
    vec![
        (
            "Fill in GPUStack's address and an API key with the permission Platform Management",
            vec![
                "S=https://GPUSTACK K=API-KEY".to_owned(),
                "api() { curl -fsS -H \"Authorization: Bearer $K\" -H 'Content-Type: \
                    application/json' \"$@\"; }"
                    .to_owned(),
                format!(
                    "id=$(api \"$S/v2/workers?name=\"{} | jq '.items[0].id // empty')",
                    shell_quote(node)
                ),
            ],
        ),
        ("Enter maintenance mode: GPUStack starts nothing new there", vec![maintenance_mode_command(true)]),
        (
            "Run one replica more of each model there",
            vec![
                "models=$(api \"$S/v2/model-instances?worker_id=${id:?}\" | jq '[.items[].model_id]|unique[]')"
                    .to_owned(),
                SCALE_UP_SCRIPT.to_owned(),
            ],
        ),
        (
            "Repeat this until the new replicas are running",
            vec![
                "for m in $models; do api \"$S/v2/models/$m/instances\" | jq -c \
                    '.items[]|{name,worker_name,state}'; done"
                    .to_owned(),
            ],
        ),
        ("Go back to the old number: those in maintenance end first", vec![RESTORE_SCRIPT.to_owned()]),
        ("Drain", vec![drain]),
        ("After the work, uncordon", vec![uncordon]),
        ("Leave maintenance mode", vec![maintenance_mode_command(false)]),
    ]
}

#[cfg(test)]
mod tests {
    use super::steps;

    #[test]
    fn unknown_worker_causes_no_writes() {
        let steps = steps("gpu 1", "drain".to_owned(), "uncordon".to_owned());
        let commands: Vec<String> = steps.into_iter().flat_map(|(_, commands)| commands).collect();
        assert!(commands[2].contains("name=\"'gpu 1'"), "{}", commands[2]);
        for command in commands.iter().filter(|command| command.contains("id")).skip(1) {
            assert!(!command.contains("$id") && command.contains("${id:?}"), "{command}");
        }
    }
}
