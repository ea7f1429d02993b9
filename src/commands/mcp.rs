//! `mcp`: serves the read-only commands as Model Context Protocol tools over stdio.
//!
//! A tool call is converted to a command line and run like one. The parser accepts only read-only
//! commands. `protocol` has the framing and the versions, `arguments` the parameters of the tools.

mod arguments;
mod protocol;

use std::ffi::OsString;
use std::io::{self, IsTerminal, Write};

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

use arguments::{Form, Parameter};
use protocol::{Frame, Message, Request, RpcError};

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
    takes: &'static [Parameter],
    /// Command line for a call without arguments.
    all: &'static [&'static str],
    /// Command line for a call with arguments.
    some: &'static [&'static str],
}

const NODES: Parameter = Parameter { name: "nodes", about: "Names of nodes", form: Form::Names };

const CODE: Parameter = Parameter { name: "code", about: "Code of a finding", form: Form::Name };

/// The tool that answers from the documentation, without reading the cluster.
const EXPLAIN: &str = "explain";

const TOOLS: &[Tool] = &[
    Tool {
        name: "drain_preflight",
        about: "What kubectl drain of these nodes, all in one drain, would do: verdict, what goes \
            down, the way out and its cost. Without nodes, each node of the cluster as if drained \
            alone.",
        takes: &[NODES],
        all: &["drain-preflight", "--each"],
        some: &["drain-preflight"],
    },
    Tool {
        name: "drain_plan",
        about: "In which order to drain these nodes, or all, and which together.",
        takes: &[NODES],
        all: &["drain-plan"],
        some: &["drain-plan"],
    },
    Tool {
        name: "rollout_preflight",
        about: "Whether a restart or a new image of these workloads would finish or stall, and what \
            goes down. Without workloads, each one of the cluster on its own.",
        takes: &[Parameter {
            name: "workloads",
            about: "Workloads as KIND/NAME, such as deployment/web, in any namespace.",
            form: Form::Names,
        }],
        all: &["rollout-preflight", "-A"],
        some: &["rollout-preflight", "-A"],
    },
    Tool {
        name: "node_failure",
        about: "What goes down if these nodes fail without warning, for how long, and what to do. \
            Without nodes, each node of the cluster as if it failed alone.",
        takes: &[NODES],
        all: &["node-failure", "--each"],
        some: &["node-failure"],
    },
    Tool {
        name: "verify",
        about: "Whether the cluster survives the loss of any one node, check by check.",
        takes: &[],
        all: &["verify"],
        some: &[],
    },
    Tool {
        name: "pdb",
        about: "What each PodDisruptionBudget guards, and what it allows.",
        takes: &[],
        all: &["pdb", "-A"],
        some: &[],
    },
    Tool {
        name: "placement",
        about: "On which nodes the replicas of each workload are, and what a lost node takes.",
        takes: &[],
        all: &["placement", "-A"],
        some: &[],
    },
    Tool {
        name: "gpu",
        about: "Who uses accelerators on these nodes, or all, and where else there is room.",
        takes: &[NODES],
        all: &["gpu"],
        some: &["gpu"],
    },
    Tool {
        name: EXPLAIN,
        about: "What the code of a finding means, such as pdb-blocks-drain, and how to fix it.",
        takes: &[CODE],
        all: &[],
        some: &[],
    },
];

impl Tool {
    /// Returns the tool's entry in the `tools/list` response.
    fn described(&self) -> Value {
        json!({
            "name": self.name,
            "description": self.about,
            "inputSchema": arguments::schema(self.takes),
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
    let unreadable =
        |error| Failure::unreadable(format!("cannot read the requests: {error}"), None);
    while let Some(frame) = protocol::read_frame(&mut io::stdin().lock()).map_err(unreadable)? {
        if let Some(answer) = server.answer(frame).await {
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

impl Server<'_> {
    /// Handles one line of input. Returns `None` if it holds no request.
    async fn answer(&self, frame: Frame) -> Option<Value> {
        match frame {
            Frame::Invalid(error) => Some(error.response(&Value::Null)),
            Frame::Single(message) => self.respond(&message).await,
            Frame::Batch(messages) => {
                let mut responses = Vec::new();
                for message in &messages {
                    responses.extend(self.respond(message).await);
                }
                (!responses.is_empty()).then_some(Value::Array(responses))
            }
        }
    }

    async fn respond(&self, message: &Value) -> Option<Value> {
        match Message::parse(message) {
            Message::OneWay => None,
            Message::Invalid(id, error) => Some(error.response(id)),
            Message::Request(request) => Some(match self.dispatch(&request).await {
                Ok(result) => request.response(result),
                Err(error) => error.response(request.id),
            }),
        }
    }

    async fn dispatch(&self, request: &Request<'_>) -> Result<Value, RpcError> {
        match request.method {
            "initialize" => Ok(request.initialize_result()),
            "server/discover" => Ok(request.discover_result()),
            "ping" => Ok(json!({})),
            "tools/list" => {
                let tools: Vec<Value> = TOOLS.iter().map(Tool::described).collect();
                Ok(request.cacheable(json!({"tools": tools})))
            }
            "tools/call" => {
                let invalid = |message: &str| RpcError::InvalidParams(message.to_owned());
                let tool = TOOLS.iter().find(|tool| request.params["name"] == tool.name);
                let tool = tool.ok_or_else(|| invalid("there is no such tool"))?;
                let arguments = &request.params["arguments"];
                if !arguments.is_object() && !arguments.is_null() {
                    return Err(invalid("the arguments must be an object"));
                }
                // Return failures as tool results, so that the model can correct its call.
                let (text, failed) = match self.call(tool, arguments).await {
                    Ok(text) => (text, false),
                    Err(failure) => (failure.text(), true),
                };
                Ok(json!({"content": [{"type": "text", "text": text}], "isError": failed}))
            }
            _ => Err(RpcError::MethodNotFound),
        }
    }

    async fn call(&self, tool: &Tool, arguments: &Value) -> Result<String, Failure> {
        let names = arguments::validate(tool.takes, arguments)?;
        if tool.name == EXPLAIN {
            let code = code(&names.concat()).map_err(|error| Failure::usage(error, None))?;
            return Ok(explained(code));
        }
        let command = if names.is_empty() { tool.all } else { tool.some };
        let files =
            self.source.filename.iter().flat_map(|file| ["-f".into(), OsString::from(file)]);
        let source: Vec<OsString> =
            files.chain(self.source.complete.then(|| "--complete".into())).collect();
        let words = std::iter::once("gpustack-ha".into())
            .chain(command.iter().map(OsString::from))
            .chain(source.iter().cloned())
            // `--` keeps names supplied by the model from being parsed as flags.
            .chain(["--".into()])
            .chain(names.iter().map(OsString::from));
        let line =
            Line::try_parse_from(words).map_err(|error| Failure::usage(error.to_string(), None))?;
        let page = line.question.page(self.connection).await?;
        let again = ["kubectl", "gpustack-ha"].into_iter().chain(command.iter().copied());
        let again = again.chain(names.iter().map(String::as_str)).map(shell_quote);
        let source = source.iter().map(|word| shell_quote(&word.to_string_lossy()));
        let again: Vec<String> = again.chain(source).chain(self.connection.repeat()).collect();
        Ok(brief::text(&page, WORDS, &again.join(" ")))
    }
}
