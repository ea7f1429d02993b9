//! Checks that the krew manifest, release archives, k9s plugins and workflows match the binary.

use std::collections::BTreeSet;

use serde_yaml::Value;

const BINARY: &str = "kubectl-gpustack_ha";

fn read_text(path: &str) -> String {
    std::fs::read_to_string(format!("{}/{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn read_yaml(path: &str) -> Value {
    serde_yaml::from_str(&read_text(path)).unwrap()
}

#[test]
fn krew_manifest_matches_the_package() {
    let manifest = read_yaml("krew/gpustack-ha.yaml");
    assert_eq!(manifest["metadata"]["name"], "gpustack-ha");
    assert!(env!("CARGO_BIN_EXE_kubectl-gpustack_ha").ends_with(BINARY));
    for field in ["shortDescription", "description"] {
        assert!(manifest["spec"][field].as_str().is_some_and(|text| !text.is_empty()), "{field}");
    }
}

/// Runs `krew/package.sh` as if on another machine, with its own directory, umask and time of day.
#[cfg(unix)]
fn run_package_script(out: &std::path::Path, umask: &str, words: &[&str]) {
    let output = std::process::Command::new("bash")
        .args(["-c", "umask \"$0\"; exec krew/package.sh \"$@\"", umask])
        .args(words)
        .env("OUT", out)
        .env("SOURCE_DATE_EPOCH", "1700000000")
        .env("GITHUB_SERVER_URL", "https://git.example.com")
        .env("GITHUB_REPOSITORY", "team/fork")
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

#[cfg(unix)]
#[test]
fn release_archives_are_reproducible() {
    let folder = tempfile::tempdir().unwrap();
    let packed = ["022", "077"].map(|umask| {
        let place = folder.path().join(umask);
        std::fs::create_dir(&place).unwrap();
        let built = place.join("built");
        std::fs::write(&built, "a binary").unwrap();
        let modified = std::time::SystemTime::UNIX_EPOCH
            + std::time::Duration::from_secs(umask.parse().unwrap());
        std::fs::File::open(&built).unwrap().set_modified(modified).unwrap();
        for target in ["x86_64-pc-windows-gnu", "aarch64-unknown-linux-musl"] {
            run_package_script(&place, umask, &["--pack", target, built.to_str().unwrap()]);
        }
        std::fs::remove_file(built).unwrap();
        let mut files: Vec<_> = std::fs::read_dir(&place)
            .unwrap()
            .map(|entry| entry.unwrap())
            .map(|entry| {
                (entry.file_name().into_string().unwrap(), std::fs::read(entry.path()).unwrap())
            })
            .collect();
        files.sort();
        files
    });
    let names: Vec<_> = packed[0].iter().map(|(name, _)| name.as_str()).collect();
    let version = env!("CARGO_PKG_VERSION");
    assert_eq!(
        names,
        [
            "checksums.txt",
            "gpustack-ha.yaml",
            &format!("kubectl-gpustack_ha-v{version}-linux-arm64.tar.gz"),
            &format!("kubectl-gpustack_ha-v{version}-windows-amd64.tar.gz"),
        ]
    );
    assert!(packed[0] == packed[1], "archives of the same binary differ");

    let manifest: Value = serde_yaml::from_slice(&packed[0][1].1).unwrap();
    let platforms = manifest["spec"]["platforms"].as_sequence().unwrap();
    let bins: Vec<_> = platforms.iter().map(|platform| platform["bin"].as_str().unwrap()).collect();
    assert_eq!(bins, [BINARY.to_owned(), format!("{BINARY}.exe")]);
    let checksums = String::from_utf8(packed[0][0].1.clone()).unwrap();
    for (platform, line) in platforms.iter().zip(checksums.lines()) {
        let (sum, archive) = line.split_once("  ").unwrap();
        assert_eq!(platform["sha256"], sum);
        let release = format!("https://git.example.com/team/fork/releases/download/v{version}");
        assert_eq!(platform["uri"], format!("{release}/{archive}"));
    }
    assert_eq!(manifest["spec"]["homepage"], "https://git.example.com/team/fork");
}

#[test]
fn proven_kubernetes_version_matches_the_test_control_plane() {
    let folders = ["components", "components-1.37", "components-1.38"];
    let module =
        folders.map(|name| read_text(&format!("tests/control_plane/{name}/go.mod"))).concat();
    for version in gpustack_ha::commands::version::TESTED_VERSIONS {
        assert!(module.contains(&format!("k8s.io/kubernetes {version}")), "{version}");
    }
}

/// Keys that k9s v0.50.16 binds itself in its views of these resources (`internal/view`,
/// `internal/ui/table.go`).
const K9S_RESERVED_KEYS: [(&str, &[&str]); 6] = [
    ("", &["Shift-A", "Shift-F", "Shift-G", "Shift-J", "Shift-N", "Shift-P", "Shift-V"]),
    ("nodes", &["Shift-C", "Shift-M", "Shift-O", "Shift-R"]),
    (
        "pods",
        &[
            "Shift-C", "Shift-I", "Shift-M", "Shift-O", "Shift-R", "Shift-S", "Shift-T", "Shift-X",
            "Shift-Z",
        ],
    ),
    ("deployments", &["Shift-L", "Shift-R", "Shift-U"]),
    ("leases", &[]),
    ("poddisruptionbudgets", &[]),
];

#[test]
fn k9s_plugins_are_valid_and_use_free_shortcuts() {
    let plugins = read_yaml("plugins.yaml");
    assert_eq!(plugins.as_mapping().unwrap().len(), 1);
    let mut bound = BTreeSet::new();
    for (name, plugin) in plugins["plugins"].as_mapping().unwrap() {
        for field in ["shortCut", "description", "command"] {
            assert!(plugin[field].is_string(), "{name:?}: {field}");
        }
        let key = plugin["shortCut"].as_str().unwrap();
        for scope in plugin["scopes"].as_sequence().unwrap() {
            let scope = scope.as_str().unwrap();
            assert!(
                K9S_RESERVED_KEYS.iter().any(|(known, _)| *known == scope),
                "k9s's own keys for {scope} are not known"
            );
            let taken =
                K9S_RESERVED_KEYS.iter().filter(|(known, _)| known.is_empty() || *known == scope);
            assert!(
                !taken.flat_map(|(_, keys)| *keys).any(|taken| *taken == key),
                "{key} is k9s's in {scope}"
            );
            assert!(bound.insert((key, scope)), "{key} twice in {scope}");
        }
        assert_eq!((&plugin["command"], &plugin["args"][0]), (&"sh".into(), &"-c".into()));
        assert_eq!(plugin["args"][2], "$KUBECONFIG");
        let script = plugin["args"][1].as_str().unwrap();
        assert!(
            script.starts_with(
                "export KUBECONFIG=\"$0\" COLUMNS=\"$(tput cols)\"; kubectl gpustack-ha "
            ) && script.ends_with(" \"$@\" --color=always 2>&1 | less -RKS"),
            "no name is part of it, and every shell and width of screen will do: {script}"
        );
    }
}

#[test]
fn example_workflow_installs_the_current_version() {
    let workflow = read_yaml("examples/preflight.github.yaml");
    let version = &workflow["jobs"]["preflight"]["env"]["VERSION"];
    assert_eq!(version, concat!("v", env!("CARGO_PKG_VERSION")));
}

fn workflow_paths() -> Vec<String> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/.github/workflows");
    let names = std::fs::read_dir(folder).unwrap().map(|it| it.unwrap().file_name());
    let own = names.map(|name| format!(".github/workflows/{}", name.to_str().unwrap()));
    own.chain(["examples/preflight.github.yaml".to_owned()]).collect()
}

#[test]
fn workflows_are_valid_and_pin_their_actions() {
    for path in workflow_paths() {
        let text = read_text(&path);
        let workflow: Value =
            serde_yaml::from_str(&text).unwrap_or_else(|error| panic!("{path}: {error}"));
        assert!(!workflow["on"].is_null() && !text.contains("secrets."), "{path}");
        for (name, job) in workflow["jobs"].as_mapping().unwrap() {
            assert!(job["runs-on"].is_string(), "{path}: {name:?}");
            for step in job["steps"].as_sequence().unwrap() {
                assert!(step["run"].is_string() != step["uses"].is_string(), "{path}: {step:?}");
                let Some(action) = step["uses"].as_str() else { continue };
                let (_, commit) = action.split_once('@').unwrap();
                let is_commit =
                    commit.len() == 40 && commit.chars().all(|it| it.is_ascii_hexdigit());
                assert!(is_commit, "{path}: {action}");
            }
        }
    }
}

/// Clippy's warnings are errors, and each release of Rust has new ones.
#[test]
fn workflows_use_the_rust_version_of_the_package() {
    for path in workflow_paths().iter().filter(|path| path.starts_with(".github")) {
        let version = &read_yaml(path)["env"]["RUSTUP_TOOLCHAIN"];
        assert_eq!(version, env!("CARGO_PKG_RUST_VERSION"), "{path}");
    }
}

/// Returns each package with its features, for these kinds of dependencies.
fn resolved_features(edges: &str) -> BTreeSet<String> {
    let output = std::process::Command::new(env!("CARGO"))
        .args(["tree", "--frozen", "--prefix=none", "--format={p} {f}", "--edges", edges])
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let text = String::from_utf8(output.stdout).unwrap();
    text.lines().map(|line| line.trim_end_matches("(*)").trim().to_owned()).collect()
}

/// If a dev-dependency turns on a feature, `cargo test` compiles that package again, and
/// everything that depends on it, including this library.
#[cfg(target_os = "linux")]
#[test]
fn tests_reuse_the_normal_build() {
    let (normal, tests) = (resolved_features("no-dev"), resolved_features("normal,build,dev"));
    let rebuilt = Vec::from_iter(normal.difference(&tests));
    assert!(rebuilt.is_empty(), "add the features of the tests to [dependencies]: {rebuilt:#?}");
}
