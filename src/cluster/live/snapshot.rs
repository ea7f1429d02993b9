//! Reads several lists concurrently into a snapshot, and records the result of each.

use std::collections::BTreeSet;

use futures::StreamExt;

use super::{ApiReader, ListError};
use crate::cluster::connect::ConnectError;
use crate::cluster::connect::slots::MAX_STREAMS;
use crate::cluster::kinds::Kind;
use crate::cluster::listings::Listings;
use crate::cluster::progress::ProgressLine;
use crate::cluster::snapshot::{NotRead, NotReadReason, Scope, Snapshot, SnapshotSource};
use crate::text::quoted::quote;

impl ApiReader {
    /// Starts a snapshot: fetches the server version, and reads `first` as [`ApiReader::read`]
    /// does.
    ///
    /// # Errors
    /// Fails if the server is unreachable or rejects the credentials.
    pub(crate) async fn start_snapshot(
        &self,
        first: &[(Kind, Scope)],
    ) -> Result<Snapshot, ConnectError> {
        let mut snapshot = Snapshot {
            source: SnapshotSource::Live,
            context: self.connection.context.clone(),
            server: Some(self.connection.server.clone()),
            ..Snapshot::default()
        };
        let _progress = self.show_progress(format!("asking {}", quote(&self.connection.server)));
        let reading = async { Ok(self.read_scopes(first, &mut snapshot).await) };
        let (version, read) = tokio::try_join!(self.version(), reading)?;
        snapshot.server_version = version;
        // `/version` responded, so the server is reachable. Read again to record the failures per
        // list instead of as a connection error.
        if read.is_err() {
            self.read_scopes(first, &mut snapshot).await?;
        }
        snapshot.observed_at = self.observed_at();
        Ok(snapshot)
    }

    /// Reads the `wanted` scopes concurrently into a snapshot, and records the result of each.
    /// Skips scopes that the snapshot already covers.
    ///
    /// # Errors
    /// Fails if the server was never reached or rejects the credentials. All other failures are
    /// recorded in the snapshot.
    pub(crate) async fn read(
        &self,
        wanted: &[(Kind, Scope)],
        into: &mut Snapshot,
    ) -> Result<(), ConnectError> {
        let missing = wanted.iter().filter(|(kind, scope)| !into.objects.covered(*kind, scope));
        let kinds: BTreeSet<&str> = missing.map(|(kind, _)| kind.info().plural).collect();
        let kinds: Vec<&str> = kinds.into_iter().collect();
        if kinds.is_empty() {
            return self.read_scopes(wanted, into).await;
        }

        let _progress = self.show_progress(format!("reading {}", kinds.join(", ")));
        self.read_scopes(wanted, into).await
    }

    /// Works like [`Self::read`], without a progress line.
    pub(crate) async fn read_scopes(
        &self,
        wanted: &[(Kind, Scope)],
        into: &mut Snapshot,
    ) -> Result<(), ConnectError> {
        let wanted: Vec<(Kind, Scope)> = wanted
            .iter()
            .filter(|(kind, scope)| !into.objects.covered(*kind, scope))
            .cloned()
            .collect();
        // `buffered` keeps the request order, so the same copy of a duplicate object always wins.
        let mut lists = futures::stream::iter(wanted.iter().map(|part| self.read_scope(part)))
            .buffered(MAX_STREAMS);
        let mut impersonation_error = None;
        while let Some((kind, scope, outcome)) = lists.next().await {
            match outcome {
                Ok(list) => into.objects.merge(list),
                Err(ListError::NotRead(missing)) => {
                    into.objects.record_coverage(kind, scope, Err(missing))
                }
                // Impersonation may be allowed for some lists and denied for others.
                Err(ListError::Connect(error @ ConnectError::Impersonation { .. })) => {
                    let reason = NotReadReason::Failed(error.to_string());
                    into.objects.record_coverage(
                        kind,
                        scope.clone(),
                        Err(NotRead { kind, scope, reason }),
                    );
                    impersonation_error = Some(error);
                }
                Err(ListError::Connect(error)) => return Err(error),
            }
        }
        if let Some(error) = impersonation_error
            && !self.server_reached()
        {
            return Err(error);
        }
        into.objects.sort_and_dedup();
        if into.observed_at.is_none() {
            into.observed_at = self.observed_at();
        }
        Ok(())
    }

    /// Shows a status line, unless requests are being logged.
    fn show_progress(&self, message: String) -> Option<ProgressLine> {
        (self.verbosity == 0).then(|| ProgressLine::new(message, self.created_at))
    }

    async fn read_scope(
        &self,
        (kind, scope): &(Kind, Scope),
    ) -> (Kind, Scope, Result<Listings, ListError>) {
        let _slot = self.connection.slots.acquire().await;
        (*kind, scope.clone(), self.list(*kind, scope, None).await)
    }
}
