//! Lists objects from a live API server, and decodes them as they stream in.
//!
//! [`ApiReader`] handles pagination, retries and error responses. `decode` selects the `json` or
//! `binary` (protobuf) decoder for a page, `background` decodes pages in the background, and
//! `fault` decides which failures are retried.
//!
//! The reader sends only GET requests and the [`dry_run`] requests, which the server does not
//! persist. A list enters the snapshot completely or not at all: a truncated, denied or malformed
//! response becomes [`NotRead`], never a shorter list.
//!
//! Requests do not set `resourceVersion=0`, although it is cheaper for the server. It allows an
//! arbitrarily stale cache, and a missing PDB or pod could make a drain look safe. Since 1.31 the
//! server answers consistent reads from the same cache, once that has caught up with etcd
//! (`k8s.io/apiserver/pkg/storage/cacher`).

mod background;
mod binary;
mod decode;
pub mod dry_run;
mod fault;
mod json;
mod kubeadm;
mod paths;
pub mod release;

use std::collections::{BTreeSet, VecDeque};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::{Duration, Instant};

use futures::StreamExt;
use http::{HeaderMap, StatusCode, header};
use http_body_util::BodyExt;
use jiff::Timestamp;
use kube::client::Body;
use serde::Deserialize;
use tokio::task::JoinHandle;

use self::background::BackgroundDecoder;
use self::binary::MEDIA_TYPE;
use self::decode::{BodyReceiver, BufferedJson, ListDecoder, ListPage, MAX_DOCUMENT_BYTES};
use self::dry_run::ReadOnlyRequest;
use self::fault::{Backoff, DEFAULT_BACKOFF, ErrorResponse, RequestError};
use self::paths::{list_path, percent_encode, without_pagination};
use super::connect::{ConnectError, Connection, Unreachable, sanitize};
use super::kinds::Kind;
use super::listings::Listings;
use super::progress::ProgressLine;
use super::protobuf::fields::STATUS;
use super::snapshot::{NotRead, NotReadReason, Scope, ServerVersion, Snapshot, SnapshotSource};

/// Objects per page.
///
/// For each page the API server collects all remaining objects
/// (`k8s.io/apiserver/pkg/storage/cacher/store/store_btree.go`, ListPrefix), so 150,000 pods take
/// twice as long with kubectl's `--chunk-size` of 500. Much larger pages need more client memory,
/// and can exceed `--request-timeout` on a slow connection.
pub const PAGE_SIZE: usize = 2000;

/// Maximum number of concurrent lists: enough to hide latency, but too few to be throttled by API
/// Priority and Fairness.
const MAX_CONCURRENT_LISTS: usize = 6;

/// Maximum number of retries per request after a 429, a 5xx or a dropped connection.
const MAX_RETRIES: u32 = 4;

/// Maximum number of restarts of a list whose continue token expired (after five minutes by
/// default). A list that is this slow is unlikely to succeed on further attempts.
const MAX_RESTARTS: u32 = 3;

/// Maximum number of pages per list, as a guard against endless lists. It allows ten million
/// objects, more than an API server can hold.
const MAX_PAGES: u32 = 5000;

/// Number of pages of one list that are decoded concurrently, enough to keep up with a fast server.
const MAX_DECODING_PAGES: usize = 2;

/// Maximum number of consecutive empty pages. Some are normal, when a field selector filters out a
/// whole page.
const MAX_EMPTY_PAGES: u32 = 100;

/// API groups that every cluster serves. A 404 for one of them did not come from an API server.
const REQUIRED_GROUPS: [&str; 3] = ["", "apps", "batch"];

/// An error from listing one kind.
#[derive(Debug)]
pub enum ListError {
    /// This list failed, but others may succeed.
    NotRead(NotRead),
    /// The server was never reached, so no list can succeed.
    Connect(ConnectError),
}

/// Reads lists over a connection, and collects request statistics.
#[derive(Debug)]
pub struct ApiReader {
    connection: Connection,
    verbosity: u8,
    retry_backoff: Backoff,
    request_count: AtomicU64,
    bytes_received: AtomicU64,
    server_reached: AtomicBool,
    date: OnceLock<Timestamp>,
    began: Instant,
    lists: Mutex<Vec<RequestStats>>,
}

/// Request statistics for one list or other resource.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequestStats {
    /// Path and query, without pagination parameters.
    pub path: String,
    /// Number of requests, including retries.
    pub requests: u64,
    /// Number of objects in lists that were read completely.
    pub objects: u64,
    /// Response size after decompression.
    pub bytes: u64,
    /// Total duration of the requests. It may overlap with other lists.
    pub time: Duration,
}

impl ApiReader {
    /// Creates a reader. If `verbose` is 1 or more, it logs each request to standard error.
    pub fn new(connection: Connection, verbose: u8) -> Self {
        Self {
            connection,
            verbosity: verbose,
            retry_backoff: DEFAULT_BACKOFF,
            request_count: AtomicU64::new(0),
            bytes_received: AtomicU64::new(0),
            server_reached: AtomicBool::new(false),
            date: OnceLock::new(),
            began: Instant::now(),
            lists: Mutex::default(),
        }
    }

    /// Returns the verbosity level. At 0, requests are not logged.
    pub fn verbosity(&self) -> u8 {
        self.verbosity
    }

    /// Returns the statistics of each list, in order of first request.
    pub fn request_stats(&self) -> Vec<RequestStats> {
        self.lock_stats().clone()
    }

    fn lock_stats(&self) -> MutexGuard<'_, Vec<RequestStats>> {
        self.lists.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Adds `took` to the statistics of the list at `path`.
    fn record_stats(&self, path: &str, took: &RequestStats) {
        let path = without_pagination(path);
        let mut lists = self.lock_stats();
        let index = lists.iter().position(|list| list.path == path).unwrap_or_else(|| {
            let path = path.into_owned();
            lists.push(RequestStats { path, ..RequestStats::default() });
            lists.len() - 1
        });
        let list = &mut lists[index];
        list.requests += took.requests;
        list.objects += took.objects;
        list.bytes += took.bytes;
        list.time += took.time;
    }

    pub fn connection(&self) -> &Connection {
        &self.connection
    }

    /// Returns the total number of requests sent.
    pub fn request_count(&self) -> u64 {
        self.request_count.load(Ordering::Relaxed)
    }

    /// Returns the total response size after decompression.
    pub fn bytes_received(&self) -> u64 {
        self.bytes_received.load(Ordering::Relaxed)
    }

    /// Returns the API server's time, from the `Date` header of its first response.
    pub fn observed_at(&self) -> Option<Timestamp> {
        self.date.get().copied()
    }

    /// Starts a snapshot: fetches the server version, and reads `first` as [`ApiReader::read`]
    /// does.
    ///
    /// # Errors
    /// Fails if the server is unreachable or rejects the credentials.
    pub async fn start_snapshot(&self, first: &[(Kind, Scope)]) -> Result<Snapshot, ConnectError> {
        let mut snapshot = Snapshot {
            source: SnapshotSource::Live,
            context: self.connection.context.clone(),
            server: Some(self.connection.server.clone()),
            ..Snapshot::default()
        };
        let _progress = self.show_progress(format!("asking {}", sanitize(&self.connection.server)));
        let (version, read) = tokio::join!(self.version(), self.read_scopes(first, &mut snapshot));
        snapshot.server_version = version?;
        // `/version` responded, so the server is reachable. Read again to record the failures per
        // list instead of as a connection error.
        if read.is_err() {
            self.read_scopes(first, &mut snapshot).await?;
        }
        snapshot.observed_at = self.observed_at();
        Ok(snapshot)
    }

    /// Returns the server version, or `None` if access to `/version` is denied.
    ///
    /// # Errors
    /// Fails if the server is unreachable or rejects the credentials.
    pub async fn version(&self) -> Result<Option<ServerVersion>, ConnectError> {
        #[derive(Deserialize)]
        #[serde(rename_all = "camelCase")]
        struct Version {
            git_version: String,
        }
        match self.get_with_retries("/version", BufferedJson::<Version>::default).await {
            Ok(version) => Ok(Some(ServerVersion { git_version: sanitize(&version.git_version) })),
            Err(RequestError::Refused(refusal)) if refusal.status.is_client_error() => Ok(None),
            Err(RequestError::Connect(ConnectError::Impersonation { .. })) => Ok(None),
            Err(RequestError::Connect(error)) => Err(error),
            Err(RequestError::Timeout(limit)) => Err(self.connection.timeout_error(limit)),
            Err(RequestError::Malformed(message)) => {
                Err(ConnectError::NotKubernetes { server: self.connection.server.clone(), message })
            }
            Err(fault @ (RequestError::Truncated(_) | RequestError::Refused(_))) => {
                Err(ConnectError::Unreachable {
                    server: self.connection.server.clone(),
                    how: Unreachable::Other,
                    message: match fault.not_read_reason() {
                        NotReadReason::Failed(message) => message,
                        _ => String::new(),
                    },
                })
            }
        }
    }

    /// Reads the `wanted` scopes concurrently into a snapshot, and records the result of each.
    /// Skips scopes that the snapshot already covers.
    ///
    /// # Errors
    /// Fails if the server was never reached or rejects the credentials. All other failures are
    /// recorded in the snapshot.
    pub async fn read(
        &self,
        wanted: &[(Kind, Scope)],
        into: &mut Snapshot,
    ) -> Result<(), ConnectError> {
        let missing = wanted.iter().filter(|(kind, scope)| !into.objects.covered(*kind, scope));
        let kinds: BTreeSet<&str> = missing.map(|(kind, _)| kind.info().plural).collect();
        let _progress = self.show_progress(format!("reading {}", Vec::from_iter(kinds).join(", ")));
        self.read_scopes(wanted, into).await
    }

    async fn read_scopes(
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
            .buffered(MAX_CONCURRENT_LISTS);
        let mut refused = None;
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
                    refused = Some(error);
                }
                Err(ListError::Connect(error)) => return Err(error),
            }
        }
        if let Some(error) = refused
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
    fn show_progress(&self, what: String) -> Option<ProgressLine> {
        (self.verbosity == 0).then(|| ProgressLine::new(what, self.began))
    }

    async fn read_scope(
        &self,
        (kind, scope): &(Kind, Scope),
    ) -> (Kind, Scope, Result<Listings, ListError>) {
        (*kind, scope.clone(), self.list(*kind, scope, None).await)
    }

    /// Reads all pages of one list. The result covers `scope` only if there is no label selector.
    ///
    /// # Errors
    /// Fails if the list could not be read, or if the server was never reached.
    pub async fn list(
        &self,
        kind: Kind,
        scope: &Scope,
        selector: Option<&str>,
    ) -> Result<Listings, ListError> {
        let fault = match self.read_pages(kind, scope, selector).await {
            Ok(list) => return Ok(list),
            Err(fault) => fault,
        };
        if let RequestError::Connect(error) = fault {
            if !self.server_reached() {
                return Err(ListError::Connect(error));
            }
            return Err(ListError::NotRead(NotRead {
                kind,
                scope: scope.clone(),
                reason: NotReadReason::Failed(error.to_string()),
            }));
        }
        if let RequestError::Timeout(limit) = fault
            && !self.server_reached()
        {
            return Err(ListError::Connect(self.connection.timeout_error(limit)));
        }
        let reason = match fault.response_with_status(StatusCode::NOT_FOUND) {
            Some(refusal) if !refusal.names_object => {
                match self.confirm_not_served(kind, refusal).await {
                    Ok(()) => {
                        let mut list = Listings::default();
                        if selector.is_none() {
                            list.record_coverage(kind, scope.clone(), Ok(()));
                        }
                        return Ok(list);
                    }
                    Err(message) => NotReadReason::Failed(message),
                }
            }
            _ => fault.not_read_reason(),
        };
        Err(ListError::NotRead(NotRead { kind, scope: scope.clone(), reason }))
    }

    /// Checks through API discovery that a 404 means "this cluster has no such objects".
    ///
    /// That holds only if discovery succeeds and no version of the group serves the kind. For
    /// example, servers before 1.30 have no admission policies in
    /// `admissionregistration.k8s.io/v1`. But a server with only `policy/v1beta1` may well have
    /// PDBs, so that is an error.
    async fn confirm_not_served(&self, kind: Kind, refusal: &ErrorResponse) -> Result<(), String> {
        #[derive(Deserialize)]
        struct Groups {
            kind: String,
            groups: Vec<Group>,
        }
        #[derive(Deserialize)]
        struct Group {
            name: String,
            versions: Vec<Version>,
        }
        #[derive(Deserialize)]
        struct Version {
            version: String,
        }
        #[derive(Deserialize)]
        #[serde(rename_all = "camelCase")]
        struct Resources {
            kind: String,
            group_version: String,
            resources: Vec<Resource>,
        }
        #[derive(Deserialize)]
        struct Resource {
            name: String,
        }
        let info = kind.info();
        let failed = || format!("the server answers 404: {}", refusal.message);
        if REQUIRED_GROUPS.contains(&info.group) {
            return Err(failed());
        }
        let groups = self
            .get_with_retries("/apis", BufferedJson::<Groups>::default)
            .await
            .ok()
            .filter(|answer| answer.kind == "APIGroupList");
        let group =
            groups.ok_or_else(failed)?.groups.into_iter().find(|group| group.name == info.group);
        for Version { version } in group.into_iter().flat_map(|group| group.versions) {
            let group_version = format!("{}/{version}", info.group);
            let path = format!("/apis/{}/{}", info.group, percent_encode(&version));
            let resources = self
                .get_with_retries(&path, BufferedJson::<Resources>::default)
                .await
                .ok()
                .filter(|answer| {
                    answer.kind == "APIResourceList" && answer.group_version == group_version
                })
                .ok_or_else(failed)?
                .resources;
            let found = resources.is_empty()
                || resources.iter().any(|resource| resource.name == info.plural);
            if found && version == info.version {
                return Err(failed());
            }
            if found {
                let version = sanitize(&group_version);
                return Err(format!(
                    "the server has {} in {version}, not in {}",
                    info.plural,
                    kind.api_version()
                ));
            }
        }
        Ok(())
    }

    /// Fetches all pages of a list, and restarts it if the continue token expires.
    async fn read_pages(
        &self,
        kind: Kind,
        scope: &Scope,
        selector: Option<&str>,
    ) -> Result<Listings, RequestError> {
        let base = list_path(kind, scope, selector);
        let mut restarts = 0;
        'anew: loop {
            let first = self.get_with_retries(&base, || ListDecoder::new(kind)).await?;
            let mut next = first.continue_token.clone();
            let mut gathered = PageAccumulator::default();
            gathered.add(first)?;
            let mut decoding: VecDeque<(String, JoinHandle<Result<ListPage, RequestError>>)> =
                VecDeque::new();
            for _ in 1..MAX_PAGES {
                while decoding.len() >= if next.is_some() { MAX_DECODING_PAGES } else { 1 }
                    && let Some((path, page)) = decoding.pop_front()
                {
                    let page = match page.await {
                        Ok(Ok(page)) => page,
                        // The truncation only showed during background decoding, so fetch the page
                        // again.
                        Ok(Err(RequestError::Truncated(_))) => {
                            self.get_with_retries(&path, || ListDecoder::new(kind)).await?
                        }
                        Ok(Err(fault)) => return Err(fault),
                        Err(error) => return Err(RequestError::Malformed(error.to_string())),
                    };
                    if decoding.is_empty() {
                        next.clone_from(&page.continue_token);
                    }
                    gathered.add(page)?;
                }
                let Some(token) = next else {
                    let objects = gathered.count;
                    self.record_stats(&base, &RequestStats { objects, ..RequestStats::default() });
                    if selector.is_none() {
                        gathered.list.record_coverage(kind, scope.clone(), Ok(()));
                    }
                    return Ok(gathered.list);
                };
                let path = format!("{base}&continue={}", percent_encode(&token));
                let begun =
                    match self.get_with_retries(&path, || BackgroundDecoder::new(kind)).await {
                        Ok(begun) => begun,
                        // The 410 response offers a token to continue at a newer resource version.
                        // That could miss objects that moved in between, so restart instead.
                        Err(fault) if fault.response_with_status(StatusCode::GONE).is_some() => {
                            if restarts == MAX_RESTARTS {
                                let message = format!(
                                    "the list expired before its last page, {} times",
                                    restarts + 1
                                );
                                return Err(RequestError::Malformed(message));
                            }
                            restarts += 1;
                            continue 'anew;
                        }
                        Err(fault) => return Err(fault),
                    };
                decoding.push_back((path, begun.page));
                next = begun.token.await.unwrap_or_default();
                if next.as_ref() == Some(&token) {
                    return Err(RequestError::Malformed(
                        "the server repeats a continue token, so the list would never end"
                            .to_owned(),
                    ));
                }
            }
            return Err(RequestError::Malformed(format!(
                "the list does not end after {MAX_PAGES} pages"
            )));
        }
    }

    /// Sends a GET request, and retries transient failures.
    async fn get_with_retries<R: BodyReceiver>(
        &self,
        path: &str,
        receiver: impl Fn() -> R,
    ) -> Result<R::Output, RequestError> {
        let mut attempt = 0;
        loop {
            let fault = match self.send(ReadOnlyRequest::Get(path), receiver()).await {
                Ok(output) => return Ok(output),
                Err(fault) => fault,
            };
            match fault.retry_delay(attempt, self.retry_backoff, self.server_reached()) {
                Some(pause) if attempt < MAX_RETRIES => tokio::time::sleep(pause).await,
                _ => return Err(fault),
            }
            attempt += 1;
        }
    }

    /// Sends one request and reads the whole response, within the request timeout.
    async fn send<R: BodyReceiver>(
        &self,
        sent: ReadOnlyRequest<'_>,
        receiver: R,
    ) -> Result<R::Output, RequestError> {
        let started = Instant::now();
        let mut seen = (None, 0);
        let path = sent.path();
        let exchange = self.exchange(sent, receiver, &mut seen);
        let result = match self.connection.timeout {
            Some(limit) => tokio::time::timeout(limit, exchange)
                .await
                .unwrap_or(Err(RequestError::Timeout(limit))),
            None => exchange.await,
        };
        let (status, bytes) = seen;
        self.request_count.fetch_add(1, Ordering::Relaxed);
        self.bytes_received.fetch_add(bytes, Ordering::Relaxed);
        let (requests, time) = (1, started.elapsed());
        self.record_stats(path, &RequestStats { requests, bytes, time, ..RequestStats::default() });
        if self.verbosity > 0 {
            let status = status
                .map_or_else(|| "no answer".to_owned(), |status: StatusCode| status.to_string());
            let milliseconds = time.as_millis();
            crate::tell!(
                "{} {}{path} {status}, {bytes} bytes in {milliseconds} ms",
                sent.method(),
                self.connection.server
            );
        }
        result
    }

    async fn exchange<R: BodyReceiver>(
        &self,
        sent: ReadOnlyRequest<'_>,
        mut receiver: R,
        seen: &mut (Option<StatusCode>, u64),
    ) -> Result<R::Output, RequestError> {
        let agent = concat!("kubectl-gpustack_ha/", env!("CARGO_PKG_VERSION"));
        let request = sent
            .http_request(|request| {
                request
                    .header(header::ACCEPT, receiver.accept_header())
                    .header(header::USER_AGENT, agent)
            })
            .map_err(|error| {
                RequestError::Malformed(format!("cannot ask for {}: {error}", sent.path()))
            })?;
        let response = self
            .connection
            .client
            .send(request)
            .await
            .map_err(|error| RequestError::Connect(self.connection.transport_error(&error)))?;
        let status = response.status();
        seen.0 = Some(status);
        if let Some(date) = http_date(response.headers()) {
            self.date.get_or_init(|| date);
        }
        let (head, mut body) = response.into_parts();
        if !status.is_success() {
            return Err(self
                .error_from_response(status, &head.headers, &mut body, &mut seen.1)
                .await);
        }
        if !["application/json", MEDIA_TYPE].contains(&media_type(&head.headers).as_str()) {
            let sent = head.headers.get(header::CONTENT_TYPE).map_or_else(
                || "no content type".into(),
                |value| String::from_utf8_lossy(value.as_bytes()),
            );
            let message = format!("it answers {} instead of JSON", sanitize(&sent));
            return Err(self.not_an_api_server(message));
        }
        self.server_reached.store(true, Ordering::Relaxed);
        while let Some(frame) = body.frame().await {
            let frame = frame.map_err(|error| RequestError::Truncated(root_cause(&error)))?;
            if let Ok(data) = frame.into_data() {
                seen.1 += data.len() as u64;
                receiver.push_chunk(&data).map_err(RequestError::Malformed)?;
            }
        }
        receiver.finish()
    }

    /// Converts a non-2xx response into a fault.
    async fn error_from_response(
        &self,
        status: StatusCode,
        headers: &HeaderMap,
        body: &mut Body,
        bytes: &mut u64,
    ) -> RequestError {
        #[derive(Deserialize)]
        struct Status {
            #[serde(default)]
            kind: String,
            message: Option<String>,
            details: Option<Details>,
        }
        #[derive(Deserialize)]
        struct Details {
            name: Option<String>,
            #[serde(default)]
            causes: Vec<Cause>,
        }
        #[derive(Deserialize)]
        struct Cause {
            #[serde(default)]
            reason: String,
        }
        let mut text = Vec::new();
        while let Some(Ok(frame)) = body.frame().await {
            if let Ok(data) = frame.into_data() {
                *bytes += data.len() as u64;
                text.extend_from_slice(&data);
            }
            if text.len() > MAX_DOCUMENT_BYTES {
                break;
            }
        }
        // Pod requests accept protobuf, so their errors may be protobuf too.
        let from_api_server = match binary::decode_object::<Status>(&STATUS, &text) {
            Some((kind, answer)) => Some(Status { kind, ..answer }),
            None => serde_json::from_slice::<Status>(&text).ok(),
        };
        let from_api_server = from_api_server.filter(|answer| answer.kind == "Status");
        let named = from_api_server
            .as_ref()
            .and_then(|answer| answer.details.as_ref()?.name.as_ref())
            .is_some_and(|name| !name.is_empty());
        // `k8s.io/api/policy/v1/types.go`, DisruptionBudgetCause
        let budget = from_api_server
            .iter()
            .filter_map(|answer| answer.details.as_ref())
            .flat_map(|details| &details.causes)
            .any(|cause| cause.reason == "DisruptionBudget");
        let message = match &from_api_server {
            Some(Status { message: Some(message), .. }) => sanitize(message),
            _ if text.is_empty() => "nothing more".to_owned(),
            _ => sanitize(&String::from_utf8_lossy(&text)),
        };
        let server = || self.connection.server.clone();
        if status == StatusCode::UNAUTHORIZED {
            return RequestError::Connect(ConnectError::Unauthorized {
                server: server(),
                credential: self.connection.credential.clone(),
                message,
            });
        }
        if status == StatusCode::FORBIDDEN
            && from_api_server.is_some()
            && message.contains("cannot impersonate")
        {
            return RequestError::Connect(ConnectError::Impersonation {
                server: server(),
                message,
            });
        }
        if status.is_redirection() || message.contains("HTTP request to an HTTPS server") {
            return self.not_an_api_server(format!("it answers {status}: {message}"));
        }
        if from_api_server.is_some() {
            self.server_reached.store(true, Ordering::Relaxed);
        }
        let retry_after = headers
            .get(header::RETRY_AFTER)
            .and_then(|value| value.to_str().ok()?.trim().parse().ok())
            .map(Duration::from_secs);
        let from_api_server = from_api_server.is_some();
        RequestError::Refused(ErrorResponse {
            status,
            message,
            from_api_server,
            names_object: named,
            blocked_by_pdb: budget,
            retry_after,
        })
    }

    /// Returns the fault for a response that is not from an API server. It is fatal before the
    /// first valid response, and fails only the current list afterwards.
    fn not_an_api_server(&self, message: String) -> RequestError {
        if self.server_reached() {
            RequestError::Malformed(message)
        } else {
            RequestError::Connect(ConnectError::NotKubernetes {
                server: self.connection.server.clone(),
                message,
            })
        }
    }

    /// Returns whether an API server has responded and accepted the credentials.
    fn server_reached(&self) -> bool {
        self.server_reached.load(Ordering::Relaxed)
    }
}

/// The accumulated pages of one list.
#[derive(Default)]
struct PageAccumulator {
    list: Listings,
    count: u64,
    empty: u32,
}

impl PageAccumulator {
    fn add(&mut self, page: ListPage) -> Result<(), RequestError> {
        self.list.merge(page.objects);
        self.count += page.count as u64;
        self.empty = if page.count == 0 { self.empty + 1 } else { 0 };
        if self.empty == MAX_EMPTY_PAGES {
            let message =
                format!("the server sends empty pages without end ({MAX_EMPTY_PAGES} in a row)");
            return Err(RequestError::Malformed(message));
        }
        Ok(())
    }
}

/// Returns the `Content-Type` in lowercase, without parameters.
fn media_type(headers: &HeaderMap) -> String {
    let media =
        headers.get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok()).unwrap_or_default();
    media.split(';').next().unwrap_or_default().trim().to_ascii_lowercase()
}

fn http_date(headers: &HeaderMap) -> Option<Timestamp> {
    let text = headers.get(header::DATE)?.to_str().ok()?;
    jiff::fmt::rfc2822::parse(text).ok().map(|zoned| zoned.timestamp())
}

/// Returns the sanitized message of the innermost error.
fn root_cause(error: &(dyn std::error::Error + 'static)) -> String {
    let last = std::iter::successors(Some(error), |error: &&(dyn std::error::Error + 'static)| {
        (*error).source()
    })
    .last();
    sanitize(&last.map(ToString::to_string).unwrap_or_default())
}

#[cfg(test)]
mod tests;
