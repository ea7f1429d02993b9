//! Moves GPUStack's models off the nodes of a step. `migration.sh` is the client of GPUStack's API.

use std::process::{Command, Stdio};

use crate::cluster::signals::ChildGroup;
use crate::commands::common::failure::Failure;
use crate::commands::execution::child::{forward_lines, trimmed_output};
use crate::commands::execution::log_progress;
use crate::commands::execution::stop::Stop;
use crate::document::models::MIGRATION_FUNCTIONS;

use super::runner::Runner;

/// Ends the shell successfully if the node has no worker.
const SKIP_WITHOUT_WORKER: &str =
    r#"worker=$(gs_get "workers?name=$NODE" '.items[].id') || exit 1; [ -n "$worker" ] || exit 0"#;

pub(super) fn check_setup() -> Result<(), Failure> {
    for variable in ["GPUSTACK_SERVER_URL", "GPUSTACK_API_KEY"] {
        if std::env::var_os(variable).is_none_or(|value| value.is_empty()) {
            return Err(Failure::usage(
                format!("moving models needs {variable}"),
                Some(format!("export {variable}")),
            ));
        }
    }
    match ["sh", "curl", "jq"].into_iter().find(|program| which::which(program).is_err()) {
        Some(program) => Err(Failure::usage(
            format!("moving models needs {program}"),
            Some(format!("install {program}")),
        )),
        None => Ok(()),
    }
}

/// Builds a shell in its own process group, so that Ctrl-C cannot cut off a write.
fn shell(line: &str, node: &str) -> Command {
    let mut command = Command::new("sh");
    command.args([
        "-c",
        &format!("exec 2>&1\n{MIGRATION_FUNCTIONS}\n{SKIP_WITHOUT_WORKER}\n{line}"),
        "sh",
    ]);
    command.env("NODE", node).stdin(Stdio::null()).stdout(Stdio::piped());
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(&mut command, 0);
    command
}

fn run_to_end(line: &str, node: &str, what: &str) -> Result<(), Stop> {
    let why = match shell(line, node).output() {
        Ok(output) if output.status.success() => return Ok(()),
        Ok(output) => trimmed_output(&output.stdout).replace(['\n', '\t'], " "),
        Err(error) => error.to_string(),
    };
    Err(Stop::new(format!("cannot {what} GPUStack's maintenance mode of {node}: {why}")))
}

impl Runner<'_> {
    /// Moves the models that have no running replica on another node.
    pub(super) async fn move_models(&mut self, nodes: &[String]) -> Result<(), Stop> {
        self.progress.step.is_moving_models = true;
        self.save()?;
        log_progress("moving the models that have no other replica");
        nodes.iter().try_for_each(|node| run_to_end(r#"gs_enter "$NODE""#, node, "start"))?;

        for node in nodes {
            self.guard.check()?;
            let mut command = tokio::process::Command::from(shell(
                r#"gs_move "$NODE" 'all(.safe | not)' "$@""#,
                node,
            ));
            command.args(self.guard.run().kubectl.flags());
            let (mut child, _group) = ChildGroup::start(|| command.spawn())
                .map_err(|error| Stop::new(format!("cannot run sh: {error}")))?;
            forward_lines(child.stdout.take(), |line| log_progress(&line.replace('\t', " "))).await;
            if !child.wait().await.is_ok_and(|status| status.success()) {
                return Err(Stop::new(format!(
                    "the models on {node} could not be moved, see above"
                )));
            }
        }
        Ok(())
    }

    /// Restores the maintenance modes and the replica counts, if a move may have changed them.
    pub(super) fn end_model_moves(&mut self) -> Result<(), Stop> {
        let step = &mut self.progress.step;
        if step.is_moving_models {
            check_setup()?;
            step.nodes
                .keys()
                .try_for_each(|node| run_to_end(r#"gs_leave "$NODE""#, node, "end"))?;
            step.is_moving_models = false;
        }
        Ok(())
    }
}
