//! Fuzzes the file reader. Input that parses also goes through a snapshot round trip, a drain
//! preflight, and the `placement`, `pdb` and `leases` checks.
#![no_main]

use std::path::PathBuf;

use gpustack_ha::checks::drain::preflight::{DrainRequest, assess};
use gpustack_ha::checks::results::ViewOptions;
use gpustack_ha::checks::{leases, pdb, placement};
use gpustack_ha::cluster::files;
use gpustack_ha::document::drained_by::DrainedBy;
use gpustack_ha::document::kubectl::CommandBuilder;
use gpustack_ha::gpustack::install::{self, Installations};
use gpustack_ha::kubernetes::drain::DrainFlags;
use libfuzzer_sys::fuzz_target;

fn scratch(name: &str) -> PathBuf {
    std::env::temp_dir().join(format!("{name}-{}.json", std::process::id()))
}

fuzz_target!(|bytes: &[u8]| {
    let file = scratch("fuzz");
    std::fs::write(&file, bytes).expect("a file");
    let complete = bytes.len() % 2 == 0;
    let Ok(snapshot) = files::read(&[file], complete) else { return };
    // Writing, reading and writing the snapshot again must give the same bytes.
    let mut written = Vec::new();
    files::write(&snapshot, files::Digests::Kept, &mut written).expect("memory");
    let again = scratch("again");
    std::fs::write(&again, &written).expect("a file");
    let read = files::read(&[again], false).expect("what was written");
    let mut twice = Vec::new();
    files::write(&read, files::Digests::Kept, &mut twice).expect("memory");
    assert_eq!(String::from_utf8(written), String::from_utf8(twice));
    let found = match install::find(&snapshot, None, None) {
        Installations::Several(mut installs) => Installations::One(installs.swap_remove(0)),
        other => other,
    };
    let flags = DrainFlags {
        force: true,
        ignore_daemonsets: true,
        delete_emptydir_data: true,
        ..DrainFlags::default()
    };
    let nodes =
        snapshot.nodes.loaded().iter().take(3).map(|node| node.metadata.name.clone()).collect();
    let request = DrainRequest {
        nodes,
        later_nodes: Vec::new(),
        drained_by: DrainedBy::KUBECTL,
        flags,
        flag_args: Vec::new(),
        one_by_one: bytes.len() % 3 == 0,
        max_downtime: None,
        accept: Vec::new(),
        kubectl: CommandBuilder::default(),
        release: None,
        namespace: None,
    };
    if !request.nodes.is_empty() {
        serde_json::to_string(&assess(&snapshot, &found, &request)).expect("a document");
    }
    let options = ViewOptions {
        accept: Vec::new(),
        kubectl: CommandBuilder::default(),
        whole_cluster: true,
        namespace: None,
        only: None,
    };
    let install = found.single();
    serde_json::to_string(&placement::assess(&snapshot, install, &options)).expect("a document");
    serde_json::to_string(&pdb::assess(&snapshot, install, &options)).expect("a document");
    serde_json::to_string(&leases::assess(&snapshot, install, &options)).expect("a document");
});
