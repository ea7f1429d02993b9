//! The steps that move models off a node without downtime. They use GPUStack's API, because
//! `kubectl drain` cannot move these pods.

use crate::document::models::{MIGRATION_FUNCTIONS, MigrationStep};
use crate::text::shell::shell_quote;

/// Returns the steps for maintaining a node, with the command lines that drain and uncordon it.
pub(crate) fn steps(
    node: &str,
    drain: &str,
    uncordon: &str,
    connection: &[String],
) -> Vec<MigrationStep> {
    let condition = [&["true".to_owned()], connection].concat().join(" ");
    let node = shell_quote(node);
    let step = |text: &str, commands| MigrationStep { text: text.to_owned(), commands };
    vec![
        step(
            "Set GPUSTACK_SERVER_URL and GPUSTACK_API_KEY (Platform Management). Then define these functions, which need curl and jq",
            definitions(),
        ),
        step(
            "Enter maintenance mode, run each model on another worker first, and drain. If it stops, fix the cause and run it again",
            vec![format!("gs_enter {node} && (gs_move {node} {condition}) && {drain}")],
        ),
        step(
            "After the work, or to give up, uncordon and restore the maintenance mode and the replicas",
            vec![format!("{uncordon} && gs_leave {node}")],
        ),
    ]
}

/// Returns each definition on one line.
fn definitions() -> Vec<String> {
    let lines: Vec<&str> =
        MIGRATION_FUNCTIONS.lines().map(str::trim).filter(|line| !line.starts_with('#')).collect();
    lines
        .split(|line| line.is_empty())
        .filter(|paragraph| !paragraph.is_empty())
        .map(|paragraph| paragraph.join(" "))
        .collect()
}

#[cfg(unix)]
#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::steps;

    /// Runs a line that has to fail, after the printed definitions. Returns its standard error.
    fn errors_of(line: &str) -> String {
        let script = format!("{}\n{line}", super::definitions().join("\n"));
        let output = Command::new("sh")
            .args(["-c", &script])
            .envs([("GPUSTACK_SERVER_URL", "server"), ("GPUSTACK_API_KEY", "secret")])
            .output()
            .unwrap();
        assert!(!output.status.success());
        String::from_utf8(output.stderr).unwrap()
    }

    #[test]
    fn an_error_or_a_redirect_of_the_api_is_explained() {
        for (status, expected) in
            [(400, "answers 400 for server/v2/models: no such GPU"), (302, "redirects")]
        {
            let errors = errors_of(&format!(
                r#"curl() {{ cat > /dev/null; echo no such GPU > "$reply"; echo {status}; }}; gs_api models"#
            ));
            assert!(errors.contains(expected), "{errors}");
        }
    }

    #[test]
    fn a_starting_instance_is_named_only_if_it_has_no_pod() {
        let stubs = r#"now=0; date() { echo $now; }; sleep() { now=$((now + 60)); }; gs_models() { echo hung; echo loads; }
            kubectl() { case $* in --context=x*=loads) echo pod/loads ;; esac; }"#;
        let errors = errors_of(&format!("{stubs}\ngs_wait 1 true 3 --context=x"));
        assert!(
            errors.contains("instance hung stays in starting") && !errors.contains("loads"),
            "{errors}"
        );
    }

    #[test]
    fn an_unknown_worker_causes_no_write_and_no_drain() {
        let curl =
            r#"curl() { cat > /dev/null; echo "curl $*" >&2; echo 200; }; jq() { return 5; }"#;
        let steps = steps("gpu 1", "echo drained", "true", &[]);
        let script =
            [curl.to_owned(), steps[0].commands.join("\n"), steps[1].commands.concat()].join("\n");
        let variables = [("GPUSTACK_SERVER_URL", "server/"), ("GPUSTACK_API_KEY", "secret")];
        let output = Command::new("sh").args(["-xc", &script]).envs(variables).output().unwrap();

        let trace = String::from_utf8(output.stderr).unwrap();
        assert!(!output.status.success() && output.stdout.is_empty());
        assert!(trace.contains("server/v2/workers?name=gpu 1"), "{trace}");
        assert!(!trace.contains("PUT") && !trace.contains("secret"), "{trace}");
    }
}
