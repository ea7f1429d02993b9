//! Tries many kinds of kubeconfig with both the real kubectl and the plugin. Either both must reach
//! the API server, or both must fail.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::sync::{Arc, Mutex};
use std::thread;

use libtest_mimic::Trial;
use rcgen::{BasicConstraints, CertificateParams, IsCa, KeyPair};
use rustls::pki_types::PrivateKeyDer;
use serde_json::{Value, json};

use crate::cluster::Cluster;
use crate::harness::plugin_binary;
use crate::{components, harness};

/// The environment variable that selects this trial in the namespaced child process.
pub const CONNECTION_ENV_VAR: &str = "CONTROL_PLANE_CONNECTION";

const SERVER: &str = "https://127.0.0.1:6443";

pub fn trial() -> Trial {
    Trial::test("connection", || {
        harness::run_isolated_trial(&[(CONNECTION_ENV_VAR, Path::new("-"))])
    })
}

/// Tries each kubeconfig and returns the problems found.
pub fn run_trial(_: &Path, components: &Path) -> Vec<String> {
    let cluster = Cluster::start(components);
    let args = "create clusterrolebinding accounts --clusterrole=cluster-admin \
        --group=system:serviceaccounts";
    let bound = cluster.run_kubectl(&args.split(' ').map(str::to_owned).collect::<Vec<_>>());
    assert!(bound.status.success(), "{bound:?}");
    let home = Home {
        folder: tempfile::tempdir().expect("a folder"),
        components: components.to_owned(),
        authority: cluster.file_path("ca.pem"),
    };
    let mut problems = home.test_auth_methods(&cluster);
    problems.extend(home.test_exec_plugins());
    problems.extend(home.test_self_signed_ca());
    problems.extend(home.test_oidc(&cluster));
    problems
}

/// A home directory whose kubeconfig is rewritten for each case.
struct Home {
    folder: tempfile::TempDir,
    components: PathBuf,
    authority: PathBuf,
}

/// The output of kubectl and of the plugin.
struct Outputs {
    kubectl: Output,
    plugin: Output,
}

impl Outputs {
    /// Returns whether kubectl and the plugin each reached the server.
    fn reached_server(&self) -> [bool; 2] {
        [self.kubectl.status.success(), matches!(self.plugin.status.code(), Some(0 | 1))]
    }

    fn errors(&self) -> [String; 2] {
        [&self.kubectl, &self.plugin]
            .map(|output| String::from_utf8_lossy(&output.stderr).into_owned())
    }

    /// Returns a problem unless both reached the server, or both failed, as `reach` requires.
    fn check_reached(&self, what: &str, reach: bool) -> Option<String> {
        (self.reached_server() != [reach; 2]).then(|| {
            format!(
                "{what}: kubectl and ours reach it: {:?}, wanted {reach}; {:?}",
                self.reached_server(),
                self.errors()
            )
        })
    }
}

impl Home {
    fn file(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn cluster(&self) -> Value {
        json!({"server": SERVER, "certificate-authority": self.authority})
    }

    fn write_kubeconfig(&self, cluster: &Value, user: &Value) {
        // An unused context without a cluster must not break the others.
        let contexts = json!([{"name": "odd", "context": {"user": "u"}}, {"name": "c", "context": {"cluster": "c", "user": "u"}}]);
        let config = json!({"apiVersion": "v1", "kind": "Config", "current-context": "c", "contexts": contexts,
            "clusters": [{"name": "c", "cluster": cluster}], "users": [{"name": "u", "user": user}]});
        fs::write(self.file("config"), config.to_string()).expect("a kubeconfig");
    }

    fn run(&self, program: &Path, args: &[&str]) -> Output {
        let path = std::env::var("PATH").unwrap_or_default();
        Command::new(program)
            .args(args)
            .env_clear()
            .env("PATH", format!("{}:{path}", self.components.display()))
            .env("HOME", self.folder.path())
            .env("KUBECONFIG", self.file("config"))
            .stdin(Stdio::null())
            .output()
            .expect("a command")
    }

    fn kubectl(&self, args: &[&str]) -> Output {
        self.run(&self.components.join("kubectl"), args)
    }

    fn run_plugin(&self, args: &[&str]) -> Output {
        self.run(Path::new(plugin_binary()), args)
    }

    /// Runs kubectl and the plugin with requests that require authorization.
    fn run_both(&self, flags: &[&str]) -> Outputs {
        Outputs {
            plugin: self.run_plugin(&[&["pdb", "-A"], flags].concat()),
            kubectl: self.kubectl(&[&["get", "nodes"], flags].concat()),
        }
    }

    /// Tests tokens, certificates, proxies and impersonation.
    fn test_auth_methods(&self, cluster: &Cluster) -> Vec<String> {
        let http = listen(http_proxy);
        let socks = listen(socks_proxy);
        let token = json!({"token": "admin"});
        let impersonating =
            json!({"token": "admin", "as": "jane", "as-groups": ["system:masters"]});
        let pinned = self.cluster_with(
            "certificate-authority",
            cluster.file_path("server.pem").display().to_string(),
        );
        fs::write(self.file("token"), "admin\n").expect("a token");
        fs::write(self.file("nothing"), "").expect("a file");
        let renewed = json!({"token": "x", "tokenFile": self.file("token")});
        let stale = json!({"token": "admin", "tokenFile": self.file("gone")});
        let empty = format!("--kuberc={}", self.file("nothing").display());
        let mut problems = Vec::new();
        for (what, cluster, user, flags, reach) in [
            ("a token in a file beside a wrong one", self.cluster(), &renewed, &[][..], true),
            ("a token beside a file that is gone", self.cluster(), &stale, &[], true),
            ("preferences without any", self.cluster(), &token, &[empty.as_str()], true),
            ("a token", self.cluster(), &token, &[], true),
            ("a wrong token", self.cluster(), &json!({"token": "x"}), &[], false),
            ("the server's own certificate", pinned, &token, &[], true),
            (
                "a proxy with a password",
                self.cluster_with("proxy-url", format!("http://me:p%40ss@{http}")),
                &token,
                &[],
                true,
            ),
            (
                "a proxy with a wrong password",
                self.cluster_with("proxy-url", format!("http://me:no@{http}")),
                &token,
                &[],
                false,
            ),
            (
                "a SOCKS proxy with a password",
                self.cluster_with("proxy-url", format!("socks5://me:p%40ss@{socks}")),
                &token,
                &[],
                true,
            ),
            (
                "a SOCKS proxy with a wrong password",
                self.cluster_with("proxy-url", format!("socks5://me:no@{socks}")),
                &token,
                &[],
                false,
            ),
            ("groups to act as", self.cluster(), &impersonating, &[], true),
            (
                "another user in the same groups",
                self.cluster(),
                &impersonating,
                &["--as=joe"],
                true,
            ),
            ("another user alone", self.cluster(), &token, &["--as=joe"], false),
            (
                "a context without a cluster",
                self.cluster(),
                &token,
                &["--context=odd", "--cluster=c"],
                true,
            ),
            (
                "flags of all kinds",
                self.cluster(),
                &token,
                &[
                    "--disable-compression",
                    "--cache-dir=/tmp",
                    "--as=a",
                    "--as-group=system:masters",
                    "--as-user-extra=k=v",
                ],
                true,
            ),
        ] {
            self.write_kubeconfig(&cluster, user);
            problems.extend(self.run_both(flags).check_reached(what, reach));
        }
        problems
    }

    /// Returns the cluster entry of the kubeconfig with one field set.
    fn cluster_with(&self, key: &str, value: String) -> Value {
        let mut cluster = self.cluster();
        cluster[key] = json!(value);
        cluster
    }

    /// Tests exec credential plugins. The plugin must run once, and its messages must be shown.
    fn test_exec_plugins(&self) -> Vec<String> {
        let script = self.file("plugin");
        let text = format!(
            "#!/bin/sh\necho \"$KUBERNETES_EXEC_INFO\" >> {}\necho 'log in at https://login.example' >&2\n\
             echo '{{\"kind\": \"ExecCredential\", \"apiVersion\": \"client.authentication.k8s.io/v1\", \"status\": {{\"token\": \"admin\"}}}}'\n",
            self.file("runs").display()
        );
        fs::write(&script, text).expect("a script");
        fs::set_permissions(&script, fs::Permissions::from_mode(0o755)).expect("a program");
        let mut problems = Vec::new();
        for (mode, reach) in [("Never", true), ("IfAvailable", true), ("Always", false)] {
            let _ = fs::remove_file(self.file("runs"));
            let exec = json!({"apiVersion": "client.authentication.k8s.io/v1", "command": script, "interactiveMode": mode, "provideClusterInfo": true});
            self.write_kubeconfig(&self.cluster(), &json!({"exec": exec}));
            let outputs = self.run_both(&[]);
            problems.extend(outputs.check_reached(mode, reach));
            if !reach {
                continue;
            }
            if outputs.errors().iter().any(|errors| !errors.contains("https://login.example")) {
                problems.push(format!("{mode}: where to log in is hidden: {:?}", outputs.errors()));
            }
            let runs = fs::read_to_string(self.file("runs")).unwrap_or_default();
            let exec_infos: Vec<Value> = runs
                .lines()
                .filter(|line| !line.is_empty())
                .map(|line| serde_json::from_str(line).expect("JSON"))
                .collect();
            if exec_infos.len() != 2
                || exec_info_fields(&exec_infos[0]) != exec_info_fields(&exec_infos[1])
            {
                problems.push(format!("{mode}: the plugin was told {exec_infos:#?}"));
            }
        }
        // A watch reconnects repeatedly, but must log in only once.
        let _ = fs::remove_file(self.file("runs"));
        let exec = json!({"apiVersion": "client.authentication.k8s.io/v1", "command": script, "interactiveMode": "Never"});
        self.write_kubeconfig(&self.cluster(), &json!({"exec": exec}));
        let args = ["4", plugin_binary(), "leases", "-A", "-w"];
        let watched = self.run(Path::new("timeout"), &args);
        let runs = fs::read_to_string(self.file("runs")).unwrap_or_default();
        if runs.lines().filter(|line| !line.is_empty()).count() != 1 {
            problems
                .push(format!("a watch ran the plugin otherwise than once: {runs:?}, {watched:?}"));
        }
        // A kuberc policy can forbid the credential plugin.
        let _ = fs::create_dir(self.file(".kube"));
        let preferences = "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: \
            Preference\ncredentialPluginPolicy: DenyAll\n";
        fs::write(self.file(".kube/kuberc"), preferences).expect("preferences");
        problems.extend(self.run_both(&[]).check_reached("a forbidden plugin", false));
        let without_kuberc = |program: &Path, args: &[&str]| {
            let program = program.display().to_string();
            self.run(Path::new("env"), &[&["KUBECTL_KUBERC=false", &program], args].concat())
        };
        let outputs = Outputs {
            plugin: without_kuberc(Path::new(plugin_binary()), &["pdb", "-A"]),
            kubectl: without_kuberc(&self.components.join("kubectl"), &["get", "nodes"]),
        };
        // kubectl 1.38 no longer has the KUBECTL_KUBERC switch.
        if !components::version().expect("a version").starts_with("v1.38") {
            problems
                .extend(outputs.check_reached("a plugin that unheeded preferences forbid", true));
        }
        fs::remove_file(self.file(".kube/kuberc")).expect("preferences");
        problems
    }

    /// Tests a server whose certificate is a self-signed CA.
    fn test_self_signed_ca(&self) -> Vec<String> {
        let mut params = CertificateParams::new(vec!["127.0.0.1".to_owned()]).expect("a name");
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let key = KeyPair::generate().expect("a key");
        let certificate = params.self_signed(&key).expect("a certificate");
        fs::write(self.file("own.pem"), certificate.pem()).expect("a file");
        #[allow(deprecated, reason = "the tool uses ring, too")]
        let config = rustls::ServerConfig::builder_with_provider(Arc::new(
            rustls::crypto::ring::default_provider(),
        ))
        .with_safe_default_protocol_versions()
        .expect("versions")
        .with_no_client_auth()
        .with_single_cert(
            vec![certificate.der().clone()],
            PrivateKeyDer::Pkcs8(key.serialize_der().into()),
        )
        .expect("a certificate");
        let config = Arc::new(config);
        let address = listen(move |stream| {
            let connection = rustls::ServerConnection::new(config.clone()).expect("TLS");
            let mut tls = rustls::StreamOwned::new(connection, stream);
            if HttpRequest::read(&mut tls).is_some() {
                let _ = tls.write_all(&response(
                    200,
                    r#"{"major": "1", "minor": "36", "gitVersion": "v1.36.3"}"#,
                ));
                tls.conn.send_close_notify();
                let _ = tls.flush();
            }
        });
        let cluster = json!({"server": format!("https://{address}"), "certificate-authority": self.file("own.pem")});
        self.write_kubeconfig(&cluster, &json!({"token": "any"}));
        let outputs = Outputs {
            plugin: self.run_plugin(&["version"]),
            kubectl: self.kubectl(&["get", "--raw", "/version"]),
        };
        let unknown = !String::from_utf8_lossy(&outputs.plugin.stdout).contains("1.36.3");
        let problem = unknown.then(|| format!("its own authority: {:?}", outputs.errors()));
        outputs.check_reached("its own authority", true).into_iter().chain(problem).collect()
    }

    /// Tests an OIDC issuer with single-use refresh tokens. kubectl must still be logged in after
    /// the plugin has refreshed the token.
    fn test_oidc(&self, cluster: &Cluster) -> Vec<String> {
        let created = cluster.run_kubectl(&["create", "token", "default"].map(str::to_owned));
        let valid = String::from_utf8_lossy(&created.stdout).trim().to_owned();
        // {"alg":"none"}.{"exp":1}.
        let expired = "eyJhbGciOiJub25lIn0.eyJleHAiOjF9.";
        let next = Arc::new(Mutex::new(0));
        let issued = next.clone();
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let address = listener.local_addr().expect("an address");
        serve(listener, move |mut stream| {
            let Some(request) = HttpRequest::read(&mut stream) else { return };
            let endpoints = json!({"issuer": format!("http://{address}"), "token_endpoint": format!("http://{address}/token")});
            let answer = if request.path != "/token" {
                response(200, &endpoints.to_string())
            } else {
                let mut next = issued.lock().expect("a number");
                if request.body.contains(&format!("refresh_token=r{next}&"))
                    || request.body.ends_with(&format!("refresh_token=r{next}"))
                {
                    *next += 1;
                    let tokens = json!({"access_token": "a", "token_type": "Bearer", "expires_in": 3600, "id_token": valid, "refresh_token": format!("r{next}")});
                    response(200, &tokens.to_string())
                } else {
                    response(400, r#"{"error": "invalid_grant"}"#)
                }
            };
            let _ = stream.write_all(&answer);
        });
        let settings = json!({"idp-issuer-url": format!("http://{address}"), "client-id": "me", "id-token": expired, "refresh-token": "r0"});
        self.write_kubeconfig(
            &self.cluster(),
            &json!({"auth-provider": {"name": "oidc", "config": settings}}),
        );
        let mut problems = Vec::new();
        for round in 1..=2 {
            problems
                .extend(self.run_both(&[]).check_reached(&format!("a login, turn {round}"), true));
            // Expire the token for the next round.
            let text = fs::read_to_string(self.file("config")).expect("a kubeconfig");
            let mut config: Value = serde_saphyr::from_str(&text).expect("a kubeconfig");
            config["users"][0]["user"]["auth-provider"]["config"]["id-token"] = json!(expired);
            fs::write(self.file("config"), config.to_string()).expect("a kubeconfig");
        }
        let renewed = *next.lock().expect("a number");
        if renewed != 2 {
            problems.push(format!("the login was renewed {renewed} times in two turns"));
        }
        // Now kubectl refreshes the token itself.
        let after = self.kubectl(&["get", "nodes"]);
        if !after.status.success() {
            problems.push(format!("kubectl is logged out: {after:?}"));
        }
        problems
    }
}

/// Returns the fields of `KUBERNETES_EXEC_INFO` that kubectl and the plugin must set alike.
fn exec_info_fields(info: &Value) -> [String; 3] {
    let (spec, cluster) = (&info["spec"], &info["spec"]["cluster"]);
    [&spec["interactive"], &cluster["server"], &cluster["certificate-authority-data"]]
        .map(Value::to_string)
}

/// Starts a server on loopback that passes each connection to `handler`, and returns its address.
pub fn listen(handler: impl Fn(TcpStream) + Send + Sync + 'static) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    let address = listener.local_addr().expect("an address").to_string();
    serve(listener, handler);
    address
}

fn serve(listener: TcpListener, handler: impl Fn(TcpStream) + Send + Sync + 'static) {
    let handler = Arc::new(handler);
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            let handler = handler.clone();
            thread::spawn(move || handler(stream));
        }
    });
}

struct HttpRequest {
    path: String,
    head: String,
    body: String,
}

impl HttpRequest {
    fn read(stream: &mut impl Read) -> Option<Self> {
        let mut reader = BufReader::with_capacity(1, stream);
        let mut head = String::new();
        while !head.ends_with("\r\n\r\n") {
            if reader.read_line(&mut head).ok()? == 0 {
                return None;
            }
        }
        let lower = head.to_ascii_lowercase();
        let length = lower
            .split_once("content-length: ")
            .and_then(|(_, rest)| rest.lines().next()?.trim().parse().ok());
        let mut body = vec![0; length.unwrap_or(0)];
        reader.read_exact(&mut body).ok()?;
        Some(Self {
            path: head.split(' ').nth(1)?.to_owned(),
            body: String::from_utf8_lossy(&body).into_owned(),
            head,
        })
    }
}

fn response(status: u16, body: &str) -> Vec<u8> {
    let length = body.len();
    format!(
        "HTTP/1.1 {status} X\r\nContent-Type: application/json\r\nContent-Length: \
        {length}\r\nConnection: close\r\n\r\n{body}"
    )
    .into_bytes()
}

/// Relays data in both directions between `near` and `target`.
pub fn relay(near: TcpStream, target: &str) {
    let Ok(far) = TcpStream::connect(target) else { return };
    let copy = |(mut from, mut to): (TcpStream, TcpStream)| {
        let _ = std::io::copy(&mut from, &mut to);
        let _ = to.shutdown(std::net::Shutdown::Write);
    };
    let outbound = (near.try_clone().expect("a socket"), far.try_clone().expect("a socket"));
    let other = thread::spawn(move || copy(outbound));
    copy((far, near));
    let _ = other.join();
}

/// Handles a connection as an HTTP proxy that requires the user `me` and the password `p@ss`.
fn http_proxy(mut stream: TcpStream) {
    let Some(request) = HttpRequest::read(&mut stream) else { return };
    // me:p@ss
    if request.head.contains("Basic bWU6cEBzcw==") {
        let _ = stream.write_all(b"HTTP/1.1 200 OK\r\n\r\n");
        relay(stream, &request.path);
    } else {
        let _ = stream.write_all(&response(407, ""));
    }
}

/// Handles a connection as a SOCKS 5 proxy with the same credentials (RFC 1928, RFC 1929).
fn socks_proxy(mut stream: TcpStream) {
    if let Some((stream, target)) = socks_handshake(&mut stream) {
        relay(stream, &target);
    }
}

/// Authenticates a SOCKS client, and returns its connection and the address that it requests.
fn socks_handshake(stream: &mut TcpStream) -> Option<(TcpStream, String)> {
    let mut take = |count: usize| {
        let mut bytes = vec![0; count];
        stream.read_exact(&mut bytes).ok().map(|()| (bytes, stream.try_clone().expect("a socket")))
    };
    let (greeting, _) = take(2)?;
    let (_, mut answer) = take(usize::from(greeting[1]))?;
    answer.write_all(&[5, 2]).ok()?;
    let (head, _) = take(2)?;
    let (user, _) = take(usize::from(head[1]))?;
    let (length, _) = take(1)?;
    let (password, mut answer) = take(usize::from(length[0]))?;
    let known = user == b"me" && password == b"p@ss";
    answer.write_all(&[1, u8::from(!known)]).ok()?;
    let (request, _) = take(4).filter(|_| known)?;
    let host = match request[3] {
        1 => take(4)?.0.iter().map(u8::to_string).collect::<Vec<_>>().join("."),
        _ => {
            let (length, _) = take(1)?;
            String::from_utf8(take(usize::from(length[0]))?.0).ok()?
        }
    };
    let (port, mut answer) = take(2)?;
    answer.write_all(&[5, 0, 0, 1, 0, 0, 0, 0, 0, 0]).ok()?;
    Some((answer, format!("{host}:{}", u16::from_be_bytes([port[0], port[1]]))))
}
