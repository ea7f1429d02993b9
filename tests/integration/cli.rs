//! End-to-end tests of the binary: its standard output, standard error and exit codes.

#[cfg(unix)]
mod pasted;
mod plan_script;

use std::collections::BTreeSet;
use std::fs;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::sync::Arc;

use clap::Parser;
use gpustack_ha::cli::Cli;
use serde_json::Value;
use tempfile::TempDir;

use crate::support::switches;

const TWO_REPLICA_EXAMPLE: &str = "examples/two-kueue-replicas.yaml";
const HA_EXAMPLE: &str = "examples/high-availability.yaml";

/// Builds a command for the binary, isolated from the caller's kubeconfig and terminal.
fn isolated_binary() -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"));
    command.current_dir(env!("CARGO_MANIFEST_DIR")).stdin(Stdio::null());
    for (name, _) in std::env::vars_os() {
        let name = name.to_string_lossy().into_owned();
        if name != "PATH" && name != "SystemRoot" {
            command.env_remove(name);
        }
    }
    command.env("HOME", "/nonexistent").env("RUST_BACKTRACE", "1");
    command
}

fn run(words: &[&str]) -> Output {
    isolated_binary().args(words).output().unwrap()
}

/// Runs `drain-preflight` with these arguments.
fn preflight(words: &[&str]) -> Output {
    run(&[&["drain-preflight"], words].concat())
}

fn stdout_of(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).unwrap()
}

fn stderr_of(output: &Output) -> String {
    String::from_utf8(output.stderr.clone()).unwrap()
}

/// Asserts that standard error has exactly one error, which contains `parts`, and that standard
/// output is empty.
#[track_caller]
fn assert_error(output: &Output, code: i32, parts: &[&str]) {
    let text = stderr_of(output);
    assert_eq!(output.status.code(), Some(code), "{text}");
    assert_eq!(stdout_of(output), "", "{text}");
    assert!(text.starts_with("error: "), "{text}");
    assert_eq!(text.matches("error: ").count(), 1, "{text}");
    assert!(!text.contains("panicked") && !text.contains("backtrace"), "{text}");
    let harmless = |character: char| character == '\n' || !character.is_control();
    assert!(text.chars().all(harmless), "{text:?}");
    for part in parts {
        assert!(text.contains(part), "{part:?} is not in: {text}");
    }
}

/// Asserts this exit code and an empty standard error, and returns standard output.
#[track_caller]
fn assert_output(output: &Output, code: i32) -> String {
    assert_eq!((output.status.code(), stderr_of(output).as_str()), (Some(code), ""));
    let text = stdout_of(output);
    assert!(!text.is_empty());
    text
}

fn preflight_json(words: &[&str]) -> Value {
    serde_json::from_slice(&preflight(&[words, &["-o", "json"]].concat()).stdout).unwrap()
}

struct TempFiles(TempDir);

impl TempFiles {
    fn new() -> Self {
        Self(TempDir::new().unwrap())
    }

    fn path(&self, name: &str) -> String {
        self.0.path().join(name).to_string_lossy().into_owned()
    }

    fn write(&self, name: &str, text: impl AsRef<[u8]>) -> String {
        let path = self.path(name);
        fs::create_dir_all(Path::new(&path).parent().unwrap()).unwrap();
        fs::write(&path, text).unwrap();
        path
    }
}

fn node(name: &str) -> String {
    format!(
        "apiVersion: v1\nkind: Node\nmetadata: {{name: {name}, labels: {{kubernetes.io/hostname: {name}}}}}\n\
         status: {{allocatable: {{cpu: '8', memory: 32Gi, pods: '110'}}, conditions: [{{type: Ready, status: 'True'}}]}}\n---\n"
    )
}

/// Builds a Ready pod of the ReplicaSet `shop-1`.
fn shop_pod(name: &str, node_name: &str) -> String {
    format!(
        "apiVersion: v1\nkind: Pod\nmetadata: {{name: {name}, namespace: web, labels: {{app: shop}}, ownerReferences: \
             [{{apiVersion: apps/v1, kind: ReplicaSet, name: shop-1, uid: r, controller: true}}]}}\n\
             spec: {{nodeName: {node_name}, containers: [{{name: main}}]}}\n\
             status: {{phase: Running, conditions: [{{type: Ready, status: 'True'}}]}}\n---\n"
    )
}

/// Even with `--complete`, missing owners are inferred from their running pods. Missing pods are an
/// error.
#[test]
fn complete_infers_missing_owners_but_requires_pods() {
    let files = TempFiles::new();
    let budget = "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: shop, namespace: web}\n\
                  spec: {minAvailable: 2, selector: {matchLabels: {app: shop}}}\n\
                  status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 2}\n";
    let pods = [node("n1"), node("n2"), shop_pod("a", "n1"), shop_pod("b", "n2")].concat();
    let file = files.write("cluster.yaml", format!("{pods}{budget}"));
    let output = preflight(&["n1", "-f", &file, "--complete"]);
    assert!(
        stdout_of(&output).contains("pdb-blocks-drain") && output.status.code() == Some(1),
        "{}",
        stdout_of(&output)
    );
    let file = files.write("cluster.yaml", pods);
    let output = preflight(&["n1", "-f", &file, "--complete"]);
    let answer = stdout_of(&output);
    let answer = answer.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(answer.contains("assumes that each pod's controller still exists"), "{answer}");
    assert_eq!(output.status.code(), Some(0), "{}", stdout_of(&output));
    let deployment = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: shop, namespace: web}\n\
                      status: {readyReplicas: 2}\n";
    let file = files.write("cluster.yaml", format!("{}{deployment}", node("n1")));
    assert_error(
        &preflight(&["n1", "-f", &file, "--complete"]),
        3,
        &["not the whole cluster", "there are no pods"],
    );
}

/// Builds a Ready pod without a controller, which a drain removes only with `--force`.
fn bare_pod(name: &str, node_name: &str) -> String {
    format!(
        "apiVersion: v1\nkind: Pod\nmetadata: {{name: {name}, namespace: app}}\n\
         spec: {{nodeName: {node_name}, containers: [{{name: main, image: example}}]}}\n\
         status: {{phase: Running, conditions: [{{type: Ready, status: 'True'}}]}}\n---\n"
    )
}

// Bad input

#[test]
fn malformed_files_are_reported_with_a_hint() {
    let files = TempFiles::new();
    let nodes = node("a");
    let cases: Vec<(&str, Vec<u8>, &[&str])> = vec![
        (
            "not-yaml.yaml",
            b"hello: [unclosed\n".to_vec(),
            &["line 1, column 8", "not YAML", "^", "hint: "],
        ),
        (
            "cut.json",
            b"{\"apiVersion\": \"v1\",\n \"kind\": \"No".to_vec(),
            &["line 2, column", "hint: the input is cut"],
        ),
        (
            "cut.yaml",
            b"apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: Node\n  metadata: {name: a}\n"
                .to_vec(),
            &["kind", "hint: "],
        ),
        (
            "cut-quote.yaml",
            b"apiVersion: v1\nkind: \"No".to_vec(),
            &["line 2, column", "not YAML", "hint: "],
        ),
        (
            "tabs.yaml",
            b"apiVersion: v1\nkind: Node\nmetadata:\n\tname: a\n".to_vec(),
            &["line 4, column", "hint: YAML is indented with spaces"],
        ),
        (
            "type.yaml",
            b"apiVersion: v1\nkind: Node\nmetadata: {name: a}\nspec:\n  taints: 5\n".to_vec(),
            &["line 5, column 11", "Node a: spec.taints: expected a list", "hint: "],
        ),
        (
            "broken.yaml",
            format!("{nodes}kind: Node\napiVersion: v1\nmetadata: {{name: b\n---\n{nodes}")
                .into_bytes(),
            &["document 2", "line 8, column 11", "hint: "],
        ),
        (
            "unknown.yaml",
            b"apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a}\n".to_vec(),
            &["Widget (1)", "hint: "],
        ),
        (
            "deep.yaml",
            format!("a: {}", "[".repeat(100_000)).into_bytes(),
            &["line 1, column", "recursion", "hint: "],
        ),
        ("deep.json", "{\"a\":".repeat(100_000).into_bytes(), &["hint: "]),
        ("nul.yaml", b"a\0b".to_vec(), &["line 1, column 2", "0x00", "hint: "]),
        (
            "binary.yaml",
            vec![0x7f, b'E', b'L', b'F', 0xff, 0xfe],
            &["line 1, column", "not text", "hint: "],
        ),
        ("empty.yaml", Vec::new(), &["nothing in it", "hint: "]),
    ];
    for (name, content, parts) in cases {
        let path = files.write(name, content);
        for complete in [&[][..], &["--complete"]] {
            let output = preflight(&[&["a", "-f", &path], complete].concat());
            assert_error(&output, 3, &[&[name], parts].concat());
        }
    }
}

#[test]
fn yaml_alias_expansion_is_limited() {
    let mut text = "a0: &a0 [x, x, x, x, x, x, x, x, x]\n".to_owned();
    for level in 1..12 {
        let below = format!("*a{}", level - 1);
        text.push_str(&format!("a{level}: &a{level} [{}]\n", [below.as_str(); 9].join(", ")));
    }
    let files = TempFiles::new();
    let path = files.write("aliases.yaml", text);
    assert_error(
        &preflight(&["a", "-f", &path]),
        3,
        &["line ", "column ", "aliases (*)", "hint: "],
    );
}

#[test]
fn unreadable_paths_are_reported() {
    let files = TempFiles::new();
    files.write("notes/readme.txt", "hello");
    assert_error(
        &preflight(&["a", "-f", &files.path("notes")]),
        3,
        &["notes", "holds Kubernetes objects", "hint: ", "snapshot"],
    );
    assert_error(
        &preflight(&["a", "-f", &files.path("missing.yaml")]),
        3,
        &["missing.yaml", "no such file"],
    );
    let inside = format!("{}/a.yaml", files.write("file.yaml", "a"));
    assert_error(&preflight(&["a", "-f", &inside]), 3, &["file.yaml/a.yaml"]);
    #[cfg(unix)]
    {
        std::os::unix::fs::symlink("loop.yaml", files.path("loop.yaml")).unwrap();
        assert_error(&preflight(&["a", "-f", &files.path("loop.yaml")]), 3, &["loop.yaml"]);
        // Root can read the file despite its mode.
        use std::os::unix::fs::PermissionsExt;
        let path = files.write("secret.yaml", node("a"));
        fs::set_permissions(&path, fs::Permissions::from_mode(0o0)).unwrap();
        if fs::read(&path).is_err() {
            assert_error(&preflight(&["a", "-f", &path]), 3, &["secret.yaml", "permission"]);
        }
    }
}

#[test]
fn invalid_node_selections_are_usage_errors() {
    assert_error(
        &preflight(&["cp1", "-f", TWO_REPLICA_EXAMPLE]),
        2,
        &["there is no node cp1", "did you mean cp-1?"],
    );
    assert_error(
        &preflight(&["gpu-77", "-f", TWO_REPLICA_EXAMPLE]),
        2,
        &["there is no node gpu-77", "cp-1, cp-2, cp-3"],
    );
    assert_error(
        &preflight(&["-f", TWO_REPLICA_EXAMPLE]),
        2,
        &["no node given", "hint: ", "--each", "there are: cp-1, cp-2, cp-3"],
    );
    assert_error(&preflight(&[]), 2, &["no node given", "hint: "]);
    assert_error(
        &preflight(&["--each", "--one-by-one", "-f", TWO_REPLICA_EXAMPLE]),
        2,
        &["--each", "--one-by-one"],
    );
    assert_error(
        &preflight(&["cp-1", "-l", "a=b", "-f", TWO_REPLICA_EXAMPLE]),
        2,
        &["-l", "hint: "],
    );
    assert_error(
        &preflight(&["-l", "a=b", "-f", TWO_REPLICA_EXAMPLE]),
        2,
        &["matches no node", "hint: "],
    );
    assert_error(
        &preflight(&["-l", "a in (", "-f", TWO_REPLICA_EXAMPLE]),
        2,
        &["a in (", "not closed"],
    );
    let files = TempFiles::new();
    let path = files.write("pods.yaml", bare_pod("p", "a"));
    // The node is known from the pod's `nodeName`.
    assert_eq!(preflight(&["a", "-f", &path]).status.code(), Some(1));
    for name in ["node/cp-1", "nodes/cp-1", "no/cp-1"] {
        assert_eq!(
            preflight_json(&[name, "-f", TWO_REPLICA_EXAMPLE, "--complete"])["nodes"],
            serde_json::json!(["cp-1"])
        );
    }
}

/// Runs `--each` on the two-replica example, and returns the exit code and the output.
fn preflight_each(words: &[&str]) -> (Option<i32>, String) {
    let output = preflight(&[&["--each", "--complete", "-f", TWO_REPLICA_EXAMPLE], words].concat());
    (output.status.code(), String::from_utf8(output.stdout).unwrap())
}

#[test]
fn each_node_has_a_row_in_every_format() {
    let (exit, table) = preflight_each(&["--no-headers"]);
    assert_eq!(exit, Some(1));
    let rows = ["cp-1   unsafe", "cp-2   unsafe", "cp-3   safe"]
        .map(|row| table.find(row).unwrap_or_else(|| panic!("{row}: {table}")));
    assert!(rows.is_sorted(), "{table}");
    for format in ["wide", "json", "yaml", "markdown", "html"] {
        let (exit, text) = preflight_each(&["-o", format]);
        assert!(
            exit == Some(1)
                && ["cp-1", "cp-2", "cp-3", "kueue-manager-pdb"]
                    .iter()
                    .all(|word| text.contains(word)),
            "{text}"
        );
    }
    assert_eq!(
        preflight_each(&["-o", "name"]),
        (Some(1), "node/cp-1\nnode/cp-2\nnode/cp-3\n".to_owned())
    );
    assert_eq!(preflight_each(&["cp-3", "-o", "name"]), (Some(0), "node/cp-3\n".to_owned()));
    assert_eq!(
        preflight_each(&["-l", "kubernetes.io/hostname=cp-2", "-o", "name"]),
        (Some(1), "node/cp-2\n".to_owned())
    );
    assert_eq!(preflight_each(&["--accept", "pdb-blocks-drain"]).0, Some(0));
    assert_eq!(preflight_each(&["-l", "no=node"]).0, Some(2));
}

#[test]
fn invalid_flags_are_usage_errors() {
    let wrong: &[(&[&str], &[&str])] = &[
        (&["--accept", "not-assessed"], &["cannot be accepted"]),
        (&["--accept", "pdb-block-drain"], &["did you mean pdb-blocks-drain?"]),
        (&["--accept", "zzzzzzzzzzz"], &["there is no finding code `zzzzzzzzzzz`"]),
        (&["--accept", "leader-moves="], &["name is missing"]),
        (&["--timeout", "5 parsecs"], &["--timeout", "such as 30s, 5m or 1h30m"]),
        (&["--timeout", "10"], &["--timeout", "such as 30s, 5m or 1h30m"]),
        (&["--request-timeout", "soon"], &["--request-timeout", "such as 30s"]),
        (&["--grace-period", "long"], &["--grace-period"]),
        (&["--pod-selector", "a in"], &["--pod-selector", "a in"]),
        (&["-o", "jsn"], &["jsn", "json"]),
        (&["--fail-on", "risk"], &["at-risk"]),
        (&["--colour", "always"], &["--color"]),
    ];
    for (words, parts) in wrong {
        assert_error(
            &preflight(&[&["cp-1", "-f", TWO_REPLICA_EXAMPLE], *words].concat()),
            2,
            parts,
        );
    }
    assert_error(&preflight(&["cp-1", "--complete"]), 2, &["--filename"]);
    assert_error(&run(&["drain-preflght", "cp-1"]), 2, &["drain-preflight"]);
}

// Servers

/// Reads the head of an HTTP request, and responds with `text`.
fn respond(stream: &mut (impl Read + Write), text: &str) {
    let mut head = Vec::new();
    let mut buffer = [0; 1024];
    while !head.windows(4).any(|end| end == b"\r\n\r\n") {
        match stream.read(&mut buffer) {
            Ok(length @ 1..) => head.extend_from_slice(&buffer[..length]),
            _ => return,
        }
    }
    let _ = stream.write_all(text.as_bytes());
    let _ = stream.flush();
}

/// Starts a server on loopback that passes each connection to `handle`, and returns its port.
fn start_server(handle: impl Fn(TcpStream) + Send + 'static) -> u16 {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    std::thread::spawn(move || listener.incoming().flatten().for_each(handle));
    port
}

/// Starts a TLS server with a self-signed certificate for `name`. Returns its port and the
/// certificate.
fn start_tls_server(name: &str) -> (u16, String) {
    let key = rcgen::KeyPair::generate().unwrap();
    let certificate =
        rcgen::CertificateParams::new(vec![name.to_owned()]).unwrap().self_signed(&key).unwrap();
    #[allow(deprecated, reason = "the tool uses ring, too")]
    let config = rustls::ServerConfig::builder_with_provider(Arc::new(
        rustls::crypto::ring::default_provider(),
    ))
    .with_safe_default_protocol_versions()
    .unwrap()
    .with_no_client_auth()
    .with_single_cert(vec![certificate.der().clone()], key.serialize_der().try_into().unwrap())
    .unwrap();
    let config = Arc::new(config);
    let port = start_server(move |stream| {
        let connection = rustls::ServerConnection::new(config.clone()).unwrap();
        respond(
            &mut rustls::StreamOwned::new(connection, stream),
            "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}",
        );
    });
    (port, certificate.pem())
}

/// Builds a kubeconfig with one context, `prod`, for this server and user.
fn kubeconfig(server: &str, user: &str) -> String {
    format!(
        "apiVersion: v1\nkind: Config\ncurrent-context: prod\n\
         clusters: [{{name: prod, cluster: {{server: '{server}'}}}}]\n\
         users: [{{name: admin, user: {user}}}]\n\
         contexts: [{{name: prod, context: {{cluster: prod, user: admin}}}}]\n"
    )
}

#[test]
fn unreachable_servers_are_reported() {
    let closed = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
    assert_error(
        &preflight(&["a", "-s", &format!("https://{closed}")]),
        3,
        &[&closed.to_string(), "refused", "hint: "],
    );
    let held = std::sync::Mutex::new(Vec::new());
    let silent = start_server(move |stream| held.lock().unwrap().push(stream));
    assert_error(
        &preflight(&[
            "a",
            "-s",
            &format!("http://127.0.0.1:{silent}"),
            "--request-timeout",
            "500ms",
        ]),
        3,
        &["127.0.0.1", "hint: ", "--request-timeout"],
    );
}

#[test]
fn expired_credential_is_reported_without_the_token() {
    let body = r#"{"kind":"Status","apiVersion":"v1","status":"Failure","message":"Unauthorized","reason":"Unauthorized","code":401}"#;
    let text = format!(
        "HTTP/1.1 401 Unauthorized\r\nContent-Type: application/json\r\nConnection: \
            close\r\nContent-Length: {}\r\n\r\n{body}",
        body.len()
    );
    let port = start_server(move |mut stream| respond(&mut stream, &text));
    let files = TempFiles::new();
    let path =
        files.write("config", kubeconfig(&format!("http://127.0.0.1:{port}"), "{token: s3cret}"));
    let output = preflight(&["a", "--kubeconfig", &path]);
    assert_error(&output, 3, &["127.0.0.1", "hint: "]);
    assert!(!stderr_of(&output).contains("s3cret"));
}

#[test]
fn untrusted_or_mismatched_certificate_is_rejected() {
    let (port, certificate) = start_tls_server("other.example");
    let address = format!("https://127.0.0.1:{port}");
    let (_, stranger) = start_tls_server("other.example");
    let files = TempFiles::new();
    let own = files.write("own.crt", certificate);
    let stranger = files.write("stranger.crt", stranger);
    assert_error(
        &preflight(&["a", "-s", &address, "--certificate-authority", &own]),
        3,
        &[&address, "hint: ", "--tls-server-name"],
    );
    assert_error(
        &preflight(&["a", "-s", &address, "--certificate-authority", &stranger]),
        3,
        &[&address, "hint: ", "--certificate-authority"],
    );
}

#[test]
fn unusable_kubeconfig_is_reported() {
    assert_error(
        &preflight(&["a"]),
        3,
        &["no kubeconfig", "/nonexistent/.kube/config", "hint: ", "-f"],
    );
    let files = TempFiles::new();
    let missing = files.path("missing");
    let output = preflight(&["a", "--kubeconfig", &missing]);
    assert_error(&output, 3, &[&missing, "hint: "]);
    assert_eq!(stderr_of(&output).to_lowercase().matches("no such file").count(), 1);
    let broken = files.write("broken", "clusters: [\n");
    assert_error(
        &preflight(&["a", "--kubeconfig", &broken]),
        3,
        &[&broken, "hint: ", &format!("kubectl --kubeconfig {broken} config view")],
    );
    let plugin = "{exec: {apiVersion: client.authentication.k8s.io/v1, command: no-such-plugin, \
        interactiveMode: Never}}";
    let plugin = files.write("plugin", kubeconfig("https://127.0.0.1:1", plugin));
    assert_error(
        &preflight(&["a", "--kubeconfig", &plugin]),
        3,
        &["no-such-plugin", "hint: install"],
    );
    assert_error(
        &preflight(&["a", "--kubeconfig", &plugin, "--context", "prd"]),
        3,
        &["prd", "did you mean \"prod\"?"],
    );
}

// Input forms

#[test]
fn all_input_forms_give_the_same_result() {
    let expected = assert_output(
        &preflight(&["cp-1", "-f", TWO_REPLICA_EXAMPLE, "--complete", "-o", "json"]),
        1,
    );
    let text = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(TWO_REPLICA_EXAMPLE))
        .unwrap();
    let files = TempFiles::new();
    let (first, second) = text.split_at(text.rfind("\n---\n").unwrap() + 1);
    let first = files.write("dir/1.yaml", first);
    let second = files.write("dir/sub/2.yml", second);

    let windows: Vec<u8> = format!("\u{feff}{}", text.replace('\n', "\r\n"))
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    for bytes in [text.as_bytes(), &windows] {
        let mut stdin = isolated_binary()
            .args(["drain-preflight", "cp-1", "-f", "-", "--complete", "-o", "json"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        stdin.stdin.take().unwrap().write_all(bytes).unwrap();
        assert_eq!(assert_output(&stdin.wait_with_output().unwrap(), 1), expected);
    }

    let output_for = |words: &[&str]| {
        assert_output(&preflight(&[&["cp-1", "--complete", "-o", "json"], words].concat()), 1)
    };
    assert_eq!(output_for(&["-f", &files.path("dir")]), expected);
    assert_eq!(output_for(&["-f", &first, "-f", &second]), expected);
    assert_eq!(output_for(&["--filename", TWO_REPLICA_EXAMPLE, "-f", &first]), expected);

    let script = format!(
        "'{}' drain-preflight cp-1 -f <(cat '{first}') -f <(cat '{second}') --complete -o json",
        env!("CARGO_BIN_EXE_kubectl-gpustack_ha")
    );
    if let Ok(output) = Command::new("bash").args(["-c", &script]).output() {
        assert_eq!(assert_output(&output, 1), expected);
    }
}

#[test]
#[cfg(unix)]
fn closed_stdout_is_not_an_error() {
    for format in ["table", "wide", "json", "yaml", "name", "markdown", "html"] {
        let (reader, writer) = std::io::pipe().unwrap();
        drop(reader);
        let output = isolated_binary()
            .args([
                "drain-preflight",
                "cp-1",
                "-f",
                TWO_REPLICA_EXAMPLE,
                "--complete",
                "-o",
                format,
            ])
            .stdout(writer)
            .stderr(Stdio::piped())
            .spawn()
            .unwrap()
            .wait_with_output()
            .unwrap();
        assert_eq!((output.status.code(), stderr_of(&output).as_str()), (Some(1), ""), "{format}");
    }
}

// Output

#[test]
fn every_format_has_the_same_verdict() {
    let base = ["cp-1", "-f", TWO_REPLICA_EXAMPLE, "--complete"];
    let output_for =
        |format: &str| assert_output(&preflight(&[&base[..], &["-o", format]].concat()), 1);
    let document: Value = serde_json::from_str(&output_for("json")).unwrap();
    let yaml: Value = serde_yaml::from_str(&output_for("yaml")).unwrap();
    assert_eq!(document, yaml);
    assert_eq!(document["verdict"], "unsafe");
    assert_eq!(output_for("table"), assert_output(&preflight(&base), 1));
    assert!(output_for("table").starts_with("UNSAFE "));
    assert!(output_for("wide").starts_with("UNSAFE "));
    assert!(
        output_for("wide").contains("gpustack-operator-model-manager"),
        "wide shows the pods that stay, too"
    );
    assert!(
        output_for("markdown").starts_with("## Drain of cp-1\n\n**UNSAFE** Draining cp-1 hangs. ")
    );
    assert!(
        output_for("html").starts_with("<!doctype html>\n")
            && output_for("html").contains(">UNSAFE</span>\n<div>\n<p class=\"reason\">Draining ")
    );
    assert_eq!(
        output_for("name"),
        "pod/gpustack-operator-worker-645ff7d7c5-dv2rt\n",
        "the pods that go"
    );
}

/// Returns the first three lines of the preflight of cp-1, joined with single spaces.
fn opening(file: &str) -> String {
    let output = isolated_binary()
        .args(["drain-preflight", "cp-1", "-f", file, "--complete"])
        .env("COLUMNS", "100")
        .output()
        .unwrap();
    // A sentence may wrap onto the next line.
    let text = stdout_of(&output)
        .lines()
        .take_while(|line| !line.is_empty())
        .collect::<Vec<_>>()
        .join(" ");
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn the_opening_says_the_verdict_the_reason_and_what_to_do() {
    let unsafe_ = opening(TWO_REPLICA_EXAMPLE);
    for part in ["UNSAFE", "hangs", "kueue-manager-pdb", "To do:", "to 3 replicas"] {
        assert!(unsafe_.contains(part), "{part:?} is not in {unsafe_}");
    }
    let safe = opening(HA_EXAMPLE);
    for part in ["SAFE", "finishes", "Kueue's webhook keeps 2 of 3 endpoints", "NFS controller"] {
        assert!(safe.contains(part), "{part:?} is not in {safe}");
    }
}

/// Returns the preflight of cp-1 with extra arguments and an optional environment variable.
fn output_with(words: &[&str], variable: Option<(&str, &str)>) -> String {
    let mut command = isolated_binary();
    command
        .args(["drain-preflight", "cp-1", "-f", TWO_REPLICA_EXAMPLE, "--complete"])
        .args(words)
        .envs(variable);
    assert_output(&command.output().unwrap(), 1)
}

#[test]
fn colors_follow_flags_and_environment() {
    assert!(output_with(&[], None).contains("REPLACEMENT"));

    assert!(!output_with(&[], None).contains('\x1b'), "a pipe gets no colours");
    assert!(output_with(&["--color", "always"], None).contains('\x1b'));
    assert!(
        output_with(&["--color", "always"], Some(("NO_COLOR", "1"))).contains('\x1b'),
        "a flag outranks the environment"
    );
    assert!(!output_with(&[], Some(("NO_COLOR", "1"))).contains('\x1b'));
    assert!(!output_with(&["--color", "never"], Some(("CLICOLOR_FORCE", "1"))).contains('\x1b'));
    assert!(output_with(&["--ascii"], Some(("COLUMNS", "60"))).is_ascii());
}

#[test]
fn no_line_is_wider_than_the_terminal() {
    for columns in [60, 80, 100, 200] {
        for file in [TWO_REPLICA_EXAMPLE, HA_EXAMPLE] {
            let output = isolated_binary()
                .args(["drain-preflight", "cp-1", "-f", file])
                .env("COLUMNS", columns.to_string())
                .output()
                .unwrap();
            for line in stdout_of(&output)
                .lines()
                .filter(|line| !line.contains("kubectl") && !line.contains(".k8s.io"))
            {
                assert!(line.chars().count() <= columns, "{columns}: {line}");
            }
        }
    }
}

#[test]
fn exit_codes_follow_the_verdict() {
    let code = |words: &[&str]| preflight(words).status.code();
    assert_eq!(code(&["cp-1", "-f", HA_EXAMPLE, "--complete"]), Some(0));
    assert_eq!(code(&["cp-1", "-f", TWO_REPLICA_EXAMPLE, "--complete"]), Some(1));
    assert_eq!(code(&["cp-1", "-f", HA_EXAMPLE]), Some(3));
    assert_eq!(
        code(&["cp-1", "-f", HA_EXAMPLE, "--fail-on", "unsafe"]),
        Some(3),
        "unknown is never 0"
    );
    assert_eq!(
        code(&["cp-1", "-f", TWO_REPLICA_EXAMPLE, "--complete", "--fail-on", "unsafe"]),
        Some(1)
    );
    let files = TempFiles::new();
    let bare = files.write("bare.yaml", node("a") + &node("b") + &bare_pod("p", "a"));
    let refused = ["a", "-f", &bare, "--complete"];
    assert_eq!(preflight_json(&refused)["verdict"], "unsafe");
    let forced = [&refused[..], &["--force"]].concat();
    assert_eq!(preflight_json(&forced)["verdict"], "at-risk");
    assert_eq!(code(&forced), Some(1));
    assert_eq!(code(&[&forced[..], &["--fail-on", "unsafe"]].concat()), Some(0));
    assert_eq!(code(&[&forced[..], &["--accept", "unmanaged-pod"]].concat()), Some(0));
    assert_eq!(code(&[&forced[..], &["--accept", "unmanaged-pod=app/p"]].concat()), Some(0));
    assert_eq!(
        code(&[&forced[..], &["--accept", "leader-moves,unmanaged-pod=app/p"]].concat()),
        Some(0)
    );
    assert_eq!(code(&[&forced[..], &["--accept", "unmanaged-pod=other/p"]].concat()), Some(1));
    assert!(
        preflight_json(&[&forced[..], &["--accept", "unmanaged-pod"]].concat())["findings"][0]["accepted"]
            .as_bool()
            .unwrap()
    );
}

#[test]
fn an_accept_that_matches_nothing_is_noted() {
    for command in [&["drain-preflight", "cp-1"][..], &["drain-preflight", "--each"], &["pdb"]] {
        let output = run(&[
            command,
            &["-f", TWO_REPLICA_EXAMPLE, "--complete", "--accept", "pdb-stale=x/y,orphaned-pod"],
        ]
        .concat());
        assert_eq!(
            stderr_of(&output),
            "note: --accept pdb-stale=x/y matches no finding\nnote: --accept orphaned-pod matches \
                no finding\n"
        );
        assert!(!stdout_of(&output).is_empty());
    }
    assert_output(
        &preflight(&[
            "cp-1",
            "-f",
            TWO_REPLICA_EXAMPLE,
            "--complete",
            "--accept",
            "pdb-blocks-drain",
        ]),
        0,
    );
}

#[test]
fn it_is_always_a_dry_run() {
    let expected = assert_output(&preflight(&["cp-1", "-f", TWO_REPLICA_EXAMPLE, "--complete"]), 1);
    for flag in ["--dry-run", "--dry-run=client"] {
        assert_eq!(
            assert_output(&preflight(&["cp-1", flag, "-f", TWO_REPLICA_EXAMPLE, "--complete"]), 1),
            expected
        );
    }
    // A server-side dry run is not possible with files.
    let output = preflight(&["cp-1", "--dry-run=server", "-f", TWO_REPLICA_EXAMPLE, "--complete"]);
    assert_eq!((output.status.code(), stdout_of(&output)), (Some(1), expected.clone()));
    assert!(
        stderr_of(&output).starts_with("note: files have no API server"),
        "{}",
        stderr_of(&output)
    );
    let output = preflight(&["cp-1", "--dry-run=none", "-f", TWO_REPLICA_EXAMPLE, "--complete"]);
    assert_eq!((output.status.code(), stdout_of(&output)), (Some(1), expected));
}

fn output_with_non_ascii_context(path: &str, words: &[&str]) -> String {
    assert_output(
        &preflight(&[&["a", "-f", path, "--complete", "--context", "größer"], words].concat()),
        0,
    )
}

#[test]
fn suggested_commands_preserve_names() {
    let files = TempFiles::new();
    let path = files.write("nodes.yaml", node("a") + &node("b"));
    assert!(
        output_with_non_ascii_context(&path, &[]).contains("kubectl --context 'größer' drain a ")
    );
    for format in ["table", "markdown", "html"] {
        let text = output_with_non_ascii_context(&path, &["--ascii", "-o", format]);
        assert!(
            text.is_ascii()
                && text
                    .replace("&#39;", "'")
                    .contains(r"kubectl --context $'gr\u00f6\u00dfer' drain a "),
            "{text}"
        );
    }
    let flag = files.write("flag.yaml", node("--all") + &node("b"));
    assert_error(
        &preflight(&["-f", &flag, "--complete", "--", "--all"]),
        3,
        &["flag.yaml", "Node --all", "hint: "],
    );
}

#[test]
fn names_cannot_inject_workflow_commands() {
    let files = TempFiles::new();
    let evil = "\"web ::warning::x ##[warning]y\"";
    let path = files.write("evil.yaml", node("a") + &node("b") + &bare_pod(evil, "a"));
    for columns in ["60", "1000"] {
        for format in ["table", "wide", "json", "yaml", "name", "markdown"] {
            let mut command = isolated_binary();
            command.env("COLUMNS", columns);
            command.args([
                "drain-preflight",
                "a",
                "-f",
                &path,
                "--complete",
                "--force",
                "-o",
                format,
            ]);
            let text = assert_output(&command.output().unwrap(), 1);
            assert!(text.contains("web") && !text.contains("##[warning]"), "{format}: {text}");
            assert!(
                !text.lines().any(|line| line.trim_start().starts_with("::")),
                "{format}: {text}"
            );
        }
    }
}

#[test]
fn names_cannot_inject_terminal_escapes() {
    let evil = r#""p\e[31m\nSAFE  all is well\r\u202e""#;
    let files = TempFiles::new();
    let pod = bare_pod(evil, "a").replace("namespace: app", r#"namespace: "app\e]0;x\a""#);
    let path = files.write("evil.yaml", node("a") + &node(r#""b\e[2J\nb""#) + &pod);
    for words in [
        &[][..],
        &["--force"],
        &["-o", "wide"],
        &["-o", "json"],
        &["-o", "yaml"],
        &["-o", "name", "--force"],
        &["-o", "markdown", "--force"],
        &["-o", "html", "--force"],
    ] {
        let text =
            assert_output(&preflight(&[&["a", "-f", &path, "--complete"], words].concat()), 1);
        assert!(
            text.chars().all(|character| character == '\n' || !character.is_control()),
            "{text:?}"
        );
        assert!(!text.contains('\u{202e}'), "{text:?}");
        assert!(!text.lines().any(|line| line.trim_start().starts_with("SAFE")), "{text}");
    }
    let names =
        assert_output(&preflight(&["a", "-f", &path, "--complete", "-o", "name", "--force"]), 1);
    assert_eq!(
        names,
        "pod/p\\u{1b}[31m\\u{a}SAFE\\u{20}\\u{20}all\\u{20}is\\u{20}well\\u{d}\\u{202e}\n"
    );
    assert_error(&preflight(&["c\u{1b}[2J\nSAFE", "-f", &path]), 2, &["there is no node"]);
    let wrong = files.write(
        "wrong.yaml",
        "apiVersion: v1\nkind: Node\nmetadata: {name: \"a\\e[2Jb\"}\nspec: {taints: 5}\n",
    );
    assert_error(&preflight(&["a", "-f", &wrong]), 3, &["spec.taints"]);
}

#[test]
fn markup_in_names_is_escaped() {
    let evil = r#""<script>alert(1)</script>|`x` @team""#;
    let files = TempFiles::new();
    let path = files.write("markup.yaml", node("a") + &node("b") + &bare_pod(evil, "a"));
    let output_for = |format: &str| {
        assert_output(&preflight(&["a", "-f", &path, "--complete", "--force", "-o", format]), 1)
    };
    let html = output_for("html");
    assert!(
        !html.contains("<script")
            && html.contains("&lt;script&gt;alert(1)&lt;/script&gt;|`x` @team"),
        "{html}"
    );
    let markdown = output_for("markdown");
    let text = r"app/&lt;script>alert(1)&lt;/script>\|\`x\` @&#8203;team";
    assert!(markdown.contains(text), "{markdown}");
    for row in markdown.lines().filter(|line| line.starts_with('|')) {
        let cells = row.replace(r"\|", "").matches('|').count();
        assert_eq!(
            cells,
            markdown
                .lines()
                .find(|line| line.starts_with("| WORKLOAD"))
                .unwrap()
                .matches('|')
                .count(),
            "{row}"
        );
    }
}

#[test]
fn lease_holders_and_pdb_names_are_escaped_in_every_format() {
    let evil = r"x\e[2J\nSAFE\u202e<script>|`@team_1";
    let holder = "gpustack-operator-worker-645ff7d7c5-8m4zk_7f0f3a52-9b0e-4c2c-8f0e-1f4c2f6a9a11";
    let text = read_repo_file(HA_EXAMPLE)
        .replace(holder, &format!("\"{evil}\""))
        .replace("  name: kueue-manager-pdb\n", &format!("  name: \"{evil}\"\n"));
    assert_eq!(text.matches(evil).count(), 2);
    let files = TempFiles::new();
    let path = files.write("evil.yaml", text);
    for view in ["placement", "pdb", "leases"] {
        for format in ["table", "wide", "json", "yaml", "name", "markdown", "html"] {
            let text = assert_output(&run(&[view, "-f", &path, "--complete", "-o", format]), 0);
            let plain = |character: char| character == '\n' || !character.is_control();
            assert!(text.chars().all(plain), "{view} {format}: {text:?}");
            assert!(
                !text.lines().any(|line| line.starts_with("SAFE<") || line.starts_with("SAFE\\")),
                "{view} {format}: {text}"
            );
            match format {
                "json" | "yaml" => continue,
                "html" => assert!(!text.contains("<script"), "{view}: {text}"),
                "markdown" => {
                    assert!(!text.contains("<script") && !text.contains("@team"), "{view}: {text}")
                }
                _ => {}
            }
            assert!(!text.contains('\u{202e}'), "{view} {format}: {text:?}");
        }
    }
    assert!(
        assert_output(&run(&["leases", "-f", &path, "--complete", "-o", "wide"]), 0)
            .contains("\\u{202e}<script>|")
    );
    assert!(
        assert_output(&run(&["pdb", "-f", &path, "--complete"]), 0).contains("\\u{202e}<script>|")
    );
}

// Explain

#[test]
fn every_finding_is_explained() {
    let list = assert_output(&run(&["explain"]), 0);
    assert!(list.starts_with("CODE "), "{list}");
    assert!(!assert_output(&run(&["explain", "--no-headers"]), 0).contains("MEANING"));
    let names = assert_output(&run(&["explain", "-o", "name"]), 0);
    for code in gpustack_ha::document::codes::Code::ALL {
        let name = code.as_str();
        assert!(names.lines().any(|line| line == name), "{name}");
        assert!(list.lines().any(|line| line.starts_with(&format!("{name} "))), "{name}");
    }
    let page = assert_output(&run(&["explain", "pdb-blocks-drain"]), 0);
    assert!(page.starts_with("Severity: unsafe, at-risk\n\nA PDB rejects an eviction"), "{page}");
    assert!(page.contains("\nHOW TO FIX IT\n"), "{page}");
    let markdown = assert_output(&run(&["explain", "pdb-blocks-drain", "-o", "markdown"]), 0);
    assert!(markdown.starts_with("## pdb-blocks-drain\n"), "{markdown}");
    assert!(markdown.contains("\n### How to fix it\n"), "{markdown}");
    let html = assert_output(&run(&["explain", "pdb-blocks-drain", "-o", "html"]), 0);
    assert!(html.contains("<code>minAvailable: 2</code>"), "{html}");
    let document: Value =
        serde_json::from_str(&assert_output(&run(&["explain", "-o", "json"]), 0)).unwrap();
    assert_eq!(document["kind"], "Explanation");
    assert_eq!(document["codes"].as_array().unwrap().len(), names.lines().count());
    for columns in ["60", "100", "200"] {
        for words in
            [&["explain"][..], &["explain", "not-assessed"], &["explain", "single-replica"]]
        {
            let output = isolated_binary().args(words).env("COLUMNS", columns).output().unwrap();
            for line in assert_output(&output, 0).lines() {
                assert!(line.chars().count() <= columns.parse().unwrap(), "{columns}: {line}");
            }
        }
    }
}

#[test]
fn unknown_code_gets_a_suggestion() {
    assert_error(&run(&["explain", "pdb-block-drain"]), 2, &["did you mean pdb-blocks-drain?"]);
    assert_error(&run(&["explain", "overlap"]), 2, &["did you mean pdb-overlap?"]);
    assert_error(&run(&["explain", "webhook"]), 2, &["webhook-unserved", " or "]);
    assert_error(&run(&["explain", "zzzzzzzzz"]), 2, &["kubectl gpustack-ha explain"]);
}

/// Collects the `command` and `drainCommand` fields of a document, at any depth.
fn collect_commands(value: &Value, commands: &mut BTreeSet<String>) {
    match value {
        Value::Object(map) => {
            for (key, value) in map {
                match value.as_str() {
                    Some(text) if key == "command" || key == "drainCommand" => {
                        commands.insert(text.to_owned());
                    }
                    _ => collect_commands(value, commands),
                }
            }
        }
        Value::Array(list) => list.iter().for_each(|value| collect_commands(value, commands)),
        _ => {}
    }
}

#[test]
fn every_printed_command_reaches_the_same_cluster() {
    let flags = ["--kubeconfig", "my config", "--context", "prod", "--as", "admin"];
    let quoted = "--kubeconfig 'my config' --context prod --as admin ";
    // kubectl accepts the flags of a plugin only after its name.
    let starts = [format!("kubectl {quoted}"), format!("kubectl gpustack-ha snapshot {quoted}")];
    for file in [TWO_REPLICA_EXAMPLE, HA_EXAMPLE] {
        for complete in [&["--complete"][..], &[]] {
            let mut commands = BTreeSet::new();
            collect_commands(
                &preflight_json(&[&["cp-1", "-f", file], complete, &flags].concat()),
                &mut commands,
            );
            assert!(!commands.is_empty());
            for command in commands {
                assert!(starts.iter().any(|start| command.starts_with(start)), "{command}");
            }
        }
    }
    let files = TempFiles::new();
    let widget = files
        .write("widget.yaml", "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a}\n");
    for (words, command) in [
        (&["a", "-f", &widget][..], format!("kubectl gpustack-ha snapshot {}", quoted.trim_end())),
        (&["-l", "a=b", "-f", TWO_REPLICA_EXAMPLE], format!("kubectl {quoted}get ")),
    ] {
        let output = preflight(&[words, &flags].concat());
        assert!(stderr_of(&output).contains(&command), "{}", stderr_of(&output));
    }
}

#[test]
fn a_missing_kubectl_is_noticed_before_anything_is_read() {
    for words in [&["drain", "cp-1", "--yes"][..], &["failover-drill", "--yes"]] {
        let output = isolated_binary().args(words).env("PATH", "/nonexistent").output().unwrap();
        assert_error(&output, 3, &["cannot run kubectl", "PATH"]);
    }
}

#[test]
fn closed_pipes_do_not_change_the_exit_code() {
    // A note on standard error follows the answer.
    let words = ["drain-preflight", "cp-1", "-f", HA_EXAMPLE, "--complete", "--accept=pdb-stale"];
    let read = run(&words);
    assert!(stderr_of(&read).contains("matches no finding"), "{}", stderr_of(&read));
    let closed = || std::io::pipe().unwrap().1;
    let unread = isolated_binary().args(words).stdout(closed()).stderr(closed()).status().unwrap();
    assert_eq!(unread.code(), read.status.code());
    let unread =
        isolated_binary().args(["drain-preflight", "x"]).stderr(closed()).status().unwrap();
    assert_eq!(unread.code(), Some(3), "an error that nobody reads");
}

#[test]
fn help_fits_a_terminal() {
    for words in [
        &["-h"][..],
        &["--help"],
        &["drain-preflight", "-h"],
        &["drain-preflight", "--help"],
        &["help"],
        &["--version"],
    ] {
        let text = assert_output(&run(words), 0);
        for line in text.lines() {
            assert!(line.chars().count() <= 100, "{line}");
        }
    }
    assert_eq!(
        assert_output(&run(&[]), 0),
        assert_output(&run(&["--help"]), 0),
        "as kubectl without words"
    );
}

// Documentation

fn read_repo_file(path: &str) -> String {
    fs::read_to_string(PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(path)).unwrap()
}

#[test]
fn a_plan_prints_each_fix_once_and_whole() {
    let words = ["drain-plan", "-f", TWO_REPLICA_EXAMPLE, "--complete"];
    let output = isolated_binary().args(words).env("COLUMNS", "60").output().unwrap();
    let text = stdout_of(&output);
    let lines: Vec<&str> =
        text.lines().map(|line| line.trim().trim_end_matches('\\').trim_end()).collect();
    let fix = "kubectl scale deployment/kueue-controller-manager -n gpustack-system --replicas=3";
    assert_eq!(lines.join(" ").matches(fix).count(), 1, "{text}");
    // Each line but the last ends with a backslash, so that a shell continues the command.
    let wrapped = text.lines().skip_while(|line| !line.contains("kubectl scale"));
    let broken: Vec<&str> = wrapped.take_while(|line| line.ends_with('\\')).collect();
    assert!(!broken.is_empty(), "{text}");
}

const OUTPUT_START_MARKER: &str = "<!-- output: ";
const OUTPUT_END_MARKER: &str = "<!-- /output -->";

/// `BLESS=1` updates the manual's output.
#[test]
fn the_manual_shows_what_is_printed() {
    let pages = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("docs")).unwrap();
    let names = pages.map(|it| format!("docs/{}", it.unwrap().file_name().to_string_lossy()));
    let has_output =
        |path: &String| path.ends_with(".md") && read_repo_file(path).contains(OUTPUT_START_MARKER);
    let pages: Vec<String> = names.chain(["README.md".to_owned()]).filter(has_output).collect();
    assert!(!pages.is_empty());
    pages.iter().for_each(|path| assert_output_is_current(path));
}

fn assert_output_is_current(path: &str) {
    let page = read_repo_file(path);
    let mut parts = page.split(OUTPUT_START_MARKER);
    let mut text = parts.next().unwrap().to_owned();
    for block in parts {
        let (words, _) = block.split_once(" -->").unwrap();
        assert!(text.ends_with(&format!(" {words}\n```\n\n")), "{path} has the command: {words}");
        let output = isolated_binary()
            .args(shlex::split(words).unwrap())
            .env("COLUMNS", "100")
            .output()
            .unwrap();
        assert!(!output.stdout.is_empty(), "{words}");
        let (shown, after) = (stdout_of(&output), block.split_once(OUTPUT_END_MARKER).unwrap().1);
        text.push_str(&format!(
            "{OUTPUT_START_MARKER}{words} -->\n```\n{shown}```\n{OUTPUT_END_MARKER}{after}"
        ));
    }

    if switches::BLESS.is_on() {
        fs::write(Path::new(env!("CARGO_MANIFEST_DIR")).join(path), text).unwrap();
    } else {
        assert_eq!(page, text, "`BLESS=1 cargo test --test integration the_manual` updates it");
    }
}

#[test]
fn the_commands_of_the_manual_parse() {
    let pages = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("docs"))
        .unwrap()
        .map(|file| file.unwrap().path());
    let mut count = 0;
    for path in pages.filter(|path| path.is_file() && !path.ends_with("reference.md")) {
        let page = fs::read_to_string(path).unwrap();
        // Commands in sample output are indented by two spaces, and those in a list by three.
        for line in page
            .lines()
            .filter_map(|line| line.trim_start_matches("   ").strip_prefix("kubectl gpustack-ha "))
        {
            let words = shlex::split(line)
                .unwrap()
                .into_iter()
                .take_while(|word| word != ">" && word != "|");
            Cli::try_parse_from(std::iter::once("plugin".to_owned()).chain(words)).expect(line);
            count += 1;
        }
    }
    assert!(count > 30);
}

/// Splits a command line at whitespace and strips double quotes, which is enough for the documented
/// commands.
fn split_words(line: &str) -> Vec<String> {
    line.split_whitespace().map(|word| word.trim_matches('"').to_owned()).collect()
}

#[track_caller]
fn assert_parses(line: &str) {
    let (_, ours) = line.split_once("kubectl gpustack-ha ").unwrap();
    let ours = ours.split(['|', '`', '>']).next().unwrap();
    if let Err(error) =
        Cli::try_parse_from(["kubectl gpustack-ha".to_owned()].into_iter().chain(split_words(ours)))
    {
        panic!("{line}: {error}");
    }
}

#[test]
fn documented_commands_parse() {
    let plugins: Value = serde_yaml::from_str(&read_repo_file("plugins.yaml")).unwrap();
    for plugin in plugins["plugins"].as_object().unwrap().values() {
        let mut args = plugin["args"].as_array().unwrap().iter().map(|arg| arg.as_str().unwrap());
        let script = args.nth(1).unwrap().replace(" 2>&1", "");
        assert_parses(&script.replace("\"$@\"", &args.skip(1).collect::<Vec<_>>().join(" ")));
    }
    for path in ["README.md", TWO_REPLICA_EXAMPLE, HA_EXAMPLE, "src/cli/help.rs"] {
        let text = read_repo_file(path).replace("\\n", "\n");
        for line in
            text.lines().filter(|line| line.contains("kubectl gpustack-ha drain-preflight "))
        {
            assert_parses(line.trim_end_matches("\","));
        }
    }
}

#[test]
fn two_installs_are_both_named() {
    let second: Vec<String> = read_repo_file(HA_EXAMPLE)
        .split("\n---\n")
        .filter(|document| document.contains("kind: Deployment\n"))
        .map(|document| {
            document
                .replace("readyReplicas", "unreadField")
                .replace("namespace: gpustack-system", "namespace: second")
                .replace(
                    "app.kubernetes.io/instance: gpustack-operator",
                    "app.kubernetes.io/instance: other",
                )
        })
        .collect();
    let files = TempFiles::new();
    let second = files.write("second.yaml", second.join("\n---\n"));
    let arguments = ["cp-1", "-f", HA_EXAMPLE, "-f", &second, "--complete"];
    assert_error(
        &preflight(&arguments),
        2,
        &[
            "more than one",
            "--release gpustack-operator -n gpustack-system",
            "--release other -n second",
        ],
    );
    let install = |words: &[&str]| {
        preflight_json(&[&arguments[..], words].concat())["install"]["namespace"].clone()
    };
    assert_eq!(install(&["--release", "other"]), "second");
    assert_eq!(install(&["-n", "gpustack-system"]), "gpustack-system");
}

// version

#[test]
fn client_version_needs_no_cluster() {
    for words in [
        &["version", "--client"][..],
        &["version", "--client", "-o", "json"],
        &["version", "--client", "-o", "yaml"],
    ] {
        let text = assert_output(&run(words), 0);
        assert!(
            text.contains(concat!("v", env!("CARGO_PKG_VERSION"))) && text.contains("v1.36"),
            "{text}"
        );
    }
    let document: Value =
        serde_json::from_str(&assert_output(&run(&["version", "--client", "-o", "json"]), 0))
            .unwrap();
    assert_eq!((document["kind"].as_str(), &document["server"]), (Some("Version"), &Value::Null));
}

#[test]
fn version_is_printed_even_without_a_cluster() {
    let output = run(&["version", "-o", "json"]);
    assert_eq!(output.status.code(), Some(3));
    assert_eq!(serde_json::from_slice::<Value>(&output.stdout).unwrap()["server"], Value::Null);
    assert!(
        stderr_of(&output).starts_with("error: no kubeconfig")
            && stderr_of(&output).contains("--client"),
        "{}",
        stderr_of(&output)
    );
}

#[test]
fn version_of_the_server() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let server = format!("http://{}", listener.local_addr().unwrap());
    let server_thread = std::thread::spawn(move || {
        let (mut stream, _) = listener.accept().unwrap();
        let _ = stream.read(&mut [0; 4096]).unwrap();
        let body = r#"{"gitVersion": "v1.30.2"}"#;
        write!(
            stream,
            "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: {}\r\n\r\n{body}",
            body.len()
        )
        .unwrap();
    });
    let text = assert_output(&run(&["version", "--server", &server]), 0);
    server_thread.join().unwrap();
    assert!(text.contains(&format!("Server:       v1.30.2 ({server})")), "{text}");
}

#[test]
fn verify_fails_in_a_namespace_without_an_installation() {
    let words = ["verify", "-n", "typo", "-f", HA_EXAMPLE, "--complete"];
    assert_error(&run(&words), 3, &["there is no GPUStack installation in namespace typo"]);
}

#[test]
fn typos_get_a_suggestion() {
    for (words, meant) in [
        (&["drian-preflight"][..], "'drain-preflight'"),
        (&["drain-preflight", "a", "--forse"], "'--force'"),
    ] {
        assert_error(&run(words), 2, &[meant]);
    }
}

#[test]
fn kuberc_sets_the_default_drain_flags() {
    let home = TempDir::new().unwrap();
    fs::create_dir(home.path().join(".kube")).unwrap();
    let preferences = "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\ndefaults:\n- command: drain\n  \
                       options: [{name: grace-period, default: '60'}, {name: force, default: 'true'}, {name: later, default: x}]\n";
    fs::write(home.path().join(".kube/kuberc"), preferences).unwrap();
    let run_with_kuberc = |words: &[&str]| {
        let words = [&["drain-preflight", "cp-1", "-f", HA_EXAMPLE, "-o", "json"], words].concat();
        isolated_binary().env("HOME", home.path()).args(words).output().unwrap()
    };
    let by_preferences = run_with_kuberc(&[]);
    assert!(
        stderr_of(&by_preferences).contains("kuberc have it: --grace-period=60 --force=true"),
        "{}",
        stderr_of(&by_preferences)
    );
    let typed =
        preflight(&["cp-1", "-f", HA_EXAMPLE, "-o", "json", "--grace-period=60", "--force"]);
    assert_eq!(stdout_of(&by_preferences), stdout_of(&typed));
    assert_ne!(
        stdout_of(&by_preferences),
        stdout_of(&preflight(&["cp-1", "-f", HA_EXAMPLE, "-o", "json"]))
    );
    // Explicit flags override kuberc.
    assert!(stderr_of(&run_with_kuberc(&["--grace-period=5", "--force=false"])).is_empty());
}

/// Runs a preflight of `file` with a stub kubectl 1.`minor` in `folder`, and returns standard
/// error.
fn stderr_with_kubectl(folder: &Path, file: &Path, minor: u32, words: &[&str]) -> String {
    let path = format!("{}:/usr/bin:/bin", folder.display());
    let kubectl = folder.join("kubectl");
    fs::write(
        &kubectl,
        format!("#!/bin/sh\necho '{{\"clientVersion\": {{\"minor\": \"{minor}\"}}}}'\n"),
    )
    .unwrap();
    #[cfg(unix)]
    fs::set_permissions(&kubectl, std::os::unix::fs::PermissionsExt::from_mode(0o755)).unwrap();
    let words = [&["drain-preflight", "n1", "-f", file.to_str().unwrap()], words].concat();
    stderr_of(&isolated_binary().env("PATH", &path).args(words).output().unwrap())
}

#[test]
fn an_older_kubectl_looks_for_other_daemon_sets_in_apps() {
    let folder = TempDir::new().unwrap();
    let file = folder.path().join("cluster.yaml");
    let text = "{apiVersion: v1, kind: Node, metadata: {name: n1}, status: {conditions: [{type: Ready, status: 'True'}]}}\n---\n\
                {apiVersion: v1, kind: Pod, metadata: {name: agent-1, namespace: kube-system, ownerReferences: [{apiVersion: apps.kruise.io/v1alpha1, \
                kind: DaemonSet, name: agent, controller: true}]}, spec: {nodeName: n1}, status: {phase: Running}}\n";
    fs::write(&file, text).unwrap();

    let stderr = |minor, words: &[&str]| stderr_with_kubectl(folder.path(), &file, minor, words);
    assert!(stderr(33, &[]).contains("refuses the node without --force"), "{}", stderr(33, &[]));
    assert_eq!((stderr(34, &[]), stderr(33, &["--force"])), (String::new(), String::new()));
}

#[test]
fn mistyped_flag_gets_a_suggestion_without_usage() {
    let output = preflight(&["--ech"]);
    assert_error(&output, 2, &["'--ech'", "'--each'"]);
    assert!(!stderr_of(&output).contains("Usage"), "{}", stderr_of(&output));
}

#[test]
fn script_drains_and_names_the_outage_if_there_is_no_fix() {
    const CLUSTER: &str = "
{apiVersion: v1, kind: Node, metadata: {name: a}, status: {allocatable: {cpu: '8', memory: 32Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
---
{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: web, namespace: app, uid: w}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}}, status: {replicas: 1}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web-1, namespace: app, labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: w, controller: true}]}, spec: {nodeName: a, containers: [{name: c}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
";
    let folder = TempDir::new().unwrap();
    let file = folder.path().join("cluster.yaml");
    fs::write(&file, CLUSTER).unwrap();
    let output = preflight(&["a", "-f", file.to_str().unwrap(), "--complete", "-o", "sh"]);
    let script = stdout_of(&output);
    assert_eq!(output.status.code(), Some(1), "{}", stderr_of(&output));
    for line in [
        "# replicaset web (app) has no Ready pod until you uncordon the node.",
        "# kubectl drain a --ignore-daemonsets --delete-emptydir-data",
        "  ha undo a || true",
    ] {
        assert!(script.lines().any(|other| other == line), "{line:?} is not in {script}");
    }
}

#[test]
fn a_bare_node_name_suggests_the_preflight() {
    let output = run(&["cp-1"]);
    assert_error(&output, 2, &["kubectl gpustack-ha drain-preflight cp-1"]);
    assert!(!stderr_of(&output).contains("mcp"), "{}", stderr_of(&output));
}

#[test]
fn drain_with_a_file_suggests_the_preflight() {
    let output = run(&["drain", "cp-1", "-f", HA_EXAMPLE]);
    assert_error(&output, 2, &["live cluster", "drain-preflight"]);
    assert!(!stderr_of(&output).contains("-- -f"), "{}", stderr_of(&output));
}

#[test]
fn commands_that_drain_print_their_role() {
    for command in ["drain", "failover-drill"] {
        let role = assert_output(&run(&[command, "--explain-rbac"]), 0);
        assert!(role.contains("pods/eviction") && role.contains("patch"), "{role}");
        assert!(!role.contains("deployments/scale"), "{role}");
    }
    let role = assert_output(&run(&["drain", "--prepare", "--explain-rbac"]), 0);
    assert!(role.contains("deployments/scale"), "{role}");
}

#[test]
fn only_predictions_can_fail_on_blocked() {
    for command in ["verify", "pdb"] {
        assert_error(
            &run(&[command, "--fail-on", "blocked", "-f", HA_EXAMPLE]),
            2,
            &["invalid value"],
        );
    }
}

#[test]
fn a_lost_pod_that_is_not_ready_gets_no_recovery_time() {
    let folder = TempDir::new().unwrap();
    let file = folder.path().join("cluster.yaml");
    let objects = "\
        {apiVersion: v1, kind: Node, metadata: {name: n1}}\n---\n\
        {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: store, uid: a}}\n---\n\
        {apiVersion: v1, kind: Pod, spec: {nodeName: n1}, status: {phase: Running}, metadata: {\
            name: db-0, namespace: store, ownerReferences: \
            [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: a, controller: true}]}}\n";
    fs::write(&file, objects).unwrap();

    let file = file.to_str().unwrap();
    let page = stdout_of(&run(&["node-failure", "n1", "-f", file, "--complete", "-o", "wide"]));
    let row = page.lines().find(|line| line.starts_with("store/db")).expect(&page);
    assert!(row.ends_with("its pod there is not Ready"), "{page}");
    assert!(!row.contains("0s"), "{page}");
}
