//! The snapshot file format, which records what was read, when, and what was not. `snapshot` writes
//! it, and `-f` reads it.
//!
//! ```text
//! {"apiVersion": "gpustack-ha/v1", "kind": "Snapshot",
//!  "cluster": {…}, "observedAt": "…", "fieldsVersion": 1,
//!  "read": [{"group": "", "resource": "nodes", "namespace": null}, …],
//!  "notRead": [{"group": "policy", "resource": "poddisruptionbudgets", "namespace": null,
//!               "reason": "forbidden", …}, …],
//!  "items": [one object a line, with the fields that rules read]}
//! ```
//! Unlike in other files, an object does not imply that its kind was read. Only `read` does.

use std::borrow::Cow;
use std::io::{self, Write};
use std::sync::Arc;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::cluster::config_maps::NodeGroup;
use crate::cluster::input_error::InputError;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{
    Assumption, AssumptionBasis, NotRead, NotReadReason, Scope, ServerVersion, Snapshot,
};
use crate::cluster::sync_records::SyncRecord;
use crate::text::json::escape_json;
use crate::text::quoted::quote;

use super::redaction::{Digests, Redactor};

/// `apiVersion` of the document.
const API_VERSION: &str = "gpustack-ha/v1";

/// `kind` of the document.
const KIND: &str = "Snapshot";

/// The version of the objects' fields that has `preStop` hooks, probe delays and readiness gates.
const LIFECYCLE_FIELDS: u32 = 1;

/// Returns whether a document is a snapshot.
pub(super) fn is_snapshot(api_version: &str, kind: &str) -> bool {
    kind == KIND && api_version.split_once('/').is_some_and(|(group, _)| group == "gpustack-ha")
}

/// The fields of a snapshot file other than its objects.
#[derive(Debug, Deserialize, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Frame {
    /// Version of the document format.
    api_version: String,
    /// Kind of the document.
    kind: String,
    /// The cluster that the objects came from.
    cluster: Cluster,
    /// When the objects were read (RFC 3339), by the API server's clock; `null` if unknown.
    #[cfg_attr(test, schemars(with = "Option<String>", extend("format" = "date-time")))]
    observed_at: Option<Timestamp>,
    /// Which fields the objects have. From 1 on, pods have their `preStop` hooks, probe delays and
    /// readiness gates. If it is absent, no finding rests on those.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    fields_version: Option<u32>,
    /// The lists that were read completely. An object that belongs to one of them and is not in
    /// `items` does not exist.
    read: Vec<Part>,
    /// The lists that were not read.
    not_read: Vec<Gap>,
    /// What was assumed about the files that the snapshot was made from; absent if nothing was.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    assumed: Vec<SavedAssumption>,
    /// The applications of Argo CD and Flux, and those of their objects that `items` lacks; absent if
    /// none was read.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    sync_records: Vec<SyncRecord>,
}

/// An assumption that every answer from the snapshot repeats.
#[derive(Debug, Deserialize, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct SavedAssumption {
    /// The assumption.
    what: String,
    /// The reason for it.
    why: String,
    /// Whether reading more of the cluster would settle it.
    unread: bool,
}

/// The cluster that a snapshot was taken from.
#[derive(Debug, Deserialize, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
struct Cluster {
    /// The kubeconfig context; `null` if there was none.
    context: Option<String>,
    /// URL of the API server; `null` for files.
    server: Option<String>,
    /// Version of the API server; `null` if unknown.
    server_version: Option<String>,
    /// kubeadm's `controlPlaneEndpoint`, the address at which kubelets reach the API servers. Empty
    /// if it is not set, absent if it was not read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    control_plane_endpoint: Option<String>,
    /// The groups in the Cluster Autoscaler's status. Empty if there is no such status, absent if
    /// it was not read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    node_groups: Option<Vec<NodeGroup>>,
}

/// The objects of one resource, in one namespace or cluster-wide.
#[derive(Debug, Deserialize, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
struct Part {
    /// API group; empty for the core group.
    group: String,
    /// Plural name of the resource.
    resource: String,
    /// The namespace; `null` for the whole cluster.
    namespace: Option<String>,
}

/// A list that was not read.
#[derive(Debug, Deserialize, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
struct Gap {
    #[serde(flatten)]
    part: Part,
    /// Why it was not read.
    reason: Why,
    /// The server's error message; only if the reason is `failed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    message: Option<String>,
    /// The verb that was denied; only if the reason is `forbidden`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, schemars(extend("const" = "list")))]
    missing_verb: Option<String>,
}

/// The reason why a list was not read.
#[derive(Debug, Deserialize, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
enum Why {
    /// A permission is missing.
    Forbidden,
    /// The server returned an error or did not respond.
    Failed,
    /// The input files did not contain it.
    NotInFiles,
    /// It was not requested.
    NotAsked,
}

impl Part {
    /// Returns `None` for the pods of one node, a scope that snapshots never record.
    fn new(kind: Kind, scope: &Scope) -> Option<Self> {
        let info = kind.info();
        Some(Self {
            group: info.group.to_owned(),
            resource: info.plural.to_owned(),
            namespace: match scope {
                Scope::Cluster => None,
                Scope::Namespace(namespace) => Some(namespace.clone()),
                Scope::Node(_) => return None,
            },
        })
    }

    fn scope(&self) -> Scope {
        self.namespace
            .as_ref()
            .map_or(Scope::Cluster, |namespace| Scope::Namespace(namespace.clone()))
    }

    /// Returns the kind, or `None` if only another version of this tool knows it.
    fn known_kind(&self) -> Option<Kind> {
        Kind::ALL
            .iter()
            .copied()
            .find(|kind| kind.info().group == self.group && kind.info().plural == self.resource)
    }
}

impl Gap {
    fn new(missing: &NotRead) -> Option<Self> {
        let (reason, message) = match &missing.reason {
            NotReadReason::Forbidden => (Why::Forbidden, None),
            // Saved as a failure, so that `--complete` does not override it later.
            NotReadReason::Failed(message) | NotReadReason::Omitted(message) => {
                (Why::Failed, Some(message.clone()))
            }
            NotReadReason::NotInFiles
            | NotReadReason::LeftOut
            | NotReadReason::OneNamespace
            | NotReadReason::OneNode
            | NotReadReason::IncompleteCapture
            | NotReadReason::Truncated
            | NotReadReason::NoStatus => (Why::NotInFiles, None),
            NotReadReason::NotRequested => (Why::NotAsked, None),
        };
        Some(Self {
            part: Part::new(missing.kind, &missing.scope)?,
            missing_verb: matches!(reason, Why::Forbidden).then(|| "list".to_owned()),
            reason,
            message,
        })
    }

    /// Returns why the list was not read, or `None` if other files may still provide it.
    fn not_read_reason(&self) -> Option<NotReadReason> {
        match self.reason {
            Why::Forbidden => Some(NotReadReason::Forbidden),
            Why::Failed => Some(NotReadReason::Failed(self.message.clone().unwrap_or_default())),
            Why::NotInFiles | Why::NotAsked => None,
        }
    }
}

impl Frame {
    /// Fails if the snapshot has an unsupported version.
    pub(super) fn check_version(&self) -> Result<(), InputError> {
        if self.api_version == API_VERSION {
            return Ok(());
        }
        Err(InputError::new(format!(
            "a snapshot of version {}; {API_VERSION} is known",
            quote(&self.api_version)
        ))
        .with_hint(
            "read it with the version of this tool that wrote it, or write it again with this one",
        ))
    }

    /// Applies the saved metadata and coverage to a snapshot whose objects are already loaded.
    pub(super) fn apply_to(self, snapshot: &mut Snapshot) {
        snapshot.context = self.cluster.context;
        snapshot.server = self.cluster.server;
        snapshot.server_version =
            self.cluster.server_version.map(|git_version| ServerVersion { git_version });
        snapshot.control_plane_endpoint = self.cluster.control_plane_endpoint;
        snapshot.node_groups = self.cluster.node_groups;
        snapshot.observed_at = self.observed_at;
        Arc::make_mut(&mut snapshot.sync_records).add(self.sync_records);
        snapshot.lacks_lifecycle_fields = self.fields_version < Some(LIFECYCLE_FIELDS);
        snapshot.objects.forget_computed_digests();
        for SavedAssumption { what, why, unread } in self.assumed {
            let basis = if unread { AssumptionBasis::Unread } else { AssumptionBasis::Unknowable };
            snapshot.assumptions.push(Assumption { what, why, basis });
        }
        for part in &self.read {
            if let Some(kind) = part.known_kind() {
                snapshot.objects.record_coverage(kind, part.scope(), Ok(()));
            }
        }
        for gap in &self.not_read {
            if let (Some(kind), Some(reason)) = (gap.part.known_kind(), gap.not_read_reason()) {
                let scope = gap.part.scope();
                let missing = NotRead { kind, scope: scope.clone(), reason };
                snapshot.objects.record_coverage(kind, scope, Err(missing));
            }
        }
    }
}

/// Writes a snapshot with one object per line. The same cluster always gives the same bytes.
///
/// Terminal control characters are escaped.
///
/// # Errors
/// Fails if `out` cannot be written.
pub fn write(snapshot: &Snapshot, digests: Digests, out: &mut dyn Write) -> io::Result<()> {
    let mut snapshot = Cow::Borrowed(snapshot);
    if digests == Digests::Omitted {
        snapshot.to_mut().objects.omit_digests();
        Arc::make_mut(&mut snapshot.to_mut().sync_records).omit_digests();
    }
    let snapshot = &*snapshot;

    let cluster = Cluster {
        context: snapshot.context.clone(),
        server: snapshot.server.clone(),
        server_version: snapshot.server_version.as_ref().map(|version| version.git_version.clone()),
        control_plane_endpoint: snapshot.control_plane_endpoint.clone(),
        node_groups: snapshot.node_groups.clone(),
    };
    let read = all_coverage(snapshot)
        .filter_map(|(kind, scope, outcome)| Part::new(kind, scope).filter(|_| outcome.is_ok()));
    let not_read =
        all_coverage(snapshot).filter_map(|(_, _, outcome)| Gap::new(outcome.as_ref().err()?));
    writeln!(out, "{{\n  \"apiVersion\": \"{API_VERSION}\",\n  \"kind\": \"{KIND}\",")?;
    writeln!(out, "  \"cluster\": {},", escape_json(&serde_json::to_string(&cluster)?))?;
    writeln!(out, "  \"observedAt\": {},", serde_json::to_string(&snapshot.observed_at)?)?;
    if !snapshot.lacks_lifecycle_fields {
        writeln!(out, "  \"fieldsVersion\": {LIFECYCLE_FIELDS},")?;
    }
    let mut list = ListWriter::begin("read", out)?;
    for part in read {
        list.write_item(&serde_json::to_string(&part)?)?;
    }
    list.end(",")?;
    let mut list = ListWriter::begin("notRead", out)?;
    for gap in not_read {
        list.write_item(&serde_json::to_string(&gap)?)?;
    }
    list.end(",")?;
    if !snapshot.assumptions.is_empty() {
        let mut list = ListWriter::begin("assumed", out)?;
        for assumption in &snapshot.assumptions {
            let (what, why) = (assumption.what.clone(), assumption.why.clone());
            let saved = SavedAssumption { what, why, unread: assumption.is_about_unread_objects() };
            list.write_item(&serde_json::to_string(&saved)?)?;
        }
        list.end(",")?;
    }
    if snapshot.sync_records.iter().next().is_some() {
        let mut list = ListWriter::begin("syncRecords", out)?;
        for (_, record) in snapshot.sync_records.iter() {
            list.write_item(&serde_json::to_string(&record.for_file())?)?;
        }
        list.end(",")?;
    }
    let mut list = ListWriter::begin("items", out)?;
    let mut redactor = Redactor::new(digests);
    for kind in Kind::ALL {
        snapshot
            .objects
            .for_each_json_line(*kind, |line| list.write_item(&redactor.redact(line)?))?;
    }
    list.end("")?;
    out.write_all(b"}\n")?;
    out.flush()
}

/// Returns the result of each attempted read, for all kinds.
fn all_coverage(snapshot: &Snapshot) -> impl Iterator<Item = (Kind, &Scope, &Result<(), NotRead>)> {
    Kind::ALL.iter().flat_map(move |&kind| {
        snapshot.objects.coverage(kind).map(move |(scope, outcome)| (kind, scope, outcome))
    })
}

/// A writer for a list in the document, with one item per line.
struct ListWriter<'a> {
    out: &'a mut dyn Write,
    empty: bool,
}

impl<'a> ListWriter<'a> {
    fn begin(name: &str, out: &'a mut dyn Write) -> io::Result<Self> {
        write!(out, "  \"{name}\": [")?;
        Ok(Self { out, empty: true })
    }

    fn write_item(&mut self, json: &str) -> io::Result<()> {
        self.out.write_all(if self.empty { b"\n    " } else { b",\n    " })?;
        self.empty = false;
        self.out.write_all(escape_json(json).as_bytes())
    }

    fn end(self, separator: &str) -> io::Result<()> {
        writeln!(self.out, "{}]{separator}", if self.empty { "" } else { "\n  " })
    }
}
