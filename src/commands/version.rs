//! `version`: prints the versions of this tool and of the cluster.

use std::io::{self, Write};

use clap::{Args, ValueEnum};
use jiff::Timestamp;
use serde::Serialize;

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::connect::{Connection, Environment};
use crate::cluster::live::ApiReader;
use crate::render::yaml;
use crate::text::{escape, json};

use crate::commands::common::failure::Failure;
use crate::commands::common::output;

/// Arguments of `version`.
#[derive(Args, Clone, Debug)]
pub struct VersionArgs {
    /// Print only this tool's version
    #[arg(long)]
    pub client: bool,

    /// Print as json or yaml
    #[arg(short, long, value_enum, value_name = "FORMAT")]
    pub output: Option<VersionFormat>,
}

/// A format of `version`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum VersionFormat {
    /// For programs.
    Json,
    /// For programs and people.
    Yaml,
}

/// Kubernetes versions whose real control plane the tests' predictions were checked against.
pub const TESTED_VERSIONS: &[&str] = &["v1.36.3", "v1.37.2", "v1.38.0-rc.0"];

/// The result of `version`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct VersionReport {
    api_version: &'static str,
    kind: &'static str,
    client: ClientInfo,
    /// `null` with `--client`, or if the server did not respond.
    server: Option<ServerInfo>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct ClientInfo {
    version: &'static str,
    commit: Option<&'static str>,
    date: Option<Timestamp>,
    target: Option<&'static str>,
    proven_with: &'static [&'static str],
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct ServerInfo {
    context: Option<String>,
    server: String,
    /// `null` if the user is not allowed to read the version.
    version: Option<String>,
}

/// Runs the command and returns the exit code.
///
/// Like kubectl, prints the client version even if the cluster is unreachable.
///
/// # Errors
/// Fails if the cluster is unreachable.
pub async fn run(args: &VersionArgs, connection: &ConnectionFlags) -> Result<u8, Failure> {
    let server = if args.client { Ok(None) } else { read_server_info(connection).await.map(Some) };
    let (server, failure) = match server {
        Ok(server) => (server, None),
        Err(failure) => (None, Some(failure)),
    };
    let version = VersionReport {
        api_version: "gpustack-ha/v1",
        kind: "Version",
        client: ClientInfo {
            version: concat!("v", env!("CARGO_PKG_VERSION")),
            commit: option_env!("GPUSTACK_HA_COMMIT"),
            date: option_env!("GPUSTACK_HA_DATE")
                .and_then(|seconds| seconds.parse().ok())
                .and_then(|seconds| Timestamp::from_second(seconds).ok()),
            target: option_env!("GPUSTACK_HA_TARGET"),
            proven_with: TESTED_VERSIONS,
        },
        server,
    };
    let mut out = io::stdout().lock();
    let written = match args.output {
        Some(VersionFormat::Json) => json::write_pretty_document(&version, &mut out),
        Some(VersionFormat::Yaml) => yaml::write(&version, &mut out),
        None => out.write_all(version.to_text().as_bytes()),
    };
    output::check_write(written)?;
    match failure {
        None => Ok(0),
        Some(mut failure) => {
            let hint = "--client asks no cluster";
            failure.hint =
                Some(failure.hint.map_or(hint.into(), |first| first.text(format!("; {hint}"))));
            Err(failure)
        }
    }
}

async fn read_server_info(flags: &ConnectionFlags) -> Result<ServerInfo, Failure> {
    let connection = Connection::open(flags, &Environment::from_process()).await?;
    let reader = ApiReader::new(connection, flags.verbose);
    let version = reader.version().await?;
    let connection = reader.connection();
    Ok(ServerInfo {
        context: connection.context.clone(),
        server: connection.server.clone(),
        version: version.map(|version| version.git_version),
    })
}

impl VersionReport {
    fn to_text(&self) -> String {
        let ClientInfo { version, commit, date, target, .. } = &self.client;
        let date = date.map(|date| date.to_string());
        let mut lines = vec![
            format!("Client:       {version}"),
            format!("Commit:       {}", commit.unwrap_or("<none>")),
            format!("Date:         {}", date.as_deref().unwrap_or("<none>")),
            format!("Target:       {}", target.unwrap_or("<unknown>")),
            format!("Proven with:  Kubernetes {}", TESTED_VERSIONS.join(", ")),
        ];
        if let Some(server) = &self.server {
            let at = match &server.context {
                Some(context) => format!("context {context}"),
                None => server.server.clone(),
            };
            let version = server.version.as_deref().unwrap_or("<unknown>");
            lines.push(format!(
                "Server:       {} ({})",
                escape(version, false),
                escape(&at, false)
            ));
        }
        lines.push(String::new());
        lines.join("\n")
    }
}
