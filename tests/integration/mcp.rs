//! Tests `mcp` as a client uses it: one JSON-RPC message per line, with responses matched by id.

use std::io::{BufRead, BufReader, Write};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};

use serde_json::{Value, json};

const BLOCKING_PDB_EXAMPLE: &str = "examples/two-kueue-replicas.yaml";

/// An MCP client and the server process that it talks to.
struct Client {
    server: Child,
    input: ChildStdin,
    output: BufReader<ChildStdout>,
    last_id: u64,
}

impl Client {
    /// Starts the server without a handshake.
    fn start(file: &str) -> Self {
        let mut server = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
            .current_dir(env!("CARGO_MANIFEST_DIR"))
            .args(["mcp", "-f", file, "--complete"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let (input, output) = (server.stdin.take().unwrap(), server.stdout.take().unwrap());
        Self { server, input, output: BufReader::new(output), last_id: 0 }
    }

    fn new(file: &str) -> Self {
        let mut client = Self::start(file);
        let params = json!({"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": {"name": "test", "version": "1"}});
        let response = client.request("initialize", &params);
        assert_eq!(response["result"]["protocolVersion"], "2025-06-18");
        client.send(&json!({"jsonrpc": "2.0", "method": "notifications/initialized"}).to_string());
        client
    }

    fn send(&mut self, line: &str) {
        writeln!(self.input, "{line}").unwrap();
    }

    fn receive(&mut self) -> Value {
        let mut line = String::new();
        self.output.read_line(&mut line).unwrap();
        serde_json::from_str(&line).unwrap()
    }

    fn request(&mut self, method: &str, params: &Value) -> Value {
        self.last_id += 1;
        let id = self.last_id;
        self.send(
            &json!({"jsonrpc": "2.0", "id": id, "method": method, "params": params}).to_string(),
        );
        let answer = self.receive();
        assert_eq!((&answer["id"], &answer["jsonrpc"]), (&json!(id), &json!("2.0")));
        answer
    }

    /// Calls a tool, and returns the text of its result and whether it is an error.
    fn call_tool(&mut self, tool: &str, arguments: &Value) -> (String, bool) {
        let answer = self.request("tools/call", &json!({"name": tool, "arguments": arguments}));
        let result = &answer["result"];
        (result["content"][0]["text"].as_str().unwrap().to_owned(), result["isError"] == true)
    }

    /// Ends the session as clients do: by closing the server's input.
    fn close(mut self) {
        drop(self.input);
        assert!(self.server.wait().unwrap().success());
    }
}

#[test]
fn drain_preflight_returns_the_verdict_and_the_fix() {
    let mut client = Client::new(BLOCKING_PDB_EXAMPLE);
    let (text, failed) = client.call_tool("drain_preflight", &json!({"nodes": ["cp-1"]}));
    assert!(!failed && text.split_whitespace().count() < 300, "{text}");
    for part in [
        "UNSAFE: Draining cp-1 hangs",
        "To drain now:",
        "\nkubectl scale deployment/kueue-controller-manager -n gpustack-system --replicas=3 --current-replicas=2 &&\n",
        "When the work is done:\nkubectl uncordon cp-1",
    ] {
        assert!(text.contains(part), "{part} is not in:\n{text}");
    }
    client.close();
}

#[test]
fn an_answer_opens_with_what_is_broken() {
    let mut client = Client::new("tests/clusters/recorded/delete-at-once.yaml");
    for tool in ["audit", "placement"] {
        let (text, _) = client.call_tool(tool, &json!({}));
        assert!(text.lines().next().unwrap().contains("n1 is NotReady"), "{tool}: {text}");
    }
    client.close();
}

#[test]
fn a_namespace_limits_the_answer() {
    let mut client = Client::new(BLOCKING_PDB_EXAMPLE);
    for tool in ["audit", "rollout_preflight", "pdb", "placement"] {
        let (text, failed) = client.call_tool(tool, &json!({"namespace": "gpustack-system"}));
        assert!(!failed && text.contains("kueue"), "{tool}: {text}");
        let (text, failed) = client.call_tool(tool, &json!({"namespace": "absent"}));
        assert!(failed && text.contains("absent"), "{tool}: {text}");
    }
    let (text, failed) = client.call_tool("audit", &json!({"namespace": "../nodes"}));
    assert!(failed && text.contains("needs the name of one namespace"), "{text}");
    client.close();
}

#[test]
fn every_tool_answers_briefly_and_only_reads() {
    let mut client = Client::new(BLOCKING_PDB_EXAMPLE);
    let listed = client.request("tools/list", &json!({}));
    let tools = listed["result"]["tools"].as_array().unwrap();
    let names: Vec<&str> = tools.iter().map(|tool| tool["name"].as_str().unwrap()).collect();
    assert_eq!(
        names,
        [
            "drain_preflight",
            "drain_plan",
            "audit",
            "rollout_preflight",
            "node_failure",
            "verify",
            "pdb",
            "placement",
            "gpu",
            "explain"
        ]
    );
    for tool in tools {
        assert_eq!(tool["annotations"]["readOnlyHint"], true);
        assert_eq!(tool["inputSchema"]["type"], "object");
        let name = tool["name"].as_str().unwrap();
        let arguments =
            if name == "explain" { json!({"code": "pdb-blocks-drain"}) } else { json!({}) };
        let (text, failed) = client.call_tool(name, &arguments);
        assert!(!failed && text.split_whitespace().count() < 300, "{name}: {text}");
    }
    client.close();
}

#[test]
fn errors_are_reported_and_the_session_continues() {
    let mut client = Client::new(BLOCKING_PDB_EXAMPLE);
    let mut fails = |tool: &str, arguments: Value, part: &str| {
        let (text, failed) = client.call_tool(tool, &arguments);
        assert!(failed && text.contains(part), "{text}");
    };
    fails("drain_preflight", json!({"nodes": ["cp-9"]}), "there is no node cp-9");
    fails(
        "drain_preflight",
        json!({"nodes": ["--explain-rbac"]}),
        "there is no node --explain-rbac",
    );
    fails("drain_preflight", json!({"nodes": [1]}), "by name");
    fails("explain", json!({"code": "pdb-block-drain"}), "pdb-blocks-drain");
    let code = |answer: Value| answer["error"]["code"].as_i64();
    assert_eq!(code(client.request("tools/call", &json!({"name": "drain"}))), Some(-32602));
    assert_eq!(code(client.request("prompts/list", &json!({}))), Some(-32601));
    client.send("{");
    assert_eq!(code(client.receive()), Some(-32700));
    assert_eq!(client.request("ping", &Value::Null)["result"], json!({}));
    client.close();
}

/// Returns the parameters of a request that names its protocol version.
fn with_protocol_version(version: &str, mut params: Value) -> Value {
    params["_meta"] = json!({
        "io.modelcontextprotocol/protocolVersion": version,
        "io.modelcontextprotocol/clientCapabilities": {},
    });
    params
}

#[test]
fn the_current_revision_needs_no_handshake() {
    let mut client = Client::start(BLOCKING_PDB_EXAMPLE);
    let mut result =
        |method, params| client.request(method, &with_protocol_version("2026-07-28", params));
    let discovered = result("server/discover", json!({}))["result"].take();
    let listed = result("tools/list", json!({}))["result"].take();
    let call = json!({"name": "drain_preflight", "arguments": {"nodes": ["cp-3"]}});
    let called = result("tools/call", call)["result"].take();
    assert_eq!(discovered["supportedVersions"][0], "2026-07-28");
    assert_eq!(discovered["capabilities"], json!({"tools": {}}));
    assert_eq!(listed["tools"][0]["name"], "drain_preflight");
    assert!(called["content"][0]["text"].as_str().unwrap().starts_with("SAFE"), "{called}");
    for result in [&discovered, &listed, &called] {
        assert_eq!(result["resultType"], "complete");
        assert_eq!(result["_meta"]["io.modelcontextprotocol/serverInfo"]["name"], "gpustack-ha");
    }
    for result in [&discovered, &listed] {
        assert!(result["ttlMs"].is_u64() && result["cacheScope"] == "public", "{result}");
    }
    assert!(called.get("ttlMs").is_none(), "a verdict must not be cached");
    client.close();
}

#[test]
fn an_unknown_or_incomplete_version_is_rejected() {
    let mut client = Client::start(BLOCKING_PDB_EXAMPLE);
    let error =
        client.request("tools/list", &with_protocol_version("2099-01-01", json!({})))["error"]
            .take();
    assert_eq!(error["code"], -32022);
    assert_eq!(error["data"]["requested"], "2099-01-01");
    assert_eq!(error["data"]["supported"][0], "2026-07-28");
    let version_only = json!({"_meta": {"io.modelcontextprotocol/protocolVersion": "2026-07-28"}});
    assert_eq!(client.request("tools/list", &version_only)["error"]["code"], -32602);
    assert_eq!(client.request("server/discover", &json!({}))["error"]["code"], -32602);
    // A handshake cannot select a revision that has none.
    let opened = client.request("initialize", &json!({"protocolVersion": "2026-07-28"}));
    assert_eq!(opened["result"]["protocolVersion"], "2025-11-25");
    client.close();
}

#[test]
fn invalid_arguments_get_an_error_instead_of_another_answer() {
    let mut client = Client::new(BLOCKING_PDB_EXAMPLE);
    for (tool, arguments, problem, example) in [
        ("drain_preflight", json!({"node": "cp-3"}), "no argument `node`", r#"{"nodes": ["#),
        ("drain_plan", json!({"nodes": ["cp-3"], "force": true}), "no argument `force`", "nodes"),
        ("gpu", json!({"nodes": {"name": "cp-3"}}), "by name", "nodes"),
        ("verify", json!({"nodes": ["cp-3"]}), "no argument `nodes`", "with {}"),
        ("explain", json!({}), "`code` needs a string", r#"{"code": "#),
    ] {
        let (text, failed) = client.call_tool(tool, &arguments);
        assert!(failed && text.contains(problem) && text.contains(example), "{tool}: {text}");
    }
    let positional = json!({"name": "drain_preflight", "arguments": ["cp-3"]});
    assert_eq!(client.request("tools/call", &positional)["error"]["code"], -32602);
    let (text, failed) = client.call_tool("drain_preflight", &json!({"nodes": "cp-3"}));
    assert!(!failed && text.starts_with("SAFE"), "{text}");
    client.close();
}

#[test]
fn a_batch_gets_one_response_for_each_request() {
    let mut client = Client::new(BLOCKING_PDB_EXAMPLE);
    let ping = json!({"jsonrpc": "2.0", "id": "a", "method": "ping"});
    let notification = json!({"jsonrpc": "2.0", "method": "notifications/cancelled"});
    // Notifications alone get no response, so the next line answers the second batch.
    client.send(&json!([notification]).to_string());
    client.send(&json!([ping, notification, 7]).to_string());
    let responses = client.receive();
    assert_eq!(responses.as_array().unwrap().len(), 2);
    assert_eq!(responses[0], json!({"jsonrpc": "2.0", "id": "a", "result": {}}));
    assert_eq!(responses[1]["error"]["code"], -32600);
    for batch in [Vec::new(), vec![ping; 101]] {
        client.send(&json!(batch).to_string());
        assert_eq!(client.receive()["error"]["message"], "a batch must have 1 to 100 messages");
    }
    client.close();
}

#[test]
fn a_malformed_or_oversized_message_does_not_end_the_session() {
    let mut client = Client::new(BLOCKING_PDB_EXAMPLE);
    let ping = r#"{"jsonrpc": "2.0", "id": 1, "method": "ping"}"#;
    let largest = ping.to_owned() + &" ".repeat((4 << 20) - ping.len());
    client.send(&largest);
    assert_eq!(client.receive()["result"], json!({}));
    client.send(&format!("{largest}{ping}"));
    assert_eq!(client.receive()["error"]["message"], "a message can have at most 4 MiB");
    let nested = "[".repeat(100_000);
    for (line, code) in [
        (&b"\xff\xfe"[..], -32700),
        (nested.as_bytes(), -32700),
        (b"\"ping\"", -32600),
        (br#"{"jsonrpc": "2.0", "id": null, "method": "ping"}"#, -32600),
        (br#"{"id": 1, "method": "ping"}"#, -32600),
    ] {
        client.input.write_all(line).unwrap();
        // The blank line is ignored.
        client.send("\n");
        assert_eq!(client.receive()["error"]["code"], code);
    }
    assert_eq!(client.request("ping", &Value::Null)["result"], json!({}));
    client.close();
}
