//! `mcp`: serves the read-only commands as Model Context Protocol tools over stdio
//! (`modelcontextprotocol/modelcontextprotocol`, `docs/specification/2025-11-25`).
//!
//! A tool call is converted to a command line and run like one. The parser accepts only read-only
//! commands.

use std::ffi::OsString;
use std::io::{self, BufRead, IsTerminal, Write};

use clap::{Args, Parser};
use serde_json::{Value, json};

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::progress::Progress;
use crate::document::codes::Code;
use crate::document::kubectl::Kubectl;
use crate::render::brief;
use crate::text::shell::shell_quote;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{SourceFlags, code};
use crate::commands::common::{output, rights};
use crate::commands::{Asked, reading};

/// Supported protocol versions, oldest first. All of them start with an `initialize` request.
const VERSIONS: [&str; 4] = ["2024-11-05", "2025-03-26", "2025-06-18", "2025-11-25"];

/// Server instructions sent to the model on initialization.
const INSTRUCTIONS: &str = "Predicts what kubectl drain does to this cluster. Changes nothing. \
    Ask drain_preflight before any drain, cordon, reboot or upgrade of a node, and tell the user \
    the way out that it names.";

/// Word limit of a tool response.
const WORDS: usize = 280;

/// Arguments of `mcp`.
#[derive(Args, Clone, Debug)]
#[command(
    after_help = "In the settings of an assistant:\n  {\"mcpServers\": {\"gpustack-ha\": {\"command\": \
        \"kubectl\", \"args\": [\"gpustack-ha\", \"mcp\"]}}}"
)]
pub struct McpArgs {
    /// Where the objects come from.
    #[command(flatten)]
    pub source: SourceFlags,
}

/// An MCP tool backed by a read-only command.
struct Tool {
    name: &'static str,
    about: &'static str,
    takes: Takes,
    /// Command line for a call without nodes.
    all: &'static [&'static str],
    /// Command line for a call with nodes.
    some: &'static [&'static str],
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Takes {
    Nothing,
    Nodes,
    Code,
}

const TOOLS: [Tool; 7] = [
    Tool {
        name: "drain_preflight",
        about: "What kubectl drain of these nodes, all in one drain, would do: verdict, what goes \
            down, the way out and its cost. Without nodes, each node of the cluster as if drained \
            alone.",
        takes: Takes::Nodes,
        all: &["drain-preflight", "--each"],
        some: &["drain-preflight"],
    },
    Tool {
        name: "drain_plan",
        about: "In which order to drain these nodes, or all, and which together.",
        takes: Takes::Nodes,
        all: &["drain-plan"],
        some: &["drain-plan"],
    },
    Tool {
        name: "verify",
        about: "Whether the cluster survives the loss of any one node, check by check.",
        takes: Takes::Nothing,
        all: &["verify"],
        some: &[],
    },
    Tool {
        name: "pdb",
        about: "What each PodDisruptionBudget guards, and what it allows.",
        takes: Takes::Nothing,
        all: &["pdb", "-A"],
        some: &[],
    },
    Tool {
        name: "placement",
        about: "On which nodes the replicas of each workload are, and what a lost node takes.",
        takes: Takes::Nothing,
        all: &["placement", "-A"],
        some: &[],
    },
    Tool {
        name: "gpu",
        about: "Who uses accelerators on these nodes, or all, and where else there is room.",
        takes: Takes::Nodes,
        all: &["gpu"],
        some: &["gpu"],
    },
    Tool {
        name: "explain",
        about: "What the code of a finding means, such as pdb-blocks-drain, and how to fix it.",
        takes: Takes::Code,
        all: &[],
        some: &[],
    },
];

impl Tool {
    /// Returns the tool's entry in the `tools/list` response.
    fn described(&self) -> Value {
        let (properties, required) = match self.takes {
            Takes::Nothing => (json!({}), json!([])),
            Takes::Nodes => (
                json!({"nodes": {"type": "array", "items": {"type": "string"}, "description": "Names of nodes"}}),
                json!([]),
            ),
            Takes::Code => (
                json!({"code": {"type": "string", "description": "Code of a finding"}}),
                json!(["code"]),
            ),
        };
        json!({
            "name": self.name,
            "description": self.about,
            "inputSchema": {"type": "object", "properties": properties, "required": required, "additionalProperties": false},
            "annotations": {"readOnlyHint": true},
        })
    }
}

/// A question as it is typed.
#[derive(Parser)]
struct Line {
    #[command(subcommand)]
    question: Asked,
}

/// Serves requests until stdin closes, and returns the exit code.
///
/// # Errors
/// Fails if stdin cannot be read or stdout cannot be written.
pub async fn run(args: &McpArgs, connection: &ConnectionFlags) -> Result<u8, Failure> {
    if args.source.explain_rbac {
        let kubectl = Kubectl::new(connection.repeat());
        let namespace = connection.namespace.as_deref();
        return rights::print("mcp", &reading::whole::rights(), namespace, &kubectl);
    }
    if args.source.filename.iter().any(|file| file.as_os_str() == "-") {
        return Err(Failure::usage("standard input is for the assistant: give a file", None));
    }
    if io::stdin().is_terminal() {
        crate::tell!("note: this is for an assistant, see --help; Ctrl-C ends it");
    }
    Progress::forbid();
    let server = Server { source: &args.source, connection };
    for line in io::stdin().lock().lines() {
        let line = line.map_err(|error| {
            Failure::unreadable(format!("cannot read the requests: {error}"), None)
        })?;
        let answer = match serde_json::from_str(&line) {
            Ok(request) => server.answer(&request).await,
            Err(error) => Some(refusal(&Value::Null, -32700, &error.to_string())),
        };
        if let Some(answer) = answer {
            let mut out = io::stdout().lock();
            output::printed(writeln!(out, "{answer}").and_then(|()| out.flush()))?;
        }
    }
    Ok(0)
}

/// Extracts the summary, "When it is raised" and "How to fix it" from a finding's documentation.
fn explained(code: Code) -> String {
    let mut parts = code.page().split("\n## ");
    let means = parts.next().unwrap_or_default();
    let wanted = parts
        .filter(|part| part.starts_with("When it is raised") || part.starts_with("How to fix it"));
    std::iter::once(means).chain(wanted).map(str::trim).collect::<Vec<_>>().join("\n\n")
}

struct Server<'a> {
    source: &'a SourceFlags,
    connection: &'a ConnectionFlags,
}

/// Builds a JSON-RPC error response.
fn refusal(id: &Value, code: i32, message: &str) -> Value {
    json!({"jsonrpc": "2.0", "id": id, "error": {"code": code, "message": message}})
}

impl Server<'_> {
    /// Handles one message. Returns `None` for a notification.
    async fn answer(&self, request: &Value) -> Option<Value> {
        let id = request.get("id")?;
        let params = &request["params"];
        let result = match request["method"].as_str() {
            Some("initialize") => {
                let asked = VERSIONS.iter().find(|version| params["protocolVersion"] == **version);
                json!({
                    "protocolVersion": asked.unwrap_or(&VERSIONS[VERSIONS.len() - 1]),
                    "capabilities": {"tools": {}},
                    "serverInfo": {"name": "gpustack-ha", "version": env!("CARGO_PKG_VERSION")},
                    "instructions": INSTRUCTIONS,
                })
            }
            Some("ping") => json!({}),
            Some("tools/list") => {
                json!({"tools": TOOLS.iter().map(Tool::described).collect::<Vec<_>>()})
            }
            Some("tools/call") => {
                let Some(tool) = TOOLS.iter().find(|tool| params["name"] == tool.name) else {
                    return Some(refusal(id, -32602, "there is no such tool"));
                };
                // Return failures as tool results, so that the model can correct its call.
                let (text, failed) = match self.call(tool, &params["arguments"]).await {
                    Ok(text) => (text, false),
                    Err(failure) => (failure.text(), true),
                };
                json!({"content": [{"type": "text", "text": text}], "isError": failed})
            }
            _ => return Some(refusal(id, -32601, "there is no such method")),
        };
        Some(json!({"jsonrpc": "2.0", "id": id, "result": result}))
    }

    async fn call(&self, tool: &Tool, arguments: &Value) -> Result<String, Failure> {
        if tool.takes == Takes::Code {
            let asked = arguments["code"].as_str().unwrap_or_default();
            let code: Code = code(asked).map_err(|error| Failure::usage(error, None))?;
            return Ok(explained(code));
        }
        let nodes = match (tool.takes, &arguments["nodes"]) {
            (Takes::Nodes, Value::Array(nodes)) => nodes
                .iter()
                .map(|node| node.as_str().map(str::to_owned))
                .collect::<Option<Vec<_>>>()
                .ok_or_else(|| Failure::usage("nodes are given by name", None))?,
            (Takes::Nodes, Value::String(node)) => vec![node.clone()],
            _ => Vec::new(),
        };
        let command = if nodes.is_empty() { tool.all } else { tool.some };
        let files =
            self.source.filename.iter().flat_map(|file| ["-f".into(), OsString::from(file)]);
        let source: Vec<OsString> =
            files.chain(self.source.complete.then(|| "--complete".into())).collect();
        let words = std::iter::once("gpustack-ha".into())
            .chain(command.iter().map(OsString::from))
            .chain(source.iter().cloned())
            // `--` keeps node names supplied by the model from being parsed as flags.
            .chain(["--".into()])
            .chain(nodes.iter().map(OsString::from));
        let line =
            Line::try_parse_from(words).map_err(|error| Failure::usage(error.to_string(), None))?;
        let page = line.question.page(self.connection).await?;
        let again = ["kubectl", "gpustack-ha"].into_iter().chain(command.iter().copied());
        let again = again.chain(nodes.iter().map(String::as_str)).map(shell_quote);
        let source = source.iter().map(|word| shell_quote(&word.to_string_lossy()));
        let again: Vec<String> = again.chain(source).chain(self.connection.repeat()).collect();
        Ok(brief::text(&page, WORDS, &again.join(" ")))
    }
}
