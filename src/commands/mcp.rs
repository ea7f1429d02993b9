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
use crate::cluster::progress::ProgressLine;
use crate::document::codes::Code;
use crate::document::kubectl::CommandBuilder;
use crate::render::brief;
use crate::text::shell::shell_quote;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{SourceFlags, parse_code};
use crate::commands::common::{output, rbac};
use crate::commands::{ReadOnlySubcommand, reading};

use arguments::{Arguments, Parameter, ParameterType};
use protocol::{InputFrame, RpcError, RpcMessage, RpcRequest};

/// Word limit of a tool response.
const MAX_RESPONSE_WORDS: usize = 280;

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
    description: &'static str,
    parameters: &'static [Parameter],
    /// Command line for a call without arguments.
    default_args: &'static [&'static str],
    /// Command line for a call with arguments.
    args_with_names: &'static [&'static str],
}

const NODES_PARAMETER: Parameter =
    Parameter { name: "nodes", description: "Names of nodes", form: ParameterType::Names };

const WORKLOADS_PARAMETER: Parameter = Parameter {
    name: "workloads",
    description: "Workloads as KIND/NAME, such as deployment/web.",
    form: ParameterType::Names,
};

const NAMESPACE_PARAMETER: Parameter = Parameter {
    name: "namespace",
    description: "The only namespace to report on. All by default.",
    form: ParameterType::Namespace,
};

const CODE_PARAMETER: Parameter =
    Parameter { name: "code", description: "Code of a finding", form: ParameterType::Name };

/// The tool that answers from the documentation, without reading the cluster.
const EXPLAIN_TOOL: &str = "explain";

const TOOLS: &[Tool] = &[
    Tool {
        name: "drain_preflight",
        description: "What kubectl drain of these nodes, all in one drain, would do: verdict, what goes \
            down, the plan and its cost. Without nodes, each node of the cluster as if drained \
            alone.",
        parameters: &[NODES_PARAMETER],
        default_args: &["drain-preflight", "--each"],
        args_with_names: &["drain-preflight"],
    },
    Tool {
        name: "drain_plan",
        description: "In which order to drain these nodes, or all, and which together.",
        parameters: &[NODES_PARAMETER],
        default_args: &["drain-plan"],
        args_with_names: &["drain-plan"],
    },
    Tool {
        name: "audit",
        description: "The worst that any one drain, rollout or node failure does, and which changes \
            prevent the most harm. Without workloads, for the whole cluster.",
        parameters: &[WORKLOADS_PARAMETER, NAMESPACE_PARAMETER],
        default_args: &["audit"],
        args_with_names: &["audit"],
    },
    Tool {
        name: "rollout_preflight",
        description: "Whether a restart or a new image of these workloads would finish or stall, and what \
            goes down. Without workloads, each one of the cluster on its own.",
        parameters: &[WORKLOADS_PARAMETER, NAMESPACE_PARAMETER],
        default_args: &["rollout-preflight", "-A"],
        args_with_names: &["rollout-preflight", "-A"],
    },
    Tool {
        name: "node_failure",
        description: "What goes down if these nodes fail without warning, for how long, and what to do. \
            Without nodes, each node of the cluster as if it failed alone.",
        parameters: &[NODES_PARAMETER],
        default_args: &["node-failure", "--each"],
        args_with_names: &["node-failure"],
    },
    Tool {
        name: "verify",
        description: "Whether the cluster survives the loss of any one node, check by check.",
        parameters: &[],
        default_args: &["verify"],
        args_with_names: &[],
    },
    Tool {
        name: "pdb",
        description: "What each PodDisruptionBudget guards, and what it allows.",
        parameters: &[NAMESPACE_PARAMETER],
        default_args: &["pdb", "-A"],
        args_with_names: &[],
    },
    Tool {
        name: "placement",
        description: "On which nodes the replicas of each workload are, and what a lost node takes.",
        parameters: &[NAMESPACE_PARAMETER],
        default_args: &["placement", "-A"],
        args_with_names: &[],
    },
    Tool {
        name: "gpu",
        description: "Who uses accelerators on these nodes, or all, and where else there is room.",
        parameters: &[NODES_PARAMETER],
        default_args: &["gpu"],
        args_with_names: &["gpu"],
    },
    Tool {
        name: EXPLAIN_TOOL,
        description: "What the code of a finding means, such as pdb-blocks-drain, and how to fix it.",
        parameters: &[CODE_PARAMETER],
        default_args: &[],
        args_with_names: &[],
    },
];

impl Tool {
    /// Returns the tool's entry in the `tools/list` response.
    fn to_json(&self) -> Value {
        json!({
            "name": self.name,
            "description": self.description,
            "inputSchema": arguments::input_schema(self.parameters),
            "annotations": {"readOnlyHint": true},
        })
    }
}

/// A question as it is typed.
#[derive(Parser)]
struct ToolCommandLine {
    #[command(subcommand)]
    subcommand: ReadOnlySubcommand,
}

/// Serves requests until stdin closes, and returns the exit code.
///
/// # Errors
/// Fails if stdin cannot be read or stdout cannot be written.
pub(crate) async fn run(args: &McpArgs, connection: &ConnectionFlags) -> Result<u8, Failure> {
    if args.source.explain_rbac {
        let kubectl = CommandBuilder::new(connection.to_shell_args());
        let namespace = connection.namespace.as_deref();
        return rbac::print_roles("mcp", &reading::all_kinds::permissions(), namespace, &kubectl);
    }
    if args.source.filename.iter().any(|file| file.as_os_str() == "-") {
        return Err(Failure::usage("standard input is for the assistant: give a file", None));
    }
    if io::stdin().is_terminal() {
        crate::tell!("note: this is for an assistant, see --help; Ctrl-C ends it");
    }
    ProgressLine::disable();
    let server = McpServer { source: &args.source, connection };
    let unreadable =
        |error| Failure::unreadable(format!("cannot read the requests: {error}"), None);
    while let Some(frame) = protocol::read_frame(&mut io::stdin().lock()).map_err(unreadable)? {
        if let Some(response) = server.handle_frame(frame).await {
            let mut out = io::stdout().lock();
            output::check_write(writeln!(out, "{response}").and_then(|()| out.flush()))?;
        }
    }
    Ok(0)
}

/// Extracts the summary, "When it is raised" and "How to fix it" from a finding's documentation.
fn explain_code(code: Code) -> String {
    let mut parts = code.explanation().split("\n## ");
    let summary = parts.next().unwrap_or_default();
    let wanted = parts
        .filter(|part| part.starts_with("When it is raised") || part.starts_with("How to fix it"));
    std::iter::once(summary).chain(wanted).map(str::trim).collect::<Vec<_>>().join("\n\n")
}

struct McpServer<'a> {
    source: &'a SourceFlags,
    connection: &'a ConnectionFlags,
}

impl McpServer<'_> {
    /// Handles one line of input. Returns `None` if it holds no request.
    async fn handle_frame(&self, frame: InputFrame) -> Option<Value> {
        match frame {
            InputFrame::Invalid(error) => Some(error.response(&Value::Null)),
            InputFrame::Single(message) => self.respond(&message).await,
            InputFrame::Batch(messages) => {
                let mut responses = Vec::new();
                for message in &messages {
                    responses.extend(self.respond(message).await);
                }
                (!responses.is_empty()).then_some(Value::Array(responses))
            }
        }
    }

    async fn respond(&self, message: &Value) -> Option<Value> {
        match RpcMessage::parse(message) {
            RpcMessage::OneWay => None,
            RpcMessage::Invalid(id, error) => Some(error.response(id)),
            RpcMessage::Request(request) => Some(match self.dispatch(&request).await {
                Ok(result) => request.response(result),
                Err(error) => error.response(request.id),
            }),
        }
    }

    async fn dispatch(&self, request: &RpcRequest<'_>) -> Result<Value, RpcError> {
        match request.method {
            "initialize" => Ok(request.initialize_result()),
            "server/discover" => Ok(request.discover_result()),
            "ping" => Ok(json!({})),
            "tools/list" => {
                let tools: Vec<Value> = TOOLS.iter().map(Tool::to_json).collect();
                Ok(request.with_cache_hints(json!({"tools": tools})))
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
                let (text, failed) = match self.call_tool(tool, arguments).await {
                    Ok(text) => (text, false),
                    Err(failure) => (failure.format_error(), true),
                };
                Ok(json!({"content": [{"type": "text", "text": text}], "isError": failed}))
            }
            _ => Err(RpcError::MethodNotFound),
        }
    }

    async fn call_tool(&self, tool: &Tool, arguments: &Value) -> Result<String, Failure> {
        let Arguments { names, namespace } = arguments::validate(tool.parameters, arguments)?;
        if tool.name == EXPLAIN_TOOL {
            let code = parse_code(&names.concat()).map_err(|error| Failure::usage(error, None))?;
            return Ok(explain_code(code));
        }
        let command = if names.is_empty() { tool.default_args } else { tool.args_with_names };
        let command = Vec::from_iter(
            command.iter().copied().filter(|word| *word != "-A" || namespace.is_none()),
        );
        let scope = namespace.iter().flat_map(|namespace| ["-n", namespace]);
        let connection = ConnectionFlags {
            namespace: namespace.clone().or_else(|| self.connection.namespace.clone()),
            ..self.connection.clone()
        };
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
        let line = ToolCommandLine::try_parse_from(words)
            .map_err(|error| Failure::usage(error.to_string(), None))?;
        let page = line.subcommand.run_to_page(&connection).await?;
        let repeat_command = ["kubectl", "gpustack-ha"].into_iter().chain(command.iter().copied());
        let repeat_command =
            repeat_command.chain(names.iter().map(String::as_str)).chain(scope).map(shell_quote);
        let source = source.iter().map(|word| shell_quote(&word.to_string_lossy()));
        let repeat_command: Vec<String> =
            repeat_command.chain(source).chain(self.connection.to_shell_args()).collect();
        Ok(brief::render(&page, MAX_RESPONSE_WORDS, &repeat_command.join(" ")))
    }
}
