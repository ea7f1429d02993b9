//! The time of an answer grows with the cluster, not with its square.

#![allow(clippy::unwrap_used)]

#[path = "../benches/busy/cluster.rs"]
mod cluster;

use std::io::BufWriter;
use std::path::Path;
use std::process::{Command, Stdio};

use tempfile::NamedTempFile;
use wait4::Wait4;

fn cpu_seconds(view: &str, file: &Path) -> f64 {
    let mut tool = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"));
    tool.args([view, "-A", "--complete", "-f"]).arg(file).stdout(Stdio::null());
    let ended = tool.spawn().unwrap().wait4().unwrap();
    assert!(ended.status.success(), "{view}: {}", ended.status);
    (ended.rusage.utime + ended.rusage.stime).as_secs_f64()
}

/// Each fix that is tried costs a pass over all pods, and a larger cluster has more fixes.
#[test]
fn a_view_tries_a_limited_number_of_fixes() {
    let [small, large] = [50, 200].map(|nodes| {
        let file = NamedTempFile::new().unwrap();
        cluster::Busy { nodes, full: 80, seed: 1 }.write(BufWriter::new(&file)).unwrap();
        file
    });
    for view in ["placement", "pdb"] {
        let ratio = cpu_seconds(view, large.path()) / cpu_seconds(view, small.path());
        assert!(ratio < 4.0, "{view}: four times the nodes take {ratio:.1} times as long");
    }
}
