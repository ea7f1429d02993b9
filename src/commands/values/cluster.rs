//! Reads the cluster state that the `values` commands need.

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::live::release::ReleaseError;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::SourceFlags;
use crate::commands::common::installs;
use crate::commands::reading;
use crate::gpustack::install::{self, Install, Installations};
use crate::render::yaml;
use crate::values::source::SourceFile;

/// Kinds that `values lint` lists.
pub(super) const KINDS: [Kind; 10] = [
    Kind::Pod,
    Kind::PodDisruptionBudget,
    Kind::HorizontalPodAutoscaler,
    Kind::Node,
    Kind::Deployment,
    Kind::DaemonSet,
    Kind::ResourceQuota,
    Kind::LimitRange,
    Kind::MutatingWebhookConfiguration,
    Kind::ValidatingWebhookConfiguration,
];

/// Reads the nodes, their pods, and the objects that identify the installation.
///
/// # Errors
/// Fails if the cluster is unreachable or the files cannot be read.
pub(super) async fn read(
    source: &SourceFlags,
    connection: &ConnectionFlags,
) -> Result<(Option<ApiReader>, Snapshot), Failure> {
    if !source.filename.is_empty() {
        return Ok((None, reading::from_files(source)?));
    }
    let (reader, mut snapshot) =
        reading::connect_and_read(connection, &KINDS.map(|kind| (kind, Scope::Cluster))).await?;
    if snapshot.deployments.all().is_err() {
        let scope = Scope::Namespace(reading::fallback_namespace(connection));
        reader.read(&[(Kind::Deployment, scope)], &mut snapshot).await?;
    }
    Ok((Some(reader), snapshot))
}

/// Finds the installation. Returns `None` if there is none or it cannot be determined.
///
/// # Errors
/// Fails if there are several and the user picks none.
pub(super) fn find_install<'a>(
    snapshot: &'a Snapshot,
    release: Option<&str>,
    connection: &ConnectionFlags,
) -> Result<Option<Install<'a>>, Failure> {
    let namespace = reading::views::search_namespace(snapshot, connection);
    match install::find(snapshot, release, namespace.as_deref()) {
        Installations::One(install) => Ok(Some(install)),
        Installations::Several(candidates) => installs::prompt_for_install(candidates).map(Some),
        Installations::None | Installations::Unknown(_) => Ok(None),
    }
}

/// Returns the installed release's values, as `helm get values -o yaml` prints them.
///
/// # Errors
/// Fails if the release does not exist or its Secret cannot be read.
pub(super) async fn installed_values(
    reader: &ApiReader,
    install: Option<&Install<'_>>,
    release: Option<&str>,
    connection: &ConnectionFlags,
) -> Result<SourceFile, Failure> {
    let Some(release) = release.or(install.map(|install| install.release)) else {
        let hint = "say which release it is, with --release NAME and -n NAMESPACE".to_owned();
        return Err(Failure::unreadable(
            "there is no GPUStack installation to be found",
            Some(hint),
        ));
    };
    let namespace = match (&connection.namespace, install) {
        (Some(namespace), _) => namespace.clone(),
        (None, Some(install)) => install.release_ref().namespace,
        (None, None) => reading::fallback_namespace(connection),
    };
    let helm_command =
        format!("helm get values {release} -n {namespace} | kubectl gpustack-ha values lint -");
    let values = reader.release_values(&namespace, release).await.map_err(|error| match error {
        ReleaseError::Connect(error) => error.into(),
        error => Failure::unreadable(
            format!("cannot read the values of release {release}: {error}"),
            Some(format!("if Helm can read the release, run: {helm_command}")),
        ),
    })?;
    let mut text = Vec::new();
    if !values.is_null() {
        yaml::write(&values, &mut text)
            .map_err(|error| Failure::unreadable(error.to_string(), None))?;
    }
    Ok(SourceFile::from_text(
        &format!("release {release} ({namespace})"),
        String::from_utf8_lossy(&text),
    ))
}
