//! Tests the binary as a plugin, with the real kubectl, krew and bash.

use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

use tempfile::TempDir;

use crate::components;
use crate::tools::GO;

trials! {
    needs [GO];
    kubectl_completes_commands_flags_and_names,
    completion_times_out_on_an_unresponsive_server,
    bash_completes_the_binary,
    each_k9s_plugin_queries_its_cluster_and_pages_the_output,
    krew_installs_upgrades_and_removes,
}

const BINARY: &str = env!("CARGO_BIN_EXE_kubectl-gpustack_ha");
const EXAMPLE: &str = "examples/high-availability.yaml";
const KREW_VERSION: &str = "v0.5.0";

/// An isolated home directory with kubectl on its `PATH`.
struct Home {
    folder: TempDir,
    path: OsString,
}

impl Home {
    fn new() -> Self {
        let folder = TempDir::new().unwrap();
        let bin = folder.path().join("bin");
        fs::create_dir(&bin).unwrap();
        symlink(components::ensure_built().unwrap().join("kubectl"), bin.join("kubectl")).unwrap();
        let entries = [bin, folder.path().join("krew/bin"), "/usr/bin".into(), "/bin".into()];
        let path = std::env::join_paths(entries).unwrap();
        Self { folder, path }
    }

    fn file(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn command(&self, program: impl AsRef<Path>) -> Command {
        let mut command = Command::new(program.as_ref());
        command
            .current_dir(env!("CARGO_MANIFEST_DIR"))
            .env_clear()
            .env("PATH", &self.path)
            .env("HOME", self.folder.path())
            .env("KREW_ROOT", self.file("krew"))
            .env("KREW_NO_UPGRADE_CHECK", "1")
            .env("KREW_DEFAULT_INDEX_URI", self.file("index"))
            .stdin(Stdio::null());
        command
    }

    fn run(&self, words: &[&str]) -> Output {
        self.command(self.file("bin/kubectl")).args(words).output().unwrap()
    }

    /// Runs kubectl, asserts that it succeeds, and returns its output.
    #[track_caller]
    fn kubectl(&self, words: &[&str]) -> String {
        assert_success(&self.run(words))
    }

    /// Returns kubectl's completions. The last line is the shell directive.
    #[track_caller]
    fn complete(&self, words: &[&str]) -> Vec<String> {
        let text = self.kubectl(&[&["__complete", "gpustack-ha"], words].concat());
        text.lines().map(|line| line.split('\t').next().unwrap().to_owned()).collect()
    }

    /// Writes a kubeconfig for `server` with a single context, `live`.
    fn write_kubeconfig(&self, server: &str) -> PathBuf {
        let file = self.file("config");
        let text = format!(
            "apiVersion: v1\nkind: Config\nclusters: [{{name: c, cluster: {{server: '{server}'}}}}]\n\
             users: [{{name: u, user: {{}}}}]\ncontexts: [{{name: live, context: {{cluster: c, user: u}}}}]\n"
        );
        fs::write(&file, text).unwrap();
        file
    }

    /// Puts the binary and its `kubectl_complete-` link on `PATH`.
    fn link_binaries(&self) {
        symlink(BINARY, self.file("bin/kubectl-gpustack_ha")).unwrap();
        let output = self
            .command(self.file("bin/kubectl-gpustack_ha"))
            .args(["completion", "install"])
            .output();
        let stdout = assert_success(&output.unwrap());
        assert!(stdout.contains("bin/kubectl_complete-gpustack_ha (made)"), "{stdout}");
    }
}

#[track_caller]
fn assert_success(output: &Output) -> String {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    assert!(output.status.success(), "{}{}", text(&output.stdout), text(&output.stderr));
    text(&output.stdout)
}

/// Starts an HTTP server on loopback and returns its URL. It responds with what `answer` returns
/// for the request path, or with 404.
fn serve(answer: impl Fn(&str) -> Option<Vec<u8>> + Send + 'static) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    thread::spawn(move || {
        for stream in listener.incoming() {
            let mut stream = stream.unwrap();
            let mut lines = BufReader::new(stream.try_clone().unwrap()).lines();
            let first = lines.next().and_then(Result::ok).unwrap_or_default();
            while lines.next().and_then(Result::ok).is_some_and(|line| !line.is_empty()) {}
            let body = answer(first.split([' ', '?']).nth(1).unwrap_or_default());
            let status = if body.is_some() { "200 OK" } else { "404 Not Found" };
            let body = body.unwrap_or_default();
            let head = format!(
                "HTTP/1.1 {status}\r\nContent-Type: application/json\r\nContent-Length: \
                    {}\r\nConnection: close\r\n\r\n",
                body.len()
            );
            let _ = stream.write_all(&[head.as_bytes(), &body].concat());
        }
    });
    address
}

// Completion

/// Builds the JSON of a list of objects that have only a name.
fn list_body(kind: &str, names: [&str; 2]) -> Vec<u8> {
    let items: Vec<_> =
        names.iter().map(|name| serde_json::json!({"metadata": {"name": name}})).collect();
    serde_json::json!({"kind": kind, "apiVersion": "v1", "metadata": {}, "items": items})
        .to_string()
        .into_bytes()
}

fn kubectl_completes_commands_flags_and_names() {
    let home = Home::new();
    home.link_binaries();
    let again = home.kubectl(&["gpustack-ha", "completion", "install"]);
    assert!(again.contains("(there already)"), "{again}");
    assert_eq!(
        fs::read_link(home.file("bin/kubectl_complete-gpustack_ha")).unwrap(),
        Path::new("kubectl-gpustack_ha")
    );

    assert_eq!(home.complete(&["drain-pr"]), ["drain-preflight", ":4"]);
    assert_eq!(home.complete(&["drain-preflight", "--one-b"]), ["--one-by-one", ":4"]);
    assert_eq!(home.complete(&["drain-preflight", "--output=js"]), ["json", ":4"]);
    assert_eq!(home.complete(&["drain-preflight", "-f", ""]), [":0"], "files are the shell's");
    assert_eq!(
        home.complete(&["drain-preflight", "-f", EXAMPLE, "cp-1", ""]),
        ["cp-2", "cp-3", ":4"]
    );
    assert!(
        home.complete(&["drain-preflight", "--accept", "pdb-"])
            .contains(&"pdb-blocks-drain".to_owned())
    );

    let server = serve(move |path| match path {
        "/api/v1/nodes" => Some(list_body("NodeList", ["n-2", "n-1"])),
        "/api/v1/namespaces" => Some(list_body("NamespaceList", ["app", "kube-system"])),
        _ => None,
    });
    let kubeconfig = home.write_kubeconfig(&server);
    let flag = format!("--kubeconfig={}", kubeconfig.display());
    let live = |words: &[&str]| home.complete(&[&["drain-preflight", &flag], words].concat());
    assert_eq!(live(&["--context", ""]), ["live", ":4"]);
    assert_eq!(live(&["--context", "live", ""]), ["n-1", "n-2", ":4"]);
    assert_eq!(live(&["--context=live", "n-1", "n"]), ["n-2", ":4"]);
    assert_eq!(live(&["--context", "live", "-n", "k"]), ["kube-system", ":4"]);
    assert_eq!(live(&["--context", "other", ""]), [":4"]);
}

fn completion_times_out_on_an_unresponsive_server() {
    let home = Home::new();
    home.link_binaries();
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let server = format!("--server=http://{}", listener.local_addr().unwrap());
    let started = Instant::now();
    let output = home
        .command(home.file("bin/kubectl_complete-gpustack_ha"))
        .args(["drain-preflight", &server, ""])
        .output()
        .unwrap();
    let took = started.elapsed();
    assert_eq!((assert_success(&output).as_str(), output.stderr.as_slice()), (":4\n", &[][..]));
    // Completion gives up after two seconds. The rest is a margin for a loaded machine.
    assert!(took > Duration::from_secs(1) && took < Duration::from_secs(15), "{took:?}");
}

/// Returns what bash offers for the last of `words`, after it has sourced `script`.
fn bash_completions(home: &Home, script: &Path, words: &str) -> Vec<String> {
    let line = format!(
        "source {}; COMP_WORDS=(kubectl-gpustack_ha {words}); COMP_CWORD=$((${{#COMP_WORDS[@]}} - 1)); COMP_TYPE=9; \
             _clap_complete_kubectl_gpustack_ha kubectl-gpustack_ha \"${{COMP_WORDS[-1]}}\"; printf '%s\\n' \"${{COMPREPLY[@]}}\"",
        script.display()
    );
    let output = home.command("bash").args(["-c", &line]).output().unwrap();
    assert_success(&output).lines().map(str::to_owned).collect::<Vec<_>>()
}

fn bash_completes_the_binary() {
    let home = Home::new();
    home.link_binaries();
    let script = home.file("script");
    fs::write(&script, home.kubectl(&["gpustack-ha", "completion", "bash"])).unwrap();
    assert_eq!(bash_completions(&home, &script, "drain-pr"), ["drain-preflight"]);
    assert_eq!(
        bash_completions(&home, &script, &format!("drain-preflight -f {EXAMPLE} ''")),
        ["cp-1", "cp-2", "cp-3"]
    );
    assert_eq!(bash_completions(&home, &script, "drain-preflight -f examples/high"), [EXAMPLE]);
}

// k9s

fn each_k9s_plugin_queries_its_cluster_and_pages_the_output() {
    let home = Home::new();
    home.link_binaries();
    let pager = home.file("bin/less");
    fs::write(&pager, "#!/bin/sh\nexec cat\n").unwrap();
    fs::set_permissions(&pager, fs::Permissions::from_mode(0o755)).unwrap();
    let (sender, paths) = mpsc::channel();
    let server = serve(move |path| {
        let _ = sender.send(path.to_owned());
        None
    });
    let kubeconfig = home.write_kubeconfig(&server);
    let plugins: serde_yaml::Value =
        serde_yaml::from_str(&fs::read_to_string("plugins.yaml").unwrap()).unwrap();
    for (name, plugin) in plugins["plugins"].as_mapping().unwrap() {
        // k9s substitutes these variables itself, even inside the script.
        let args = plugin["args"].as_sequence().unwrap().iter().map(|arg| {
            arg.as_str()
                .unwrap()
                .replace("$KUBECONFIG", kubeconfig.to_str().unwrap())
                .replace("$CONTEXT", "live")
                .replace("$COL-NODE", "n-1")
                .replace("$NAME", "n-1")
        });
        let mut command = home.command(plugin["command"].as_str().unwrap());
        let output = command.args(args).env("TERM", "xterm").output().unwrap();
        let shown = assert_success(&output);
        assert!(paths.try_iter().count() > 0, "{name:?} asks nobody: {shown}");
        assert!(shown.contains("error: ") && output.stderr.is_empty(), "{name:?}: {shown}");
    }
}

// krew

/// Returns the directory with krew and its manifest validator, building them if needed.
fn ensure_krew_built() -> PathBuf {
    const PROGRAMS: [&str; 2] = ["krew", "validate-krew-manifest"];
    let cache = components::cache_root().unwrap().join("kubectl-gpustack_ha");
    let folder = cache.join(format!("krew-{KREW_VERSION}"));
    fs::create_dir_all(&cache).unwrap();
    let lock = File::create(cache.join("krew.lock")).unwrap();
    lock.lock().unwrap();
    for program in PROGRAMS.iter().filter(|program| !folder.join(program).is_file()) {
        let output = components::install_command(&folder)
            .arg(format!("sigs.k8s.io/krew/cmd/{program}@{KREW_VERSION}"))
            .output()
            .unwrap();
        assert_success(&output);
    }
    folder
}

/// Runs `krew/package.sh` for a release that is written to `site` and served at `uri`.
fn run_package_script(
    home: &Home,
    site: &Path,
    uri: &str,
    version: &str,
    words: &[&str],
) -> String {
    let mut command = home.command("krew/package.sh");
    command.args(words).env("OUT", site).env("VERSION", version).env("URI", uri);
    assert_success(&command.output().unwrap())
}

/// Runs git in the local krew index.
fn git_in_index(home: &Home, words: &[&str]) {
    let identity = [
        "-c",
        "user.name=test",
        "-c",
        "user.email=test@localhost",
        "-c",
        "init.defaultBranch=main",
    ];
    let mut command = home.command("git");
    command.arg("-C").arg(home.file("index")).args(identity).args(words);
    assert_success(&command.output().unwrap());
}

/// Commits the manifest to the local krew index.
fn publish_manifest(home: &Home, manifest: &str) {
    fs::copy(manifest, home.file("index/plugins/gpustack-ha.yaml")).unwrap();
    git_in_index(home, &["add", "."]);
    git_in_index(home, &["commit", "--quiet", "--message", "Publish"]);
}

fn krew_installs_upgrades_and_removes() {
    let home = Home::new();
    let krew = ensure_krew_built();
    symlink(krew.join("krew"), home.file("bin/kubectl-krew")).unwrap();
    let site = home.file("site");
    let served = site.clone();
    let uri = serve(move |path| fs::read(served.join(path.trim_start_matches('/'))).ok());

    let target = format!("{}-unknown-linux-gnu", std::env::consts::ARCH);
    // The test binary stands in for one built with the `dist` profile.
    let stdout = run_package_script(&home, &site, &uri, "v0.1.0", &["--pack", &target, BINARY]);
    let archive = stdout.lines().next().unwrap();
    let manifest = site.join("gpustack-ha.yaml");
    let manifest = manifest.to_str().unwrap();

    // The validator also installs each platform from its URL and checks for a license.
    let validate =
        home.command(krew.join("validate-krew-manifest")).args(["-manifest", manifest]).output();
    assert_success(&validate.unwrap());

    // Most krew commands need an index.
    fs::create_dir_all(home.file("index/plugins")).unwrap();
    git_in_index(&home, &["init", "--quiet"]);
    publish_manifest(&home, manifest);
    home.kubectl(&["krew", "update"]);

    home.kubectl(&["krew", "install", "--manifest", manifest, "--archive", archive]);
    let preflight =
        ["gpustack-ha", "drain-preflight", "cp-1", "-f", EXAMPLE, "--complete", "-o", "json"];
    let verdict = |output: &Output| {
        serde_json::from_slice::<serde_json::Value>(&output.stdout).unwrap()["verdict"].clone()
    };
    assert_eq!(verdict(&home.run(&preflight)), "safe");
    home.kubectl(&["krew", "uninstall", "gpustack-ha"]);
    assert!(!home.run(&preflight).status.success());

    // `docs/install.md` has both of these for a published release.
    home.kubectl(&["krew", "install", &format!("--manifest-url={uri}/gpustack-ha.yaml")]);
    assert_eq!(verdict(&home.run(&preflight)), "safe");
    home.kubectl(&["krew", "uninstall", "gpustack-ha"]);
    home.kubectl(&["krew", "index", "add", "gpustack", home.file("index").to_str().unwrap()]);
    home.kubectl(&["krew", "install", "gpustack/gpustack-ha"]);
    let stdout = home.kubectl(&["gpustack-ha", "completion", "install"]);
    assert!(stdout.contains("krew/bin/kubectl_complete-gpustack_ha (made)"), "{stdout}");

    fs::copy(archive, archive.replace("v0.1.0", "v0.1.1")).unwrap();
    run_package_script(&home, &site, &uri, "v0.1.1", &["--manifest"]);
    publish_manifest(&home, manifest);
    home.kubectl(&["krew", "upgrade"]);
    let listed = home.kubectl(&["krew", "list"]);
    assert!(listed.contains("gpustack-ha"), "{listed}");
    assert!(
        home.file("krew/store/gpustack-ha/v0.1.1").is_dir()
            && !home.file("krew/store/gpustack-ha/v0.1.0").exists()
    );
    assert_eq!(verdict(&home.run(&preflight)), "safe");
    assert_eq!(
        home.complete(&["drain-pr"]),
        ["drain-preflight", ":4"],
        "the second name leads to the new version"
    );

    home.kubectl(&["krew", "uninstall", "gpustack-ha"]);
    assert!(!home.run(&preflight).status.success());
}
