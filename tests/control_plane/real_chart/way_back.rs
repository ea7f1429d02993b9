//! Upgrades with the generated values, and goes back by the printed commands alone.

use super::journey::{Step, UPGRADE, User, ensure, find_command};
use super::lasting::drain;
use super::layouts::{self, follow_answer};
use super::runtime::{NAMESPACE, WORKER};

const BUDGETS: &str = "/apis/policy/v1/poddisruptionbudgets";

pub fn run(user: &User<'_>) -> Step {
    let is_helm4 = user.succeed("helm version --short")?.starts_with("v4");
    layouts::install(user, "")?;
    let report = user.succeed("kubectl gpustack-ha values generate -O first.yaml")?;
    let way_back = find_undo(&report)?;
    ensure(way_back.contains("kubectl patch") == is_helm4, "the patch is not for Helm 4 alone")?;
    follow_answer(user, "placement")?;

    user.succeed(&way_back)?;
    user.wait_until_settled();
    expect_defaults(user)?;
    user.succeed(&format!("{} && kubectl uncordon n1", drain("n1")))?;
    user.wait_until_settled();

    follow_answer(user, "placement")?;
    layouts::check_result(user, "n2")?;
    user.succeed(&way_back)?;
    user.wait_until_settled();
    fail_and_roll_back(user, is_helm4)
}

/// Returns the commands after "To go back", which start on the line of that heading.
fn find_undo(report: &str) -> Result<String, String> {
    let page = report.replace("To go back: ", "  ");
    let command = find_command(&page, "kubectl patch deployment csi-");
    command.or_else(|| find_command(&page, "helm rollback")).ok_or("no way back".to_owned())
}

fn expect_defaults(user: &User<'_>) -> Step {
    ensure(user.api.list(BUDGETS).is_empty(), "a PDB is left")?;
    let path = format!("/apis/apps/v1/namespaces/{NAMESPACE}/deployments");
    for deployment in user.api.list(&path) {
        let (name, spec) = (&deployment["metadata"]["name"], &deployment["spec"]);
        let recreates =
            name == WORKER || name.as_str().is_some_and(|name| name.starts_with("csi-"));
        ensure(spec["replicas"] == 1, &format!("{name} has {} replicas", spec["replicas"]))?;
        ensure(
            recreates == (spec["strategy"]["type"] == "Recreate"),
            &format!("{name}: {}", spec["strategy"]),
        )?;
    }
    Ok(())
}

/// Lets the upgrade time out, so that Helm rolls it back. Then repairs Helm 4's result as the manual says.
fn fail_and_roll_back(user: &User<'_>, is_helm4: bool) -> Step {
    let flags = if is_helm4 { "--rollback-on-failure --force-conflicts" } else { "--atomic" };
    let unschedulable = "--set node-feature-discovery.gc.nodeSelector.pool=none";
    let good = user.succeed(&format!(
        "helm history gpustack-operator -n {NAMESPACE} -o json | jq .[-1].revision"
    ))?;
    let upgrade =
        format!("{UPGRADE} --reset-then-reuse-values -f first.yaml {unschedulable} --timeout 40s");
    let answer = user.run(&format!("{upgrade} {flags}"));
    ensure(answer.exit != Some(0), "the upgrade has not failed")?;

    if is_helm4 {
        ensure(answer.page.contains("rollingUpdate"), "the automatic rollback has worked")?;
        ensure(!user.api.list(BUDGETS).is_empty(), "the failed rollback has left no PDB")?;
        let patch = r#"'{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'"#;
        user.succeed(&format!(
            "kubectl patch deployment csi-nfs-controller csi-s3-controller -n {NAMESPACE} --type=merge -p {patch} && \
             helm rollback gpustack-operator {} -n {NAMESPACE} --wait",
            good.trim()
        ))?;
        ensure(!user.api.list(BUDGETS).is_empty(), "the second rollback has removed the PDBs")?;
        user.succeed(&format!(
            "kubectl delete pdb -n {NAMESPACE} -l app.kubernetes.io/instance=gpustack-operator"
        ))?;
    }
    user.wait_until_settled();
    expect_defaults(user)
}
