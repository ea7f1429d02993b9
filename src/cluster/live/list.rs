//! Reads one list page by page, and restarts it if its continue token expires.

use std::collections::VecDeque;

use http::StatusCode;
use tokio::task::JoinHandle;

use super::background::BackgroundDecoder;
use super::decode::{ListDecoder, ListPage};
use super::fault::RequestError;
use super::paths::{list_path, percent_encode};
use super::{ApiReader, RequestStats};
use crate::cluster::connect::ConnectError;
use crate::cluster::kinds::Kind;
use crate::cluster::listings::Listings;
use crate::cluster::snapshot::{NotRead, NotReadReason, Scope};

/// Objects per page.
///
/// For each page the API server collects all remaining objects
/// (`k8s.io/apiserver/pkg/storage/cacher/store/store_btree.go`, ListPrefix), so 150,000 pods take
/// twice as long with kubectl's `--chunk-size` of 500. Much larger pages need more client memory,
/// and can exceed `--request-timeout` on a slow connection.
pub(crate) const PAGE_SIZE: usize = 2000;

/// Maximum number of restarts of a list whose continue token expired (after five minutes by
/// default). A list that is this slow is unlikely to succeed on further attempts.
pub(super) const MAX_RESTARTS: u32 = 3;

/// Maximum number of pages per list, as a guard against endless lists. It allows ten million
/// objects, more than an API server can hold.
const MAX_PAGES: u32 = 5000;

/// Number of pages of one list that are decoded concurrently, enough to keep up with a fast server.
const MAX_DECODING_PAGES: usize = 2;

/// Maximum number of consecutive empty pages. Some are normal, when a field selector filters out a
/// whole page.
const MAX_EMPTY_PAGES: u32 = 100;

/// An error from listing one kind.
#[derive(Debug)]
pub(crate) enum ListError {
    /// This list failed, but others may succeed.
    NotRead(NotRead),
    /// The server was never reached, so no list can succeed.
    Connect(ConnectError),
}

impl ApiReader {
    /// Reads all pages of one list. The result covers `scope` only if there is no label selector.
    ///
    /// # Errors
    /// Fails if the list could not be read, or if the server was never reached.
    pub(crate) async fn list(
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

    /// Fetches all pages of a list, and restarts it if the continue token expires.
    async fn read_pages(
        &self,
        kind: Kind,
        scope: &Scope,
        selector: Option<&str>,
    ) -> Result<Listings, RequestError> {
        let base = list_path(kind, scope, selector);
        let mut restarts = 0;
        'restart: loop {
            let first = self.get_with_retries(&base, || ListDecoder::new(kind)).await?;
            let mut next = first.continue_token.clone();
            let mut pages = PageAccumulator::default();
            pages.add(first)?;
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
                    pages.add(page)?;
                }
                let Some(token) = next else {
                    let objects = pages.count;
                    self.record_stats(&base, &RequestStats { objects, ..RequestStats::default() });
                    if selector.is_none() {
                        pages.list.record_coverage(kind, scope.clone(), Ok(()));
                    }
                    return Ok(pages.list);
                };
                let path = format!("{base}&continue={}", percent_encode(&token));
                let pending =
                    match self.get_with_retries(&path, || BackgroundDecoder::new(kind)).await {
                        Ok(pending) => pending,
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
                            continue 'restart;
                        }
                        Err(fault) => return Err(fault),
                    };
                decoding.push_back((path, pending.page));
                next = pending.token.await.unwrap_or_default();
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
}

/// The accumulated pages of one list.
#[derive(Default)]
struct PageAccumulator {
    list: Listings,
    count: u64,
    consecutive_empty: u32,
}

impl PageAccumulator {
    fn add(&mut self, page: ListPage) -> Result<(), RequestError> {
        self.list.merge(page.objects);
        self.count += page.count as u64;
        self.consecutive_empty = if page.count == 0 { self.consecutive_empty + 1 } else { 0 };
        if self.consecutive_empty == MAX_EMPTY_PAGES {
            let message =
                format!("the server sends empty pages without end ({MAX_EMPTY_PAGES} in a row)");
            return Err(RequestError::Malformed(message));
        }
        Ok(())
    }
}
