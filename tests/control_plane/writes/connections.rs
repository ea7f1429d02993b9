//! The scenarios in which a run loses its API server, its credential or its output.

use std::fs;
use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};

use crate::connection::listen;
use crate::in_cluster::POD_SETUP_SCRIPT;
use crate::maintenance::ClosableProxy;
use crate::real_chart::journey::Step;
use crate::terminal::Interruption;

use super::Scenario;
use super::nights::{expect_worked, start_script, until_scheduled};
use super::scene::{Scene, finish, until};
use super::scripts::{expect_finished, save};

pub const SCENARIOS: &[Scenario] = &[
    ("night-api-blip", "web:aa", api_blip),
    ("night-token", "web:ab", token),
    ("night-tee", "web:aa", tee),
    ("night-storage-error", "web:ab", storage_error),
    ("night-in-a-pod", "web:ab", in_a_pod),
];

pub fn edit_kubeconfig(scene: &Scene<'_>, pointer: &str, value: Value) {
    let mut config: Value =
        fs::read_to_string(scene.folder.join("sre.json")).expect("a file").parse().expect("JSON");
    *config.pointer_mut(pointer).expect("a field") = value;
    scene.write("sre.json", &config);
}

/// Creates a service account with the role of the SRE, and returns its token.
fn create_token(scene: &Scene<'_>) -> Result<String, String> {
    scene.admin("kubectl create serviceaccount night && kubectl create clusterrolebinding night --clusterrole=gpustack-ha-drain --serviceaccount=default:night")?;
    Ok(scene.admin("kubectl create token night")?.trim().to_owned())
}

fn api_blip(scene: &Scene<'_>) -> Step {
    let proxy = Arc::new(ClosableProxy::default());
    let shared = Arc::clone(&proxy);
    let address = listen(move |stream| shared.relay(stream));
    edit_kubeconfig(scene, "/clusters/0/cluster/server", json!(format!("https://{address}")));
    save(scene, "drain-plan a")?;
    scene.kubelets.hold_stops(true);
    let run = start_script(scene, "");
    scene.until_evicted("web")?;

    // kubectl itself repeats a read ten times if its connection is reset.
    proxy.close();
    std::thread::sleep(Duration::from_secs(15));
    proxy.reopen();
    scene.kubelets.hold_stops(false);
    finish(run).expect(0, "trying again")?;
    expect_worked(scene, "a")?;
    expect_finished(scene, 2)
}

fn token(scene: &Scene<'_>) -> Step {
    edit_kubeconfig(scene, "/users/0/user", json!({"token": create_token(scene)?}));
    save(scene, "drain-plan a")?;
    let run = until_scheduled(scene)?;
    scene.admin("kubectl delete serviceaccount night")?;
    finish(run).expect(3, "(401)")
}

fn tee(scene: &Scene<'_>) -> Step {
    save(scene, "drain-preflight a")?;
    scene.kubelets.hold_stops(true);
    let mut run = scene.start("sh -c 'sh plan.sh 2>&1 | tee log'");
    scene.until_evicted("web")?;
    run.interrupt(Interruption::Hangup);
    finish(run);
    until("the undo", || scene.record().is_null())?;
    expect_finished(scene, 2)
}

/// A real server does not fail on demand, so kubectl pretends that its first write got a 500.
/// `docs/maintenance.md` shows the output of this test. `VERBOSE=1` prints it.
fn storage_error(scene: &Scene<'_>) -> Step {
    let environment = scene.wrap_kubectl(
        r#"case " $* " in *" patch "*)
  mkdir failed 2> /dev/null && echo 'Error from server: etcdserver: leader changed' >&2 && exit 1 ;;
esac
exec "$REAL" "$@""#,
    )?;
    finish(scene.start(&format!("{environment} kubectl-gpustack_ha drain a --yes")))
        .expect(0, "a is drained")?;
    scene.admin("rmdir failed").map(drop)
}

fn in_a_pod(scene: &Scene<'_>) -> Step {
    scene.write("token", &create_token(scene)?);
    scene.write("namespace", &"default");
    scene.admin("cp /etc/hosts . && kubectl config view --flatten -o 'jsonpath={.clusters[0].cluster.certificate-authority-data}' | base64 -d > ca.crt")?;
    let plugin = format!(
        r#"unshare --mount sh -c '{POD_SETUP_SCRIPT}' "$PWD" "PATH=$PATH" "HOME=$PWD" kubectl gpustack-ha"#
    );
    finish(scene.start(&format!("{plugin} drain c --yes"))).expect(0, "c is drained")?;
    scene.admin("kubectl uncordon c")?;
    finish(scene.start(&format!("{plugin} drain a --yes --until exit --exec true")))
        .expect(0, "DONE")?;
    expect_finished(scene, 2)
}
