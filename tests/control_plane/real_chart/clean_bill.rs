//! An owner follows the advice until `audit` and `verify` pass, and then breaks the installation.

use std::path::Path;

use serde_json::json;

use super::incidents::eventually;
use super::journey::{Step, User, ensure, ready_nodes};
use super::layouts::{follow_answer, install};
use super::runtime::NAMESPACE;
use crate::api::str_at;

/// The first trial has the operator's chart, and the others have GPUStack's whole chart.
pub const NAMES: [&str; 3] = ["clean-bill-operator", "clean-bill-server", TWO_NODES];
const TWO_NODES: &str = "clean-bill-two-nodes";

const KUEUE: &str = "kueue-controller-manager";

pub fn run_trial(name: &str, components: &Path) -> Vec<String> {
    let gpu_labels = json!({"feature.node.kubernetes.io/pci-10de.present": "true"});
    let mut nodes = ["n1", "n2", "n3"].map(|name| json!({"name": name})).to_vec();
    if name == TWO_NODES {
        nodes.truncate(1);
    }
    nodes.push(
        json!({"name": "gpu1", "labels": gpu_labels, "allocatable": {"nvidia.com/gpu": "1"}}),
    );
    let has_server = name != NAMES[0];
    super::lasting::run_on_nodes(&nodes, components, &|user| {
        if has_server {
            install_with_server(user)?
        } else {
            install(user, "")?
        }
        expect_exit(user, 1, "")?;
        follow_answer(user, "audit")?;
        expect_clean_bill(user)?;
        if name == TWO_NODES {
            return Ok(());
        }

        break_kueue(user)?;
        stop_node(user)?;
        if has_server { pin_volume(user) } else { Ok(()) }
    })
}

fn install_with_server(user: &User<'_>) -> Step {
    let class = json!({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass",
        "metadata": {"name": "disk", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}},
        "provisioner": "made.example.com", "volumeBindingMode": "WaitForFirstConsumer"});
    let chart = super::package::ensure_downloaded()?.gpustack;
    user.succeed(&format!(
        "echo '{class}' | kubectl create -f - && ln -sfn '{}' chart",
        chart.display()
    ))?;
    user.succeed(&format!(
        "helm install gpustack ./chart -n {NAMESPACE} --create-namespace --set image.tag=v2.3.0,worker.enabled=true"
    ))?;
    user.wait_until_settled();
    Ok(())
}

/// Waits until both commands have an exit code, and name a cause.
fn expect_exit(user: &User<'_>, exit: i32, cause: &str) -> Step {
    eventually(|| {
        for command in ["audit", "verify"] {
            let answer = user.run(&format!("kubectl gpustack-ha {command}"));
            let page = answer.page.split_whitespace().collect::<Vec<_>>().join(" ");
            ensure(
                answer.exit == Some(exit) && page.contains(cause),
                &format!("{command} exits {:?}, or lacks \"{cause}\"", answer.exit),
            )?;
        }
        Ok(())
    })
}

fn expect_clean_bill(user: &User<'_>) -> Step {
    user.wait_until_settled();
    expect_exit(user, 0, "")?;
    let page = user.succeed("kubectl gpustack-ha audit")?;
    ensure(page.starts_with("OK "), "the audit does not open with OK")?;
    ensure(!page.contains("--accept") && !page.contains("\nnote "), "the audit asks for more")
}

fn break_kueue(user: &User<'_>) -> Step {
    let scale = format!("kubectl scale deployment/{KUEUE} -n {NAMESPACE}");
    user.succeed(&format!("{scale} --replicas=0"))?;
    expect_exit(user, 1, "is scaled to 0")?;
    user.succeed(&format!("{scale} --replicas=3"))?;
    expect_clean_bill(user)
}

fn stop_node(user: &User<'_>) -> Step {
    let mut nodes = ready_nodes(user.api).remove(KUEUE).unwrap_or_default();
    let node = nodes.pop_last().ok_or("Kueue has no Ready pod")?;
    user.kubelets.make_unresponsive(user.api, &node);
    expect_exit(user, 1, &format!("{node} is NotReady"))?;
    user.kubelets.power_on(user.api, &node);
    expect_clean_bill(user)
}

fn pin_volume(user: &User<'_>) -> Step {
    let server = user.document(&format!("kubectl get pod gpustack-server-0 -n {NAMESPACE}"))?;
    let rule = json!({"key": "kubernetes.io/hostname", "operator": "In", "values": [str_at(&server, "/spec/nodeName")]});
    let patch = json!({"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [rule]}]}}}});
    user.succeed(&format!("kubectl patch $(kubectl get pv -o name) --type=merge -p '{patch}'"))?;
    expect_exit(user, 1, "replicate the data of gpustack-server")
}
