//! Tests the progress line on a pseudo-terminal that `script` provides, and Ctrl-C.

use std::io::{Read, Write};
use std::net::TcpListener;
use std::process::{Command, Stdio};
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process};

use crate::tools::SCRIPT;

trials! {
    needs [SCRIPT];
    progress_shows_the_time_and_is_erased_before_an_error,
    ctrl_c_erases_the_progress_line,
    verbose_output_replaces_the_progress_line,
    there_is_no_progress_line_without_a_terminal,
    ctrl_c_ends_a_watch_that_is_busy,
}

/// The escape sequence that erases the progress line.
const CLEAR_LINE: &str = "\r\u{1b}[K";

/// A server that accepts connections and never answers.
struct SilentServer(TcpListener);

impl SilentServer {
    fn start() -> Self {
        Self(TcpListener::bind("127.0.0.1:0").unwrap())
    }

    fn url(&self) -> String {
        format!("http://{}", self.0.local_addr().unwrap())
    }

    fn progress_line(&self) -> String {
        format!("asking {}", self.url())
    }

    /// Returns the shell command for a preflight against this server.
    fn preflight(&self, flags: &str) -> String {
        let binary = env!("CARGO_BIN_EXE_kubectl-gpustack_ha");
        format!("exec '{binary}' drain-preflight a -s {} {flags}", self.url())
    }
}

/// Builds a command with a clean environment and default signal handling. A background job inherits
/// an ignored SIGINT, and the plugin respects that.
fn isolated_command(program: &str) -> Command {
    let mut command = Command::new("env");
    command.args(["--default-signal", program]).env_clear();
    command.envs(std::env::var_os("PATH").map(|path| ("PATH", path)));
    command.env("HOME", "/nonexistent").env("TERM", "xterm");
    command
}

/// Runs a shell command on a terminal, and returns the terminal's output and the exit code. Presses
/// Ctrl-C when `interrupt_at` appears.
fn run_on_terminal(line: &str, mut interrupt_at: Option<&str>) -> (String, Option<i32>) {
    let mut script = isolated_command("script");
    script.args(["-qefc", line, "/dev/null"]).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = script.spawn().unwrap();
    let (mut keys, mut screen) = (child.stdin.take().unwrap(), child.stdout.take().unwrap());
    let (mut shown, mut chunk) = (Vec::new(), [0; 1024]);
    while let length @ 1.. = screen.read(&mut chunk).unwrap() {
        shown.extend(&chunk[..length]);
        if interrupt_at.take_if(|text| String::from_utf8_lossy(&shown).contains(*text)).is_some() {
            keys.write_all(b"\x03").unwrap();
        }
    }
    (String::from_utf8(shown).unwrap(), child.wait().unwrap().code())
}

fn progress_shows_the_time_and_is_erased_before_an_error() {
    let server = SilentServer::start();
    let (shown, code) = run_on_terminal(&server.preflight("--request-timeout 8s"), None);
    assert_eq!(code, Some(3), "{shown:?}");
    let (progress, rest) = shown.rsplit_once(CLEAR_LINE).unwrap_or_else(|| panic!("{shown:?}"));
    assert!(progress.contains(&server.progress_line()), "{shown:?}");
    assert!((1..8).any(|seconds| progress.contains(&format!(", {seconds} s"))), "{shown:?}");
    assert!(rest.starts_with("error: "), "{shown:?}");
}

fn ctrl_c_erases_the_progress_line() {
    let server = SilentServer::start();
    let line = server.progress_line();
    let (shown, code) = run_on_terminal(&server.preflight("--request-timeout 60s"), Some(&line));
    assert_eq!(code, Some(130), "{shown:?}");
    assert!(shown.contains(&line) && shown.ends_with(CLEAR_LINE), "{shown:?}");
}

fn verbose_output_replaces_the_progress_line() {
    let server = SilentServer::start();
    let (shown, code) = run_on_terminal(&server.preflight("--request-timeout 3s -v"), None);
    assert_eq!(code, Some(3), "{shown:?}");
    assert!(!shown.contains(&server.progress_line()), "{shown:?}");
}

fn there_is_no_progress_line_without_a_terminal() {
    let server = SilentServer::start();
    let line = server.preflight("--request-timeout 2s");
    let output = isolated_command("sh").args(["-c", &line]).output().unwrap();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(3), "{errors}");
    assert!(!errors.contains(&server.progress_line()), "{errors}");
}

fn ctrl_c_ends_a_watch_that_is_busy() {
    let folder = tempfile::TempDir::new().unwrap();
    let pipe = folder.path().join("cluster.yaml");
    assert!(Command::new("mkfifo").arg(&pipe).status().unwrap().success());
    let mut watch = isolated_command(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"));
    let mut watch = watch.args(["pdb", "-A", "--watch", "-f"]).arg(&pipe).spawn().unwrap();
    // This returns once the watch has opened the pipe. Reading then blocks its main thread.
    let writer = std::fs::File::options().write(true).open(&pipe).unwrap();
    kill_process(Pid::from_child(&watch), Signal::INT).unwrap();
    let status = (0..600).find_map(|_| {
        std::thread::sleep(Duration::from_millis(100));
        watch.try_wait().unwrap()
    });
    drop(writer);
    let _ = watch.kill();
    watch.wait().unwrap();
    assert_eq!(status.and_then(|status| status.code()), Some(0));
}
