//! The steps for GPUStack's models before and after a reboot. They change nothing.

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::snapshot::Scope;
use crate::commands::common::failure::Failure;
use crate::commands::execution::model_wait::{ModelWait, WaitOptions};
use crate::commands::execution::stop::Stop;
use crate::commands::execution::{engines, log_progress};
use crate::commands::reading;
use crate::document::models::ModelCount;

use super::DrainArgs;

pub(super) async fn connect(connection: &ConnectionFlags) -> Result<ApiReader, Failure> {
    Ok(reading::connect_and_read(connection, &[(Kind::Node, Scope::Cluster)]).await?.0)
}

/// Returns the values of `--wait-until-loaded` for after the work on the nodes.
pub(super) async fn count(
    reader: &ApiReader,
    nodes: &[String],
    stay_cordoned: &[String],
) -> Result<Vec<String>, Failure> {
    let cordoned: Vec<String> =
        nodes.iter().filter(|node| stay_cordoned.contains(node)).cloned().collect();
    let models = engines::on_nodes(reader, nodes).await?;
    let mut counts = Vec::new();
    for model in models {
        let mut count = model.count_returning(&cordoned);
        // `check` waits for that replica, so it answers before the reboot.
        count.replicas += usize::from(model.is_loading_elsewhere(nodes));
        counts.push(count.to_string());
    }
    Ok(counts)
}

/// Waits for a model whose other replicas are still loading. Fails if one has none, unless it is `announced`.
pub(super) async fn check(
    reader: &ApiReader,
    nodes: &[String],
    announced: Option<&[String]>,
    options: WaitOptions,
) -> Result<(), Stop> {
    let mut loading = Vec::new();
    for model in engines::on_nodes(reader, nodes).await? {
        let (name, serving) = (&model.name, model.serving().count());
        if serving == 0 || model.serving().any(|engine| !engine.is_on(nodes)) {
            continue;
        }
        if model.is_loading_elsewhere(nodes) {
            loading.push(ModelCount { replicas: serving + 1, ..model.count });
        } else if announced.is_none_or(|names| names.contains(name)) {
            log_progress(&format!(
                "{name} has no other replica: after a reboot, it does not answer until it has loaded"
            ));
        } else {
            return Err(Stop::new(format!(
                "{name} has no replica on another node, which the plan did not expect. Add one, or plan again"
            )));
        }
    }
    ModelWait::new(options).run(reader, loading).await
}

pub(super) async fn wait(args: &DrainArgs, connection: &ConnectionFlags) -> Result<u8, Failure> {
    ModelWait::new(args.wait_options())
        .run(&connect(connection).await?, args.wait_until_loaded.clone())
        .await?;
    Ok(0)
}
