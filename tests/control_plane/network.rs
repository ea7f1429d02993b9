//! User, network and process namespaces for one cluster, without root.

use std::fs::{self, File};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use wait4::{ResUse, Wait4};

use crate::outcome::Outcome;
use crate::switches;

/// A trial that runs longer than this is killed.
const DEADLINE: Duration = Duration::from_secs(900);

/// Runs this program again in new namespaces with `environment`, and returns its outcome and its
/// output.
///
/// The PID namespace guarantees cleanup: when its first process exits for any reason, the kernel
/// kills all the others.
pub fn run_isolated(environment: &[(&str, &Path)]) -> Result<(Outcome, String), String> {
    let scratch = tempfile::tempdir().map_err(|error| error.to_string())?;
    let log = scratch.path().join("output");
    let file = File::create(&log).map_err(|error| error.to_string())?;
    let program = std::env::current_exe().map_err(|error| error.to_string())?;
    // Neither an interrupted test run nor a killed one leaves a cluster behind.
    let mut command = Command::new("setpriv");
    command
        .args(["--pdeathsig", "KILL", "--", "unshare", "--user", "--map-root-user", "--net"])
        .args(["--pid", "--fork", "--kill-child=KILL", "--"])
        // Trials send signals, which a background job or `nohup` would leave ignored.
        .args(["env", "--default-signal"])
        .arg(program);
    command.envs(environment.iter().copied()).env("TMPDIR", scratch.path());
    // The Go programs are short-lived, and far outnumber the cores. Garbage collection and threads
    // that look for work would take much of their CPU time.
    command.envs([("GOGC", "400"), ("GOMAXPROCS", "1")]);
    // A third of kubectl's time goes to its English translations and to post-quantum keys. This
    // translation is the shortest: it has seven lines of help.
    command.envs([("LC_MESSAGES", "zh_TW.UTF-8"), ("GODEBUG", "tlsmlkem=0,tlssecpmlkem=0")]);
    for proxy in [
        "HTTP_PROXY",
        "HTTPS_PROXY",
        "ALL_PROXY",
        "http_proxy",
        "https_proxy",
        "all_proxy",
        "KUBECONFIG",
    ] {
        command.env_remove(proxy);
    }
    command
        .stdin(Stdio::null())
        .stdout(file.try_clone().map_err(|error| error.to_string())?)
        .stderr(file);
    let mut child = command
        .spawn()
        .map_err(|error| format!("cannot run setpriv and unshare ({error}): install util-linux"))?;
    // With the default timers, a controller's backoff alone can take a quarter of an hour.
    let has = |variable| environment.iter().any(|(name, _)| *name == variable);
    let is_long = switches::REAL_TIMES.is_on()
        || has(crate::real_nodes::IMAGE_ENV_VAR)
        || has(crate::writes::real_gpustack::VENV_ENV_VAR)
        || has(crate::real_chart::HELM_ENV_VAR)
        || has(crate::real_chart::INCIDENTS_ENV_VAR)
        || has(crate::repairs::REPAIRS_ENV_VAR)
        || has(crate::real_chart::VALUES_ENV_VAR);
    let deadline = if is_long { DEADLINE * 4 } else { DEADLINE };
    let is_upgrade = has(crate::upgrades::HELM_ENV_VAR);
    let deadline = if is_upgrade { deadline + crate::upgrades::extra_time() } else { deadline };
    let start = Instant::now();
    let status = loop {
        if let Some(ResUse { status, rusage }) =
            child.try_wait4().map_err(|error| error.to_string())?
        {
            let (variable, value) = environment[0];
            let (name, cpu) =
                (value.file_stem().unwrap_or_default().display(), rusage.utime + rusage.stime);
            println!(
                "{variable}={name} took {} s, with {} s of CPU",
                start.elapsed().as_secs(),
                cpu.as_secs()
            );
            break Some(status);
        }
        if start.elapsed() > deadline {
            let _ = child.kill();
            let _ = child.wait();
            break None;
        }
        std::thread::sleep(Duration::from_millis(50));
    };
    let mut output = fs::read(&log)
        .map(|bytes| String::from_utf8_lossy(&bytes).into_owned())
        .unwrap_or_default();
    if output.contains("unshare: ") {
        output.push_str(
            "\nthis test needs user namespaces (sysctl user.max_user_namespaces; \
            kernel.apparmor_restrict_unprivileged_userns=0 on Ubuntu) and iproute2\n",
        );
    }
    if status.is_none() {
        output.push_str("\nkilled: it did not end in time\n");
    }
    Ok((Outcome::from_exit_code(status.and_then(|status| status.code())), output))
}

/// Routes all node, pod and Service addresses to loopback. Must run inside the namespaces.
pub fn route_to_loopback() {
    run_ip(&["link", "set", "lo", "up"]);
    for range in ["10.10.0.0/16", "10.20.0.0/16", "10.96.0.0/16"] {
        run_ip(&["route", "add", "local", range, "dev", "lo"]);
    }
}

pub fn run_ip(arguments: &[&str]) {
    let status = Command::new("ip").args(arguments).status();
    assert!(
        status.is_ok_and(|status| status.success()),
        "`ip {}` failed: install iproute2",
        arguments.join(" ")
    );
}
