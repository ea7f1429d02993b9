//! Opens the HTML pages in a headless Chromium, where `browser.js` measures them. The browser opens
//! only local files, and can resolve no host.

use std::fs::{self, File};
use std::io::BufWriter;
use std::path::Path;
use std::process::Command;

use tempfile::TempDir;

use crate::cluster::{BusyCluster, node_name};
use crate::tools::CHROMIUM;

trials! {
    needs [CHROMIUM];
    pages_for_3_nodes_have_no_layout_problem,
    pages_for_300_nodes_have_no_layout_problem,
    the_check_finds_overflow_and_errors,
}

const FLAGS: [&str; 11] = [
    "--headless",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--host-resolver-rules=MAP * ~NOTFOUND",
    // The script reads the pages in its frames.
    "--allow-file-access-from-files",
    "--enable-logging=stderr",
    "--dump-dom",
];

/// HTML pages in a temporary folder.
struct Pages {
    folder: TempDir,
    frames: Vec<String>,
}

impl Pages {
    fn new() -> Self {
        Self { folder: TempDir::new().unwrap(), frames: Vec::new() }
    }

    /// Adds the page of a command, which must start with a picture.
    fn with_picture(&mut self, arguments: &str, cluster: &Path) {
        self.add(arguments, &page(arguments, cluster), "data-picture");
    }

    fn add(&mut self, name: &str, html: &[u8], attribute: &str) {
        let file = format!("{}.html", self.frames.len());
        fs::write(self.folder.path().join(&file), html).unwrap();
        self.frames.push(format!(
            "<iframe name=\"{name}\" src=\"{file}\" height=\"800\" {attribute}></iframe>"
        ));
    }

    /// Returns what the script finds and what the pages write to the console, in both themes.
    fn problems(&self) -> Vec<String> {
        [("dark", 0), ("light", 1)].into_iter().flat_map(|theme| self.open(theme)).collect()
    }

    fn open(&self, (theme, color_scheme): (&str, u8)) -> Vec<String> {
        let index = self.folder.path().join("index.html");
        let (script, frames) = (include_str!("browser.js"), self.frames.concat());
        let html =
            format!("<!doctype html><title>{theme}</title><script>{script}</script>{frames}");
        fs::write(&index, html).unwrap();
        let profile = TempDir::new().unwrap();
        let output = Command::new(CHROMIUM.path().unwrap())
            .args(FLAGS)
            // Chromium does not start as root with its sandbox.
            .args(rustix::process::geteuid().is_root().then_some("--no-sandbox"))
            .arg(format!("--blink-settings=preferredColorScheme={color_scheme}"))
            .arg(format!("--user-data-dir={}", profile.path().display()))
            .arg(format!("file://{}", index.display()))
            .output()
            .unwrap();
        let [dom, log] = [&output.stdout, &output.stderr].map(|it| String::from_utf8_lossy(it));
        let done = format!("<body>checked {} pages", self.frames.len());
        let (_, found) = dom.split_once(&done).unwrap_or_else(|| panic!("no result: {log}"));
        let found = found.split_once("</body>").unwrap().0.lines().filter(|line| !line.is_empty());
        let errors = log.lines().filter(|line| line.contains(":CONSOLE"));
        found.chain(errors).map(|problem| format!("{theme}: {problem}")).collect()
    }
}

fn page(arguments: &str, cluster: &Path) -> Vec<u8> {
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .args(arguments.split(' '))
        .args(["-o", "html", "--complete", "-f"])
        .arg(cluster)
        .output()
        .unwrap();
    assert!(!output.stdout.is_empty(), "{}", String::from_utf8_lossy(&output.stderr));
    output.stdout
}

fn pages_for_3_nodes_have_no_layout_problem() {
    let mut pages = Pages::new();
    for cluster in ["examples/high-availability.yaml", "examples/two-kueue-replicas.yaml"] {
        let cluster = Path::new(cluster);
        for arguments in
            ["drain-preflight cp-1", "drain-preflight --each", "drain-plan", "placement", "verify"]
        {
            pages.with_picture(arguments, cluster);
        }
        for arguments in ["rollout-preflight -A", "node-failure cp-1", "node-failure --each-zone"] {
            pages.with_picture(arguments, cluster);
        }
        for arguments in
            ["audit", "pdb", "leases", "control-plane", "gpu", "stuck", "drain-plan --by eks"]
        {
            pages.add(arguments, &page(arguments, cluster), "");
        }
    }
    assert_eq!(pages.problems(), [""; 0]);
}

fn pages_for_300_nodes_have_no_layout_problem() {
    let mut pages = Pages::new();
    let cluster = pages.folder.path().join("cluster.json");
    let file = BufWriter::new(File::create(&cluster).unwrap());
    BusyCluster { nodes: 300, percent_full: 30, seed: 1 }.write(file).unwrap();
    let some_nodes = Vec::from_iter((0..12).map(node_name)).join(" ");
    for arguments in [
        &format!("drain-preflight {}", node_name(0)),
        "drain-preflight --each",
        &format!("drain-plan {some_nodes}"),
        &format!("node-failure {}", node_name(0)),
        "node-failure --each",
        "placement -A",
        "verify",
    ] {
        pages.with_picture(arguments, &cluster);
    }
    assert_eq!(pages.problems(), [""; 0]);
}

fn the_check_finds_overflow_and_errors() {
    let html = String::from_utf8(page("placement", Path::new("examples/high-availability.yaml")));
    let faults = "<div style=\"width:2000px\">wide</div><script>0</script></body>";
    let mut pages = Pages::new();
    pages.add("broken", html.unwrap().replace("</body>", faults).as_bytes(), "");
    let problems = pages.open(("light", 1)).join("\n");
    assert!(problems.contains("broken at 1280: scrolls sideways"), "{problems}");
    assert!(problems.contains("Content Security Policy"), "{problems}");
}
