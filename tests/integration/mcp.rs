//! `mcp`, as an assistant's client speaks to it: a message a line, each request answered by its id.

use std::io::{BufRead, BufReader, Write};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};

use serde_json::{Value, json};

const TIGHT: &str = "examples/two-kueue-replicas.yaml";

/// A client that has begun to speak.
struct Client {
    server: Child,
    input: ChildStdin,
    output: BufReader<ChildStdout>,
    said: u64,
}

impl Client {
    fn new(file: &str) -> Self {
        let mut server = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
            .current_dir(env!("CARGO_MANIFEST_DIR"))
            .args(["mcp", "-f", file, "--complete"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let (input, output) = (server.stdin.take().unwrap(), server.stdout.take().unwrap());
        let mut client = Self { server, input, output: BufReader::new(output), said: 0 };
        let asked = json!({"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": {"name": "test", "version": "1"}});
        let begun = client.ask("initialize", &asked);
        assert_eq!(begun["result"]["protocolVersion"], "2025-06-18");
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

    fn ask(&mut self, method: &str, params: &Value) -> Value {
        self.said += 1;
        let id = self.said;
        self.send(
            &json!({"jsonrpc": "2.0", "id": id, "method": method, "params": params}).to_string(),
        );
        let answer = self.receive();
        assert_eq!((&answer["id"], &answer["jsonrpc"]), (&json!(id), &json!("2.0")));
        answer
    }

    /// The text of a tool's answer, and whether it went wrong.
    fn call(&mut self, tool: &str, arguments: &Value) -> (String, bool) {
        let answer = self.ask("tools/call", &json!({"name": tool, "arguments": arguments}));
        let result = &answer["result"];
        (result["content"][0]["text"].as_str().unwrap().to_owned(), result["isError"] == true)
    }

    /// Ends the session as clients do: by closing the server's input.
    fn end(mut self) {
        drop(self.input);
        assert!(self.server.wait().unwrap().success());
    }
}

#[test]
fn may_i_drain_cp_1() {
    let mut client = Client::new(TIGHT);
    let (text, failed) = client.call("drain_preflight", &json!({"nodes": ["cp-1"]}));
    assert!(!failed && text.split_whitespace().count() < 300, "{text}");
    for part in [
        "UNSAFE: Draining cp-1 hangs",
        "nothing goes down",
        "\nkubectl scale deployment/kueue-controller-manager -n gpustack-system --replicas=3 &&\n",
        "\nkubectl uncordon cp-1\n",
    ] {
        assert!(text.contains(part), "{part} is not in:\n{text}");
    }
    client.end();
}

#[test]
fn every_tool_answers_briefly_and_only_reads() {
    let mut client = Client::new(TIGHT);
    let listed = client.ask("tools/list", &json!({}));
    let tools = listed["result"]["tools"].as_array().unwrap();
    let names: Vec<&str> = tools.iter().map(|tool| tool["name"].as_str().unwrap()).collect();
    assert_eq!(
        names,
        ["drain_preflight", "drain_plan", "verify", "pdb", "placement", "gpu", "explain"]
    );
    for tool in tools {
        assert_eq!(tool["annotations"]["readOnlyHint"], true);
        assert_eq!(tool["inputSchema"]["type"], "object");
        let name = tool["name"].as_str().unwrap();
        let arguments =
            if name == "explain" { json!({"code": "pdb-blocks-drain"}) } else { json!({}) };
        let (text, failed) = client.call(name, &arguments);
        assert!(!failed && text.split_whitespace().count() < 300, "{name}: {text}");
    }
    client.end();
}

#[test]
fn what_goes_wrong_is_told_and_the_session_goes_on() {
    let mut client = Client::new(TIGHT);
    let mut fails = |tool: &str, arguments: Value, part: &str| {
        let (text, failed) = client.call(tool, &arguments);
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
    assert_eq!(code(client.ask("tools/call", &json!({"name": "drain"}))), Some(-32602));
    assert_eq!(code(client.ask("server/discover", &json!({}))), Some(-32601));
    client.send("{");
    assert_eq!(code(client.receive()), Some(-32700));
    assert_eq!(client.ask("ping", &Value::Null)["result"], json!({}));
    client.end();
}
