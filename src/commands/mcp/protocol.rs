//! JSON-RPC framing and protocol versions (`modelcontextprotocol/modelcontextprotocol`,
//! `docs/specification/2026-07-28/basic/`).
//!
//! Up to 2025-11-25, a client opens with `initialize`. Since 2026-07-28 there is no handshake, and
//! every request names its version in `_meta`. The server keeps no state, so it serves both.

use std::io::{self, BufRead, Read};

use serde_json::{Value, json};

/// Versions that a request can name in `_meta`.
const STATELESS_VERSIONS: [&str; 1] = ["2026-07-28"];

/// Versions that `initialize` can select, newest first.
const HANDSHAKE_VERSIONS: [&str; 4] = ["2025-11-25", "2025-06-18", "2025-03-26", "2024-11-05"];

const VERSION_KEY: &str = "io.modelcontextprotocol/protocolVersion";
const CAPABILITIES_KEY: &str = "io.modelcontextprotocol/clientCapabilities";

/// Maximum size of one line. A call that names 5,000 nodes with the longest names has 1.3 MB.
const MAX_MESSAGE_BYTES: usize = 4 << 20;

/// Maximum number of messages in a batch. Each call reads the cluster.
const MAX_BATCH_MESSAGES: usize = 100;

/// How long a client may cache the tools and the server's description. Only an upgrade changes
/// them.
const CACHE_MILLISECONDS: u32 = 3_600_000;

/// Instructions for the model.
const INSTRUCTIONS: &str = "Predicts what kubectl drain does to this cluster. Changes nothing. \
    Ask drain_preflight before any drain, cordon, reboot or upgrade of a node, and tell the user \
    the plan that it names.";

/// A JSON-RPC error.
#[derive(Debug)]
pub(super) enum RpcError {
    Parse(String),
    InvalidRequest(String),
    MethodNotFound,
    InvalidParams(String),
    UnsupportedVersion(String),
}

impl RpcError {
    /// Builds the error response. `id` is null if the request has none that can be read.
    pub(super) fn response(&self, id: &Value) -> Value {
        let error = match self {
            Self::Parse(message) => json!({"code": -32700, "message": message}),
            Self::InvalidRequest(message) => json!({"code": -32600, "message": message}),
            Self::MethodNotFound => json!({"code": -32601, "message": "there is no such method"}),
            Self::InvalidParams(message) => json!({"code": -32602, "message": message}),
            Self::UnsupportedVersion(requested) => json!({
                "code": -32022,
                "message": "unsupported protocol version",
                "data": {"supported": supported_versions(), "requested": requested},
            }),
        };
        json!({"jsonrpc": "2.0", "id": id, "error": error})
    }
}

/// The content of one line of input.
#[derive(Debug)]
pub(super) enum InputFrame {
    Single(Value),
    /// An array of messages, which 2025-03-26 requires servers to accept.
    Batch(Vec<Value>),
    Invalid(RpcError),
}

/// Reads the next line that is not blank. Returns `None` at the end of the input.
pub(super) fn read_frame(input: &mut impl BufRead) -> io::Result<Option<InputFrame>> {
    let mut line = Vec::new();
    while line.trim_ascii().is_empty() {
        line.clear();
        if input.take(MAX_MESSAGE_BYTES as u64 + 1).read_until(b'\n', &mut line)? == 0 {
            return Ok(None);
        }
        if line.len() > MAX_MESSAGE_BYTES && !line.ends_with(b"\n") {
            input.skip_until(b'\n')?;
            let message = format!("a message can have at most {} MiB", MAX_MESSAGE_BYTES >> 20);
            return Ok(Some(InputFrame::Invalid(RpcError::InvalidRequest(message))));
        }
    }
    Ok(Some(match serde_json::from_slice(&line) {
        Ok(Value::Array(batch)) if (1..=MAX_BATCH_MESSAGES).contains(&batch.len()) => {
            InputFrame::Batch(batch)
        }
        Ok(Value::Array(_)) => InputFrame::Invalid(RpcError::InvalidRequest(format!(
            "a batch must have 1 to {MAX_BATCH_MESSAGES} messages"
        ))),
        Ok(message) => InputFrame::Single(message),
        Err(error) => InputFrame::Invalid(RpcError::Parse(error.to_string())),
    }))
}

/// A message, classified by the response that it needs.
#[derive(Debug)]
pub(super) enum RpcMessage<'a> {
    Request(RpcRequest<'a>),
    /// A notification or a response. Neither may be answered.
    OneWay,
    Invalid(&'a Value, RpcError),
}

#[derive(Debug)]
pub(super) struct RpcRequest<'a> {
    pub id: &'a Value,
    pub method: &'a str,
    pub params: &'a Value,
    /// Whether the request uses a version without a handshake.
    stateless: bool,
}

impl<'a> RpcMessage<'a> {
    pub(super) fn parse(message: &'a Value) -> Self {
        let id = message.get("id").filter(|id| id.is_string() || id.is_number());
        let problem = match (message["method"].as_str(), id) {
            (None, _) if message.get("result").or(message.get("error")).is_some() => {
                return Self::OneWay;
            }
            (None, _) => "a request is an object with a method",
            (Some(_), None) if message.get("id").is_none() => return Self::OneWay,
            (Some(_), None) => "the id must be a string or a number",
            (Some(_), Some(_)) if message["jsonrpc"] != "2.0" => "jsonrpc must be \"2.0\"",
            (Some(method), Some(id)) => {
                let params = &message["params"];
                return match is_stateless(method, &params["_meta"]) {
                    Ok(stateless) => Self::Request(RpcRequest { id, method, params, stateless }),
                    Err(error) => Self::Invalid(id, error),
                };
            }
        };
        Self::Invalid(id.unwrap_or(&Value::Null), RpcError::InvalidRequest(problem.to_owned()))
    }
}

/// Validates the `_meta` of a request, and returns whether it uses a version without a handshake.
fn is_stateless(method: &str, meta: &Value) -> Result<bool, RpcError> {
    let is_discovery = method == "server/discover";
    let missing = |key| Err(RpcError::InvalidParams(format!("params._meta needs {key}")));
    match meta[VERSION_KEY].as_str() {
        Some(version) if HANDSHAKE_VERSIONS.contains(&version) => Ok(is_discovery),
        Some(version) if !STATELESS_VERSIONS.contains(&version) => {
            Err(RpcError::UnsupportedVersion(version.to_owned()))
        }
        Some(_) if meta[CAPABILITIES_KEY].is_object() => Ok(true),
        Some(_) => missing(CAPABILITIES_KEY),
        None if is_discovery || meta.get(VERSION_KEY).or(meta.get(CAPABILITIES_KEY)).is_some() => {
            missing(VERSION_KEY)
        }
        None => Ok(false),
    }
}

impl RpcRequest<'_> {
    /// Builds the response, adding the fields that the request's version requires of every result.
    pub(super) fn response(&self, mut result: Value) -> Value {
        if self.stateless {
            result["resultType"] = json!("complete");
            result["_meta"] = json!({"io.modelcontextprotocol/serverInfo": server_info()});
        }
        json!({"jsonrpc": "2.0", "id": self.id, "result": result})
    }

    /// Adds the cache hints to a result that is the same for all clients.
    pub(super) fn with_cache_hints(&self, mut result: Value) -> Value {
        if self.stateless {
            result["ttlMs"] = json!(CACHE_MILLISECONDS);
            result["cacheScope"] = json!("public");
        }
        result
    }

    /// Builds the result of `initialize`, with the requested version or else the newest.
    pub(super) fn initialize_result(&self) -> Value {
        let mut versions = HANDSHAKE_VERSIONS.into_iter();
        let requested = versions.find(|version| self.params["protocolVersion"] == *version);
        json!({
            "protocolVersion": requested.unwrap_or(HANDSHAKE_VERSIONS[0]),
            "capabilities": {"tools": {}},
            "serverInfo": server_info(),
            "instructions": INSTRUCTIONS,
        })
    }

    /// Builds the result of `server/discover`.
    pub(super) fn discover_result(&self) -> Value {
        self.with_cache_hints(json!({
            "supportedVersions": supported_versions(),
            "capabilities": {"tools": {}},
            "instructions": INSTRUCTIONS,
        }))
    }
}

fn supported_versions() -> Vec<&'static str> {
    STATELESS_VERSIONS.into_iter().chain(HANDSHAKE_VERSIONS).collect()
}

fn server_info() -> Value {
    json!({"name": "gpustack-ha", "version": env!("CARGO_PKG_VERSION")})
}
