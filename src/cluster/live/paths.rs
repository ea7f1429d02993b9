//! Builds the URLs of list requests.

use std::borrow::Cow;
use std::fmt::Write as _;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Scope;

use super::PAGE_SIZE;

/// Returns the path and query for the first page of a list.
pub(super) fn list_path(kind: Kind, scope: &Scope, selector: Option<&str>) -> String {
    let mut path = match scope {
        Scope::Namespace(namespace) => kind.list_path(Some(&percent_encode(namespace))),
        Scope::Cluster | Scope::Node(_) => kind.list_path(None),
    };
    // Writing to a string cannot fail.
    let _ = write!(path, "?limit={PAGE_SIZE}");
    if let Scope::Node(node) = scope {
        let _ = write!(path, "&fieldSelector={}", percent_encode(&format!("spec.nodeName={node}")));
    }
    if let Some(selector) = selector {
        let _ = write!(path, "&labelSelector={}", percent_encode(selector));
    }
    path
}

/// Removes the `limit` and `continue` parameters from a path.
pub(super) fn without_pagination(path: &str) -> Cow<'_, str> {
    let Some((path, query)) = path.split_once('?') else {
        return Cow::Borrowed(path);
    };
    let is_pagination = |part: &&str| part.starts_with("limit=") || part.starts_with("continue=");
    let rest: Vec<&str> = query.split('&').filter(|part| !is_pagination(part)).collect();
    match rest.is_empty() {
        true => Cow::Borrowed(path),
        false => Cow::Owned(format!("{path}?{}", rest.join("&"))),
    }
}

/// Percent-encodes a path segment or query value.
pub(super) fn percent_encode(text: &str) -> String {
    const RESERVED: &AsciiSet =
        &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'~').remove(b'.');
    let encoded = utf8_percent_encode(text, RESERVED).to_string();
    // Encode `.` and `..` too, so that a name cannot traverse the path.
    if encoded.bytes().all(|byte| byte == b'.') { encoded.replace('.', "%2E") } else { encoded }
}
