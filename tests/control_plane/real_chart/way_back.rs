//! Upgrades with the generated values, and goes back by the printed commands alone.

use super::journey::{Step, User, ensure, find_command};
use super::lasting::drain;
use super::layouts::{self, follow_answer};
use super::runtime::{NAMESPACE, WORKER};

const BUDGETS: &str = "/apis/policy/v1/poddisruptionbudgets";

/// Lets an upgrade time out until a node has that label.
const NEEDS_LABEL: &str = "--set node-feature-discovery.gc.nodeSelector.pool=spare";

pub fn run(user: &User<'_>) -> Step {
    let is_helm4 = user.succeed("helm version --short")?.starts_with("v4");
    layouts::install(user, "")?;
    let report = user.succeed("kubectl gpustack-ha values generate -O first.yaml")?;
    let page = report.replace("To go back, in the same shell: ", "  ");
    let command = |start| find_command(&page, start).ok_or(format!("the report has no {start}"));
    let (note, rollback) = (command("REVISION=")?, command("helm rollback")?);
    let upgrade = command("helm upgrade")?.replace("CHART", "./chart");
    ensure(
        upgrade.contains("--server-side=false") == is_helm4,
        "the flag is not for Helm 4 alone",
    )?;

    let upgrade = format!("{upgrade} {NEEDS_LABEL}");
    let automatic = if is_helm4 { "--rollback-on-failure" } else { "--atomic" };
    let answer = user.run(&format!("{upgrade} --timeout 40s {automatic}"));
    ensure(answer.exit != Some(0), "the upgrade has not failed")?;
    expect_defaults(user)?;

    // The revision before the last one then has the new values, too.
    let retry = format!("kubectl label nodes --all pool=spare && {upgrade}");
    user.succeed(&format!("{note} && ! {upgrade} --timeout 10s && {retry} && {rollback}"))?;
    expect_defaults(user)?;
    user.succeed(&format!("{} && kubectl uncordon n1", drain("n1")))?;
    user.wait_until_settled();

    follow_answer(user, "placement")?;
    layouts::check_result(user, "n2")
}

fn expect_defaults(user: &User<'_>) -> Step {
    user.wait_until_settled();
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
