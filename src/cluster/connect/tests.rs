use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::sync::{Arc, Mutex};

use tempfile::TempDir;

use crate::cluster::connect::flags::RequestTimeout;
use crate::cluster::live::ApiReader;

use super::*;

const CONFIG: &str = r#"
apiVersion: v1
kind: Config
current-context: prod
clusters:
- name: prod
  cluster: {server: "https://prod.example:6443", certificate-authority: ca.crt, tls-server-name: other}
- name: dev
  cluster: {server: "https://dev.example/k8s/clusters/c-1", insecure-skip-tls-verify: true}
contexts:
- name: prod
  context: {cluster: prod, user: admin}
- name: development
  context: {cluster: dev, user: exec}
- name: dangling
  context: {cluster: gone, user: admin}
users:
- name: admin
  user: {token: from-file}
- name: exec
  user:
    exec: {apiVersion: client.authentication.k8s.io/v1, command: no-such-plugin-of-ours, installHint: "see https://example.com", interactiveMode: Never}
"#;

fn write(dir: &TempDir, name: &str, text: &str) -> PathBuf {
    let path = dir.path().join(name);
    std::fs::create_dir_all(path.parent().unwrap()).unwrap();
    std::fs::write(&path, text).unwrap();
    path
}

/// Creates a home directory with one kubeconfig.
fn home_with_kubeconfig(text: &str) -> (TempDir, Environment) {
    let dir = TempDir::new().unwrap();
    write(&dir, ".kube/config", text);
    let environment = Environment { home: Some(dir.path().to_owned()), ..Environment::default() };
    (dir, environment)
}

fn flags() -> ConnectionFlags {
    ConnectionFlags {
        request_timeout: RequestTimeout(Some(Duration::from_secs(5))),
        ..ConnectionFlags::default()
    }
}

fn some(text: impl Into<String>) -> Option<String> {
    Some(text.into())
}

fn resolve_ok(flags: &ConnectionFlags, environment: &Environment) -> ResolvedConfig {
    resolve(flags, environment).unwrap()
}

fn resolve_err(flags: &ConnectionFlags, environment: &Environment) -> ConnectError {
    resolve(flags, environment).err().unwrap()
}

fn token(user: &AuthInfo) -> String {
    super::kubeconfig::inline_token(user).unwrap_or_default()
}

#[test]
fn context_flag_overrides_current_context() {
    let (dir, environment) = home_with_kubeconfig(CONFIG);
    let resolved = resolve_ok(&flags(), &environment);
    assert_eq!(resolved.context.as_deref(), Some("prod"));
    assert_eq!(resolved.cluster.server.as_deref(), Some("https://prod.example:6443"));
    assert_eq!(
        resolved.cluster.certificate_authority,
        some(dir.path().join(".kube/ca.crt").to_string_lossy())
    );
    assert_eq!(token(&resolved.user), "from-file");

    let resolved =
        resolve_ok(&ConnectionFlags { context: some("development"), ..flags() }, &environment);
    assert_eq!(resolved.cluster.server.as_deref(), Some("https://dev.example/k8s/clusters/c-1"));
    assert_eq!(auth_method(&resolved.user), AuthMethod::Exec("no-such-plugin-of-ours".to_owned()));

    let resolved = resolve_ok(
        &ConnectionFlags { cluster: some("dev"), user: some("admin"), ..flags() },
        &environment,
    );
    assert_eq!(resolved.context.as_deref(), Some("prod"));
    assert_eq!(resolved.cluster.insecure_skip_tls_verify, Some(true));
    assert_eq!(token(&resolved.user), "from-file");
}

#[test]
fn flags_override_kubeconfig_like_kubectl() {
    let (_dir, environment) = home_with_kubeconfig(CONFIG);
    let resolved = resolve_ok(
        &ConnectionFlags { server: some("https://1.2.3.4"), token: some("given"), ..flags() },
        &environment,
    );
    assert_eq!(resolved.cluster.server.as_deref(), Some("https://1.2.3.4"));
    assert_eq!(
        resolved.cluster.tls_server_name, None,
        "--server alone clears the kubeconfig's name"
    );
    assert!(resolved.cluster.certificate_authority.is_some());
    assert_eq!(token(&resolved.user), "given");

    let resolved =
        resolve_ok(&ConnectionFlags { insecure_skip_tls_verify: true, ..flags() }, &environment);
    assert_eq!(resolved.cluster.certificate_authority, None);
    let resolved = resolve_ok(
        &ConnectionFlags { context: some("development"), token: some("given"), ..flags() },
        &environment,
    );
    assert_eq!(auth_method(&resolved.user), AuthMethod::Token, "a token beats the plugin");
    let both = ConnectionFlags {
        insecure_skip_tls_verify: true,
        certificate_authority: some("ca.crt"),
        ..flags()
    };
    assert!(matches!(resolve_err(&both, &environment), ConnectError::Settings(_)));
    assert!(matches!(
        resolve_err(&ConnectionFlags { as_uid: some("1"), ..flags() }, &environment),
        ConnectError::Settings(_)
    ));

    // Credentials are never sent over plain HTTP.
    let resolved = resolve_ok(
        &ConnectionFlags { server: some("http://localhost:8001"), as_user: some("a"), ..flags() },
        &environment,
    );
    assert_eq!(auth_method(&resolved.user), AuthMethod::None);
    assert_eq!(resolved.user.impersonate.as_deref(), Some("a"));
    // Without a scheme, the TLS settings decide between http and https.
    let resolved =
        resolve_ok(&ConnectionFlags { server: some("1.2.3.4:6443"), ..flags() }, &environment);
    assert_eq!(resolved.cluster.server.as_deref(), Some("https://1.2.3.4:6443"));
    let no_environment = Environment::default();
    let resolved =
        resolve_ok(&ConnectionFlags { server: some("localhost:8080"), ..flags() }, &no_environment);
    assert_eq!(
        (resolved.cluster.server.as_deref(), resolved.context),
        (Some("http://localhost:8080"), None)
    );
    assert!(matches!(
        resolve_err(&ConnectionFlags { server: some("ftp://x"), ..flags() }, &no_environment),
        ConnectError::Settings(_)
    ));
}

#[test]
fn the_first_of_several_files_wins() {
    let dir = TempDir::new().unwrap();
    let one = write(
        &dir,
        "one",
        "current-context: ''\nclusters:\n- name: c\n  cluster: {server: 'https://first'}\n",
    );
    let two = write(
        &dir,
        "two",
        "apiVersion: v1\ncurrent-context: x\nclusters:\n- name: c\n  cluster: {server: 'https://second'}\n\
         contexts:\n- name: x\n  context: {cluster: c, user: u}\nusers:\n- name: u\n  user: {token: t}\n",
    );
    let three = write(&dir, "three", "current-context: y\n");
    let list =
        std::env::join_paths([Path::new(""), &one, Path::new("/nonexistent/file"), &two, &three])
            .unwrap();
    let environment = Environment {
        kubeconfig: Some(list),
        home: Some("/nonexistent".into()),
        ..Environment::default()
    };
    let resolved = resolve_ok(&flags(), &environment);
    assert_eq!(resolved.context.as_deref(), Some("x"));
    assert_eq!(resolved.cluster.server.as_deref(), Some("https://first"));
    assert_eq!(token(&resolved.user), "t");

    // `--kubeconfig` replaces all other files.
    let error =
        resolve_err(&ConnectionFlags { kubeconfig: Some(one.clone()), ..flags() }, &environment);
    assert!(matches!(error, ConnectError::NoCurrentContext { .. }), "{error}");
    assert!(error.to_string().contains(&*one.to_string_lossy()));
}

#[test]
fn missing_kubeconfig_is_an_error() {
    let environment = Environment { home: Some("/nonexistent".into()), ..Environment::default() };
    let error = resolve_err(&flags(), &environment);
    assert!(error.to_string().contains("/nonexistent/.kube/config"), "{error}");
    assert!(error.hint().unwrap().to_string().contains("KUBECONFIG"));
    let error = resolve_err(
        &ConnectionFlags { kubeconfig: Some("/nonexistent/k".into()), ..flags() },
        &environment,
    );
    assert!(
        matches!(error, ConnectError::ReadKubeconfig { .. })
            && error.to_string().contains("/nonexistent/k"),
        "{error}"
    );
    let dir = TempDir::new().unwrap();
    let error = resolve_err(
        &ConnectionFlags { kubeconfig: Some(dir.path().into()), ..flags() },
        &environment,
    );
    assert!(matches!(error, ConnectError::ReadKubeconfig { .. }), "{error}");
}

#[test]
fn parse_error_shows_file_and_line_but_no_secret() {
    for text in [
        "clusters:\n- name: c\n  cluster: {server: [s3cret}\n",
        "users:\n- name: u\n  user:\n\ttoken: s3cret\n",
        "users:\n- name: u\n  user: {token: [s3cret]}\n",
        "clusters: s3cret\n",
        "contexts:\n- context: {user: s3cret}\n",
    ] {
        let (dir, environment) = home_with_kubeconfig(text);
        let error = resolve_err(&flags(), &environment);
        let message = error.to_string();
        assert!(
            matches!(error, ConnectError::BrokenKubeconfig { line: Some(_), .. }),
            "{text}: {message}"
        );
        assert!(message.contains(&*dir.path().join(".kube/config").to_string_lossy()), "{message}");
        assert!(!message.contains("s3cret") && !message.contains('\n'), "{message}");
    }
    let (_dir, environment) = home_with_kubeconfig("");
    assert!(matches!(resolve_err(&flags(), &environment), ConnectError::NoKubeconfig { .. }));
    let dir = TempDir::new().unwrap();
    std::fs::write(dir.path().join("k"), b"\xff\x00\x01\x02").unwrap();
    resolve_err(
        &ConnectionFlags { kubeconfig: Some(dir.path().join("k")), ..flags() },
        &environment,
    );
}

#[test]
fn undefined_kubeconfig_names_are_errors() {
    let (_dir, environment) = home_with_kubeconfig(CONFIG);
    let error = resolve_err(&ConnectionFlags { context: some("prdo"), ..flags() }, &environment);
    assert_eq!(error.hint().unwrap().to_string(), "did you mean \"prod\"?");
    let error = resolve_err(&ConnectionFlags { context: some("staging"), ..flags() }, &environment);
    assert_eq!(error.hint().unwrap().to_string(), "it has: prod, development, dangling");
    let error =
        resolve_err(&ConnectionFlags { context: some("dangling"), ..flags() }, &environment);
    assert!(error.to_string().contains("cluster named \"gone\""), "{error}");
    let error = resolve_err(&ConnectionFlags { user: some("admim"), ..flags() }, &environment);
    assert_eq!(error.hint().unwrap().to_string(), "did you mean \"admin\"?");
    let no_environment =
        Environment { home: Some("/nonexistent".into()), ..Environment::default() };
    assert!(matches!(
        resolve_err(&ConnectionFlags { context: some("prod"), ..flags() }, &no_environment),
        ConnectError::NoKubeconfig { .. }
    ));
    let (_dir, environment) = home_with_kubeconfig(&CONFIG.replace("current-context: prod", ""));
    let error = resolve_err(&flags(), &environment);
    assert_eq!(
        error.hint().unwrap().to_string(),
        "choose one with --context: prod, development, dangling"
    );
}

#[test]
fn incomplete_context_does_not_break_other_contexts() {
    let odd = CONFIG.replace(
        "- name: dangling",
        "- name: bare\n- name: no-cluster\n  context: {user: admin, namespace: x}\n- name: \
            dangling",
    );
    let (_dir, environment) = home_with_kubeconfig(&odd);
    assert_eq!(resolve_ok(&flags(), &environment).context.as_deref(), Some("prod"));
    let elsewhere = ConnectionFlags {
        context: some("no-cluster"),
        server: some("https://elsewhere"),
        ..flags()
    };
    assert_eq!(token(&resolve_ok(&elsewhere, &environment).user), "from-file");
}

/// Writes `text` to the token file, and returns the resolved inline token and method.
fn auth_with_token_file(
    environment: &Environment,
    path: &Path,
    text: &str,
) -> (String, AuthMethod) {
    std::fs::write(path, text).unwrap();
    let user = resolve_ok(&flags(), environment).user;
    (token(&user), auth_method(&user))
}

#[test]
fn token_file_overrides_inline_token() {
    let beside = CONFIG.replace("{token: from-file}", "{token: beside, tokenFile: token}");
    let (dir, environment) = home_with_kubeconfig(&beside);
    let path = dir.path().join(".kube/token");
    let in_file = AuthMethod::TokenFile(path.to_string_lossy().into_owned());
    assert_eq!(auth_with_token_file(&environment, &path, "renewed"), (String::new(), in_file));
    assert_eq!(auth_with_token_file(&environment, &path, "renewed\n").0, "renewed");
    // An unusable token file falls back to the inline token.
    assert_eq!(auth_with_token_file(&environment, &path, "\n").0, "beside");
    std::fs::remove_file(&path).unwrap();
    assert_eq!(token(&resolve_ok(&flags(), &environment).user), "beside");

    let (dir, environment) =
        home_with_kubeconfig(&CONFIG.replace("{token: from-file}", "{tokenFile: token}"));
    std::fs::write(dir.path().join(".kube/token"), "\n").unwrap();
    assert!(resolve_err(&flags(), &environment).to_string().contains("it is empty"));
}

#[test]
fn impersonation_flags_merge_per_field() {
    let acting = CONFIG.replace(
        "{token: from-file}",
        "{token: t, as: jane, as-groups: [dev], as-user-extra: {team: [a]}}",
    );
    let (_dir, environment) = home_with_kubeconfig(&acting);
    let other = ConnectionFlags {
        as_user: some("joe"),
        as_user_extra: vec!["shift=night".to_owned(), "shift=day".to_owned()],
        ..flags()
    };
    let user = resolve_ok(&other, &environment).user;
    assert_eq!(
        (user.impersonate, user.impersonate_groups),
        (some("joe"), Some(vec!["dev".to_owned()]))
    );
    let extra = user.impersonate_user_extra.unwrap();
    assert_eq!(
        (&extra["team"], &extra["shift"]),
        (&vec!["a".to_owned()], &vec!["night".to_owned(), "day".to_owned()])
    );
}

#[test]
fn kuberc_is_read_like_kubectl() {
    let (dir, environment) = home_with_kubeconfig(CONFIG);
    let read = |text: &str| {
        write(&dir, ".kube/kuberc", text);
        Kuberc::read(None, &environment).unwrap()
    };
    let head = "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\n";
    let preferences = read(&format!(
        "{head}defaults:\n- command: get\n  options: [{{name: output, default: wide}}]\n\
         - command: drain\n  options: [{{name: force, default: 'true'}}]\n"
    ));
    assert_eq!(preferences.drain_defaults().collect::<Vec<_>>(), [("force", "true")]);
    assert!(preferences.check_plugin_allowed("any").is_ok());
    let older = "apiVersion: kubectl.config.k8s.io/v1alpha1\nkind: Preference\noverrides:\n- \
        command: drain\n  flags: [{name: timeout, default: 5m}]\n";
    assert_eq!(read(older).drain_defaults().collect::<Vec<_>>(), [("timeout", "5m")]);

    for (policy, allowed) in [
        ("credentialPluginPolicy: AllowAll", true),
        ("credentialPluginPolicy: DenyAll", false),
        ("credentialPluginPolicy: Allowlist\ncredentialPluginAllowlist: [{command: sh}]", true),
        ("credentialPluginPolicy: Allowlist\ncredentialPluginAllowlist: [{command: other}]", false),
        ("credentialPluginPolicy: Allowlist", false),
    ] {
        assert_eq!(
            read(&format!("{head}{policy}\n")).check_plugin_allowed("sh").is_ok(),
            allowed,
            "{policy}"
        );
    }

    // kubectl only warns about a broken default file. A named file must be valid or empty.
    assert_eq!(read("x: [").drain_defaults().count(), 0);
    let named = dir.path().join(".kube/kuberc");
    for (text, good) in [("", true), ("\n---\n# nothing yet\n", true), ("kind: Other\n", false)] {
        write(&dir, ".kube/kuberc", text);
        assert_eq!(Kuberc::read(Some(&named), &environment).is_ok(), good, "{text:?}");
    }
    assert!(matches!(Kuberc::read(Some(&named), &environment), Err(ConnectError::Settings(_))));
    write(&dir, ".kube/kuberc", &format!("{head}credentialPluginPolicy: DenyAll\n"));
    assert!(Kuberc::read(None, &environment).unwrap().check_plugin_allowed("any").is_err());
    let off = Environment { kuberc: Some("off".into()), ..environment.clone() };
    let disabled = Environment { kuberc_disabled: true, ..environment };
    for off in [off, disabled] {
        assert!(Kuberc::read(None, &off).unwrap().check_plugin_allowed("any").is_ok());
        assert!(Kuberc::read(Some(&named), &off).is_err());
    }
}

#[test]
fn saving_refreshed_tokens_preserves_other_fields() {
    let dir = TempDir::new().unwrap();
    let text = "apiVersion: v1\nkind: Config\nours: {a: 1}\nclusters:\n- name: c\n  cluster: {server: 'https://h', later: x}\n\
                contexts:\n- name: odd\n  context: {namespace: '0123', ours: yes}\nusers:\n- name: other\n  user: {token: '1e5'}\n\
                - name: u\n  user:\n    auth-provider:\n      name: oidc\n      config: {client-id: me, id-token: old}\n";
    let path = write(&dir, "config", text);
    let renewed = [("client-id", "me"), ("id-token", "new"), ("refresh-token", "0777")];
    let renewed = renewed.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
    file::save_tokens(&path, "u", &renewed).unwrap();
    let mut expected: serde_json::Value = serde_saphyr::from_str(text).unwrap();
    expected["users"][1]["user"]["auth-provider"]["config"] = serde_json::json!(renewed);
    let written: serde_json::Value =
        serde_saphyr::from_str(&std::fs::read_to_string(&path).unwrap()).unwrap();
    assert_eq!(written, expected);
    assert!(!dir.path().join("config.lock").exists());
}

#[test]
fn a_pod_uses_its_service_account() {
    let dir = TempDir::new().unwrap();
    let pod = Environment {
        home: Some("/nonexistent".into()),
        service_host: some("fd00::1"),
        service_port: some("443"),
        service_account: dir.path().to_owned(),
        ..Environment::default()
    };
    assert!(
        matches!(resolve_err(&flags(), &pod), ConnectError::NoKubeconfig { .. }),
        "no token, no service account"
    );
    write(&dir, "token", "t");
    write(&dir, "ca.crt", "");
    let resolved = resolve_ok(&ConnectionFlags { as_user: some("a"), ..flags() }, &pod);
    assert_eq!(resolved.cluster.server.as_deref(), Some("https://[fd00::1]:443"));
    assert_eq!(
        auth_method(&resolved.user),
        AuthMethod::TokenFile(dir.path().join("token").to_string_lossy().into())
    );
    assert!(resolved.cluster.certificate_authority.is_some());
    assert_eq!(resolved.user.impersonate.as_deref(), Some("a"));
    // A kubeconfig takes precedence.
    let (_home, mut environment) = home_with_kubeconfig(CONFIG);
    (environment.service_host, environment.service_port) = (pod.service_host, pod.service_port);
    environment.service_account = pod.service_account;
    assert_eq!(resolve_ok(&flags(), &environment).context.as_deref(), Some("prod"));
}

fn environment_with_proxies(no_proxy: &str) -> Environment {
    Environment {
        https_proxy: some("proxy:3128"),
        http_proxy: some("socks5://plain:1080"),
        no_proxy: some(no_proxy),
        ..Environment::default()
    }
}

#[test]
fn proxy_variables_follow_go_rules() {
    let proxied = |server: &str, no_proxy: &str| {
        environment_proxy(server, &environment_with_proxies(no_proxy)).is_some()
    };
    assert_eq!(
        environment_proxy("https://api.example", &environment_with_proxies("")).as_deref(),
        Some("http://proxy:3128")
    );
    assert_eq!(
        environment_proxy("http://api.example", &environment_with_proxies("")).as_deref(),
        Some("socks5://plain:1080")
    );
    for (server, no_proxy, expected) in [
        ("https://localhost:6443", "", false),
        ("https://127.0.0.1:6443", "", false),
        ("https://[::1]:6443", "", false),
        ("https://api.example", "*", false),
        ("https://api.example", "other, api.example,", false),
        ("https://api.example", "example", false),
        ("https://example", ".example", true),
        ("https://api.example", "*.example", false),
        ("https://api.example:6443", "api.example:443", true),
        ("https://api.example", "api.example:443", false),
        ("https://apiexample", "example", true),
        ("https://10.1.2.3:6443", "10.0.0.0/8", false),
        ("https://11.1.2.3:6443", "10.0.0.0/8", true),
        ("https://11.1.2.3:6443", "0.0.0.0/0", false),
        ("https://10.1.2.3:6443", "10.1.2.3", false),
        ("https://[fd00::1]:6443", "fd00::/16", false),
        ("https://10.1.2.3:6443", "10.0.0.0/99", true),
    ] {
        assert_eq!(proxied(server, no_proxy), expected, "{server} with NO_PROXY={no_proxy}");
    }
}

#[test]
fn passwords_and_control_characters_are_not_shown() {
    assert_eq!(without_password("https://u:p@h:1/x@y"), "https://h:1/x@y");
    assert_eq!(without_password("https://h/x"), "https://h/x");
    assert_eq!(without_password("u:p@h:3128"), "h:3128");
    let with_password = ConnectionFlags { server: some("https://u:secret@h"), ..flags() };
    assert!(!with_password.to_shell_args().concat().contains("secret"));
}

#[test]
fn tokens_are_trimmed_and_validated() {
    let no_environment = Environment::default();
    let to =
        |token: &str| ConnectionFlags { server: some("https://h"), token: some(token), ..flags() };
    assert!(matches!(
        resolve_err(&to("a\nb"), &no_environment),
        ConnectError::CredentialData { .. }
    ));
    assert_eq!(token(&resolve_ok(&to("ab"), &no_environment).user), "ab");

    let (dir, environment) =
        home_with_kubeconfig(&CONFIG.replace("token: from-file", "tokenFile: t"));
    let error = resolve_err(&flags(), &environment);
    assert!(
        matches!(error, ConnectError::CredentialData { .. }) && error.to_string().contains("/t: "),
        "{error}"
    );
    write(&dir, ".kube/t", "abc\n");
    assert_eq!(token(&resolve_ok(&flags(), &environment).user), "abc");
    write(&dir, ".kube/t", "abc");
    let resolved = resolve_ok(&flags(), &environment).user;
    assert!(
        matches!(auth_method(&resolved), AuthMethod::TokenFile(_)),
        "a file that may be renewed is left to kube"
    );
}

#[tokio::test]
async fn invalid_server_urls_are_errors() {
    for server in [
        "https://",
        "https:///x",
        "https://?x",
        "https://[::1",
        "https://h:99999999",
        "https://a b",
        "http://\u{e9}",
        "/x",
        "https://h:",
    ] {
        let flags = ConnectionFlags {
            insecure_skip_tls_verify: true,
            ..flags_for_server(server.to_owned())
        };
        let opened = Connection::open(&flags, &Environment::default()).await;
        assert!(
            matches!(opened, Err(ConnectError::Settings(_))) || server == "https://h:",
            "{server}: {opened:?}"
        );
    }
}

// The tests below use loopback sockets.

/// A TLS server with its own certificate. It records requests and sends a fixed response.
struct TlsServer {
    port: u16,
    certificate: String,
    seen: Arc<Mutex<Vec<String>>>,
}

fn tls_server(name: &str, expired: bool, answer: &'static str) -> TlsServer {
    tls_server_for(None, name, expired, answer)
}

/// Starts a TLS server that can require a client certificate.
fn tls_server_for(
    client: Option<&rcgen::Certificate>,
    name: &str,
    expired: bool,
    answer: &'static str,
) -> TlsServer {
    let mut parameters = rcgen::CertificateParams::new(vec![name.to_owned()]).unwrap();
    if expired {
        parameters.not_after = rcgen::date_time_ymd(2001, 1, 1);
        parameters.not_before = rcgen::date_time_ymd(2000, 1, 1);
    }
    let key = rcgen::KeyPair::generate().unwrap();
    let certificate = parameters.self_signed(&key).unwrap();
    let provider = super::tls::crypto_provider();
    let config = rustls::ServerConfig::builder_with_provider(provider.clone())
        .with_safe_default_protocol_versions()
        .unwrap();
    let config = match client {
        None => config.with_no_client_auth(),
        Some(client) => {
            let mut roots = rustls::RootCertStore::empty();
            roots.add(client.der().clone()).unwrap();
            let verifier = rustls::server::WebPkiClientVerifier::builder_with_provider(
                Arc::new(roots),
                provider,
            )
            .build()
            .unwrap();
            config.with_client_cert_verifier(verifier)
        }
    };
    let config = config
        .with_single_cert(vec![certificate.der().clone()], key.serialize_der().try_into().unwrap())
        .unwrap();
    let config = Arc::new(config);
    let seen = Arc::new(Mutex::new(Vec::new()));
    let recorded = seen.clone();
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    std::thread::spawn(move || {
        for stream in listener.incoming() {
            let Ok(stream) = stream else { return };
            let mut stream = rustls::StreamOwned::new(
                rustls::ServerConnection::new(config.clone()).unwrap(),
                stream,
            );
            let Some(request) = read_request(&mut stream) else { continue };
            recorded.lock().unwrap().push(request);
            let _ = stream.write_all(answer.as_bytes());
            stream.conn.send_close_notify();
            let _ = stream.flush();
        }
    });
    TlsServer { port, certificate: certificate.pem(), seen }
}

/// Reads the request line and headers.
fn read_request(stream: &mut impl Read) -> Option<String> {
    let mut text = Vec::new();
    let mut buffer = [0; 1024];
    while !text.windows(4).any(|end| end == b"\r\n\r\n") {
        match stream.read(&mut buffer) {
            Ok(0) | Err(_) => return None,
            Ok(length) => text.extend_from_slice(&buffer[..length]),
        }
    }
    Some(String::from_utf8_lossy(&text).into_owned())
}

const VERSION: &str = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nConnection: \
    close\r\n\r\n{\"gitVersion\":\"v1.36.3\"}";
const UNAUTHORIZED: &str = "HTTP/1.1 401 Unauthorized\r\nContent-Type: application/json\r\nConnection: close\r\n\r\n\
                            {\"kind\":\"Status\",\"message\":\"Unauthorized\",\"code\":401}";

/// Starts a plain HTTP server that sends a fixed response.
fn plain_server(answer: &'static str) -> u16 {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    std::thread::spawn(move || {
        for stream in listener.incoming() {
            let Ok(mut stream): Result<TcpStream, _> = stream else { return };
            let _ = stream.read(&mut [0; 4096]);
            let _ = stream.write_all(answer.as_bytes());
        }
    });
    port
}

/// Returns a port on which nothing listens.
fn closed_port() -> u16 {
    TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port()
}

async fn server_version(
    flags: &ConnectionFlags,
    environment: &Environment,
) -> Result<String, ConnectError> {
    let connection = Connection::open(flags, environment).await?;
    Ok(ApiReader::new(connection, 0)
        .start_snapshot(&[])
        .await?
        .server_version
        .unwrap_or_default()
        .git_version)
}

async fn connect_error(flags: &ConnectionFlags, environment: &Environment) -> ConnectError {
    server_version(flags, environment).await.unwrap_err()
}

fn flags_for_server(server: String) -> ConnectionFlags {
    ConnectionFlags { server: Some(server), ..flags() }
}

#[tokio::test]
async fn unreachable_server_is_reported() {
    let no_environment = Environment::default();
    for scheme in ["http", "https"] {
        let server = format!("{scheme}://127.0.0.1:{}", closed_port());
        let error = connect_error(
            &ConnectionFlags { insecure_skip_tls_verify: true, ..flags_for_server(server.clone()) },
            &no_environment,
        )
        .await;
        assert!(
            matches!(error, ConnectError::Unreachable { how: Unreachable::Refused, .. }),
            "{error:?}"
        );
        assert_eq!(
            error.to_string(),
            format!("cannot reach the API server {server}: connection refused")
        );
    }
    // A 64-character label is invalid, so no DNS query is sent.
    let error = connect_error(
        &flags_for_server(format!("http://{}.invalid:6443", "x".repeat(64))),
        &no_environment,
    )
    .await;
    assert!(matches!(error, ConnectError::Unreachable { how: Unreachable::Dns, .. }), "{error:?}");

    let silent = TcpListener::bind("127.0.0.1:0").unwrap();
    let mut flags = flags_for_server(format!("https://{}", silent.local_addr().unwrap()));
    flags.insecure_skip_tls_verify = true;
    flags.request_timeout = RequestTimeout(Some(Duration::from_millis(300)));
    let error = connect_error(&flags, &no_environment).await;
    assert!(
        matches!(error, ConnectError::Unreachable { how: Unreachable::Timeout, .. }),
        "{error:?}"
    );
}

#[tokio::test]
async fn server_certificates_are_verified() {
    let dir = TempDir::new().unwrap();
    let no_environment = Environment::default();
    let server = tls_server("localhost", false, VERSION);
    let own = write(&dir, "own.crt", &server.certificate).to_string_lossy().into_owned();
    let other = write(&dir, "other.crt", &tls_server("localhost", false, VERSION).certificate)
        .to_string_lossy()
        .into_owned();
    let at = |host: &str, authority: &str| ConnectionFlags {
        certificate_authority: some(authority),
        ..flags_for_server(format!("https://{host}:{}", server.port))
    };
    let tls_failure = |error: ConnectError| match error {
        ConnectError::Tls { how, message, .. } => (how, message),
        other => panic!("{other:?}"),
    };

    assert_eq!(server_version(&at("localhost", &own), &no_environment).await.unwrap(), "v1.36.3");
    assert_eq!(
        tls_failure(connect_error(&at("localhost", &other), &no_environment).await).0,
        TlsFailure::UnknownAuthority
    );
    let (wrong, message) =
        tls_failure(connect_error(&at("127.0.0.1", &own), &no_environment).await);
    assert_eq!(wrong, TlsFailure::WrongName);
    assert!(message.contains("127.0.0.1") && message.contains("localhost"), "{message}");
    let named = ConnectionFlags { tls_server_name: some("localhost"), ..at("127.0.0.1", &own) };
    assert_eq!(server_version(&named, &no_environment).await.unwrap(), "v1.36.3");
    let insecure = ConnectionFlags {
        insecure_skip_tls_verify: true,
        ..flags_for_server(format!("https://127.0.0.1:{}", server.port))
    };
    assert_eq!(server_version(&insecure, &no_environment).await.unwrap(), "v1.36.3");

    let expired = tls_server("localhost", true, VERSION);
    let own = write(&dir, "expired.crt", &expired.certificate).to_string_lossy().into_owned();
    let flags = ConnectionFlags {
        certificate_authority: Some(own.clone()),
        ..flags_for_server(format!("https://localhost:{}", expired.port))
    };
    assert_eq!(tls_failure(connect_error(&flags, &no_environment).await).0, TlsFailure::Expired);

    let flags = ConnectionFlags {
        certificate_authority: Some(own),
        ..flags_for_server(format!("https://localhost:{}", plain_server(VERSION)))
    };
    assert_eq!(tls_failure(connect_error(&flags, &no_environment).await).0, TlsFailure::NotTls);

    let missing = ConnectionFlags {
        certificate_authority: some("/nonexistent/ca.crt"),
        ..flags_for_server("https://localhost".to_owned())
    };
    let error = connect_error(&missing, &no_environment).await;
    assert!(
        matches!(error, ConnectError::CredentialData { .. })
            && error.to_string().contains("/nonexistent/ca.crt"),
        "{error}"
    );
    for (text, expected_text) in [
        ("nonsense", "no certificate"),
        ("-----BEGIN CERTIFICATE-----\n!\n-----END", "broken"),
        ("-----BEGIN CERTIFICATE-----\nYQ==\n", "broken"),
    ] {
        let authority = write(&dir, "bad.crt", text).to_string_lossy().into_owned();
        let error = connect_error(&at("localhost", &authority), &no_environment).await;
        assert!(
            matches!(error, ConnectError::CredentialData { .. })
                && error.to_string().contains(expected_text),
            "{error}"
        );
    }
    let half = ConnectionFlags { client_certificate: some("/nonexistent/c"), ..insecure };
    assert!(matches!(
        connect_error(&half, &no_environment).await,
        ConnectError::CredentialData { .. }
    ));
}

#[tokio::test]
async fn credentials_are_sent() {
    let server = tls_server("localhost", false, VERSION);
    let flags = ConnectionFlags {
        insecure_skip_tls_verify: true,
        token: some("t0ken"),
        as_user: some("jane"),
        as_uid: some("u-1"),
        as_group: vec!["a".to_owned(), "b".to_owned()],
        ..flags_for_server(format!("https://127.0.0.1:{}/k8s/clusters/c-1/", server.port))
    };
    server_version(&flags, &Environment::default()).await.unwrap();
    let request = server.seen.lock().unwrap()[0].clone();
    for part in [
        "GET /k8s/clusters/c-1/version HTTP/1.1",
        "authorization: Bearer t0ken",
        "impersonate-user: jane",
        "impersonate-uid: u-1",
        "impersonate-group: a",
        "impersonate-group: b",
    ] {
        assert!(request.contains(part), "{part} in {request}");
    }
}

#[tokio::test]
async fn rejected_token_is_reported() {
    let server = tls_server("localhost", false, UNAUTHORIZED);
    let url = format!("https://127.0.0.1:{}", server.port);
    let flags = ConnectionFlags {
        insecure_skip_tls_verify: true,
        token: some("old"),
        ..flags_for_server(url.clone())
    };
    let error = connect_error(&flags, &Environment::default()).await;
    assert!(
        matches!(error, ConnectError::Unauthorized { credential: AuthMethod::Token, .. }),
        "{error:?}"
    );
    assert_eq!(
        error.to_string(),
        format!("the API server {url} does not accept the credential (401): Unauthorized")
    );
    assert!(error.hint().unwrap().to_string().contains("get a new one"));
    let error =
        connect_error(&ConnectionFlags { token: None, ..flags }, &Environment::default()).await;
    assert!(error.hint().unwrap().to_string().contains("no credential"));
}

#[tokio::test]
async fn missing_or_failing_plugin_is_reported() {
    let (_dir, environment) = home_with_kubeconfig(CONFIG);
    let error =
        connect_error(&ConnectionFlags { context: some("development"), ..flags() }, &environment)
            .await;
    assert!(
        matches!(&error, ConnectError::ExecMissing { command, .. } if command == "no-such-plugin-of-ours"),
        "{error:?}"
    );
    assert_eq!(error.hint().unwrap().to_string(), "see https://example.com");

    for (script, expected_text) in [
        ("exit 3", "exit status: 3"),
        ("echo s3cret", "did not print an ExecCredential"),
        (
            r#"echo '{"kind":"ExecCredential","apiVersion":"client.authentication.k8s.io/v1"}'"#,
            "no credential",
        ),
    ] {
        let (_dir, environment) = home_with_kubeconfig(&with_plugin(closed_port(), script));
        let error = connect_error(&flags(), &environment).await;
        let message = error.to_string();
        assert!(
            matches!(error, ConnectError::ExecFailed { .. }) && message.contains(expected_text),
            "{message}"
        );
        assert!(
            !message.contains("s3cret") && !message.contains("KUBERNETES_EXEC_INFO"),
            "{message}"
        );
    }
}

fn with_plugin(port: u16, script: &str) -> String {
    format!(
        "current-context: x\nclusters:\n- name: x\n  cluster: {{server: 'https://127.0.0.1:{port}', insecure-skip-tls-verify: true}}\n\
         contexts:\n- name: x\n  context: {{cluster: x, user: x}}\nusers:\n- name: x\n  user:\n    exec:\n      \
         apiVersion: client.authentication.k8s.io/v1\n      interactiveMode: Never\n      command: sh\n      args:\n      - -c\n      - |\n        {script}\n"
    )
}

#[tokio::test]
async fn client_certificates_are_presented() {
    let key = rcgen::KeyPair::generate().unwrap();
    let certificate = rcgen::CertificateParams::new(vec!["client".to_owned()])
        .unwrap()
        .self_signed(&key)
        .unwrap();
    let server = tls_server_for(Some(&certificate), "localhost", false, VERSION);
    let dir = TempDir::new().unwrap();
    let path = |name: &str, text: &str| some(write(&dir, name, text).to_string_lossy());
    let without = ConnectionFlags {
        insecure_skip_tls_verify: true,
        ..flags_for_server(format!("https://127.0.0.1:{}", server.port))
    };
    let with = ConnectionFlags {
        client_certificate: path("c.crt", &certificate.pem()),
        client_key: path("c.key", &key.serialize_pem()),
        ..without.clone()
    };
    let no_environment = Environment::default();
    assert_eq!(server_version(&with, &no_environment).await.unwrap(), "v1.36.3");
    let error = connect_error(&without, &no_environment).await;
    assert!(
        matches!(error, ConnectError::Tls { how: TlsFailure::ClientCertificate, .. }),
        "{error:?}"
    );
    let half = ConnectionFlags { client_key: None, ..with.clone() };
    assert!(connect_error(&half, &no_environment).await.to_string().contains("both"));
    let garbage = ConnectionFlags { client_certificate: path("bad.crt", "nonsense"), ..with };
    assert!(matches!(
        connect_error(&garbage, &no_environment).await,
        ConnectError::CredentialData { .. }
    ));

    // A plugin may print a certificate too.
    let credential = serde_json::json!({
        "kind": "ExecCredential", "apiVersion": "client.authentication.k8s.io/v1",
        "status": {"clientCertificateData": certificate.pem(), "clientKeyData": key.serialize_pem()},
    });
    let printed = path("credential", &credential.to_string()).unwrap();
    let (_dir, environment) =
        home_with_kubeconfig(&with_plugin(server.port, &format!("cat {printed}")));
    assert_eq!(server_version(&flags(), &environment).await.unwrap(), "v1.36.3");
}

fn home_with_proxy(proxy: &str) -> (TempDir, Environment) {
    home_with_kubeconfig(&format!(
        "current-context: x\nclusters:\n- name: x\n  cluster: {{server: 'https://api.invalid:6443', insecure-skip-tls-verify: true, proxy-url: '{proxy}'}}\n\
             contexts:\n- name: x\n  context: {{cluster: x, user: x}}\n"
    ))
}

#[tokio::test]
async fn proxy_failures_are_reported() {
    let denies = plain_server("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n");
    let asks =
        plain_server("HTTP/1.1 407 Proxy Authentication Required\r\nContent-Length: 0\r\n\r\n");
    for (proxy, expected_text) in [
        (format!("http://user:s3cret@127.0.0.1:{}", closed_port()), "refused"),
        (format!("socks5://127.0.0.1:{}", closed_port()), "cannot be reached"),
        (format!("http://127.0.0.1:{denies}"), "the proxy refused"),
        (format!("http://127.0.0.1:{asks}"), "authorization required"),
        ("ftp://proxy".to_owned(), "must begin with"),
        ("http://bad host".to_owned(), "invalid"),
    ] {
        let (_dir, environment) = home_with_proxy(&proxy);
        let error = connect_error(&flags(), &environment).await;
        let message = error.to_string();
        assert!(
            matches!(error, ConnectError::Proxy { .. }) && message.contains(expected_text),
            "{proxy}: {error:?}"
        );
        assert!(!message.contains("s3cret"), "{message}");
        assert!(error.hint().is_some());
    }
}

#[tokio::test]
async fn non_kubernetes_endpoint_is_reported() {
    let no_environment = Environment::default();
    for answer in [
        "HTTP/1.1 200 OK\r\nContent-Type: text/html\r\nConnection: close\r\n\r\n<html>",
        "HTTP/1.1 302 Found\r\nLocation: /login\r\nConnection: close\r\n\r\n",
        "HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\nClient sent an HTTP request to an \
            HTTPS server.\n",
        "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nConnection: close\r\n\r\n{}",
    ] {
        let error = connect_error(
            &flags_for_server(format!("http://127.0.0.1:{}", plain_server(answer))),
            &no_environment,
        )
        .await;
        assert!(matches!(error, ConnectError::NotKubernetes { .. }), "{answer}: {error:?}");
        assert!(
            error.hint().unwrap().to_string().contains("https://")
                == answer.contains("HTTPS server")
        );
    }
}
