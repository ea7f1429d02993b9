//! Tests for archives, pasted text, skipped files and their limits.

use std::io::Write as _;

use flate2::Compression;
use flate2::write::{DeflateEncoder, GzEncoder};

use super::*;

const PDB: &str = "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b, \
    namespace: x}\nspec: {minAvailable: 1}\n";
const PDB_JSON: &str = r#"{"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "b", "namespace": "x"}}"#;
const FORBIDDEN: &str = "Error from server (Forbidden): poddisruptionbudgets.policy is forbidden: \
    User \"dev\" cannot list resource \"poddisruptionbudgets\" in API group \"policy\"";

fn gzip(content: impl AsRef<[u8]>) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(content.as_ref()).unwrap();
    encoder.finish().unwrap()
}

fn tar(members: &[(&str, &[u8])]) -> Vec<u8> {
    let mut builder = tar::Builder::new(Vec::new());
    for (name, content) in members {
        let mut header = tar::Header::new_gnu();
        header.set_size(content.len() as u64);
        builder.append_data(&mut header, name, *content).unwrap();
    }
    builder.into_inner().unwrap()
}

fn zip(members: &[(&str, &[u8])]) -> Vec<u8> {
    let mut output = Vec::new();
    let mut archive = rawzip::ZipArchiveWriter::new(&mut output);
    for (name, content) in members {
        let file = archive.new_file(*name).compression_method(rawzip::CompressionMethod::DEFLATE);
        let (mut entry, config) = file.start().unwrap();
        let mut writer = config.wrap(DeflateEncoder::new(&mut entry, Compression::default()));
        writer.write_all(content).unwrap();
        let (encoder, descriptor) = writer.finish().unwrap();
        encoder.finish().unwrap();
        entry.finish(descriptor).unwrap();
    }
    archive.finish().unwrap();
    output
}

/// Reads a directory that holds a pod and `files`, with `--complete`.
fn folder(files: &[(&str, &[u8])]) -> Snapshot {
    let directory = TempDir::new().unwrap();
    for (name, content) in [("cluster.yaml", POD.as_bytes())].iter().chain(files) {
        fs::write(directory.path().join(name), content).unwrap();
    }
    read(&[directory.path().to_owned()], true).unwrap()
}

#[test]
fn reads_archives_by_content() {
    let members =
        [("b/pods.yaml", POD.as_bytes()), ("b/out", PDB.as_bytes()), ("b/a.log", b"up\n")];
    let inner = gzip(PDB_JSON);
    let nested = gzip(tar(&[members[0], ("pdb.json.gz", &inner)]));
    for (index, archive) in [
        gzip(format!("{POD}---\n{PDB}")),
        [gzip(POD), gzip(PDB)].concat(),
        tar(&members),
        [tar(&members[..1]), tar(&members[1..])].concat(),
        gzip(tar(&members)),
        zip(&members),
        zip(&[("bundle.tgz", &nested)]),
    ]
    .into_iter()
    .enumerate()
    {
        let snapshot = load(archive).unwrap();
        assert_eq!(pod_names(&snapshot), ["x/a"], "{index}");
        assert_eq!(snapshot.budgets.all().unwrap().len(), 1, "{index}");
    }
}

#[test]
fn damaged_archives_are_errors() {
    let members = [("pods.yaml", POD.as_bytes()), ("pdb.yaml", PDB.as_bytes())];
    let (packed, zipped) = (gzip(tar(&members)), zip(&members));
    let mut wrong_checksum = packed.clone();
    wrong_checksum[packed.len() - 6] ^= 1;
    for (index, archive) in [
        &packed[..packed.len() - 20],
        &wrong_checksum,
        &zipped[..zipped.len() / 2],
        &tar(&members)[..1100],
    ]
    .into_iter()
    .enumerate()
    {
        assert!(error_text(archive).contains("damaged or cut"), "{index}: {}", error_text(archive));
    }
    assert!(error_text(b"\xfd7zXZ\0\0").contains("compressed with xz\nhint: unpack it"));
}

#[test]
fn errors_name_the_member_of_an_archive() {
    let name = format!("{}/pods.yaml", "d".repeat(110));
    let file = tempfile::NamedTempFile::new().unwrap();
    for (name, part) in [("b/pods.yaml", ":b/pods.yaml"), (&name, ":dddd")] {
        fs::write(file.path(), tar(&[(name, format!("{POD}spec: 1\n").as_bytes())])).unwrap();
        let error = read(&[file.path().to_owned()], false).unwrap_err();
        assert!(error.input.contains(part), "{error}");
    }
}

#[test]
fn limits_on_unpacking_and_counts_are_enforced() {
    let refusal = |content: &[u8], limits| load_with_limits(content, limits).unwrap_err().message;
    let log = vec![b'x'; 2 << 20];
    let members = [("pods.yaml", POD.as_bytes()), ("a.log", &log), ("pdb.yaml", PDB.as_bytes())];
    let limits = SizeLimits { unpacked: 1 << 19, ..SizeLimits::DEFAULT };
    for archive in [gzip(tar(&members)), zip(&members), gzip(&log)] {
        assert_eq!(
            refusal(&archive, limits),
            "over the limit of 524288 bytes for one unpacked input"
        );
    }
    let limits = SizeLimits { zip: 100, ..SizeLimits::DEFAULT };
    assert_eq!(refusal(&zip(&members), limits), "over the limit of 100 bytes for one zip archive");
    let limits = SizeLimits { files: 2, ..SizeLimits::DEFAULT };
    assert_eq!(refusal(&tar(&members), limits), "over the limit of 2 files for one input");
    let limits = SizeLimits { objects: 2, ..SizeLimits::DEFAULT };
    assert!(load_with_limits(POD.repeat(2), limits).is_ok());
    for text in [POD.repeat(3), format!("[{}]", [PDB_JSON; 4].join(","))] {
        assert_eq!(refusal(text.as_bytes(), limits), "over the limit of 2 objects for one input");
    }
    let nested = (0..6).fold(POD.as_bytes().to_vec(), |content, _| gzip(content));
    assert_eq!(refusal(&nested, SizeLimits::DEFAULT), "archives nested more than 5 deep");
    // Compressing twice makes a bomb that is far below the limit on size.
    let bomb = gzip(gzip(vec![b' '; 1 << 20]).repeat(200));
    assert_eq!(refusal(&bomb, SizeLimits::DEFAULT), "it unpacks to more than 500 times its size");
}

#[test]
fn directory_entries_are_read_whatever_their_name() {
    let utf16: Vec<u8> =
        format!("\u{feff}{PDB}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let pasted = format!("$ kubectl get pdb -A -o json\n{PDB_JSON}\n");
    for file in [
        ("pdb.txt", PDB.as_bytes()),
        ("PDB.YAML", PDB.as_bytes()),
        ("budgets", PDB_JSON.as_bytes()),
        ("out.log", pasted.as_bytes()),
        ("windows.out", &utf16),
        ("pdb.yaml.gz", &gzip(PDB)),
        ("more.zip", &zip(&[("a", PDB.as_bytes())])),
    ] {
        assert_eq!(folder(&[file]).budgets.all().unwrap().len(), 1, "{}", file.0);
    }
}

#[test]
fn a_backup_does_not_replace_the_current_object() {
    let old = format!("{POD}spec: {{nodeName: old}}\n");
    assert_eq!(folder(&[("cluster.yaml.bak", old.as_bytes())]).pods.loaded()[0].node(), None);
}

#[test]
fn complete_does_not_hide_errors_or_skipped_files() {
    let status = r#"{"kind": "Status", "apiVersion": "v1", "message": "poddisruptionbudgets.policy is forbidden: User"}"#;
    let collector =
        r#"{"x": "poddisruptionbudgets.policy is forbidden: User \"dev\" cannot list"}"#;
    let table = "NAME   MIN AVAILABLE   MAX UNAVAILABLE   ALLOWED DISRUPTIONS   AGE\nweb    2   N/A   0   1d\n";
    let empty_list = format!("apiVersion: v1\nitems: []\nkind: List\n{FORBIDDEN}\n");
    for (name, content) in [
        ("pdb.yaml", FORBIDDEN.as_bytes()),
        ("stderr.txt", FORBIDDEN.as_bytes()),
        ("both.yaml", empty_list.as_bytes()),
        ("answer.json", status.as_bytes()),
        ("pod-disruption-budgets-errors.json", collector.as_bytes()),
        ("pdbs.yaml", b"Unable to connect to the server: EOF\n"),
        ("pdb.json", b""),
        ("table.txt", table.as_bytes()),
        ("notes.md", format!("Our budget:\n```\n{PDB}```\n").as_bytes()),
        ("client.yaml", PDB.replace("apiVersion", "api_version").as_bytes()),
        ("items.json", br#"{"items": [{"metadata": {"name": "b"}, "spec": {"minAvailable": 1}}]}"#),
        ("rest.tar.xz", b"\xfd7zXZ\0\0"),
    ] {
        let snapshot = folder(&[(name, content)]);
        let missing = snapshot.budgets.in_namespace("x").expect_err(name).to_string();
        assert!(missing.contains(name), "{missing}");
        assert!(matches!(&snapshot.omissions[..], [one] if one.contains(name)), "{name}");
        assert!(snapshot.pods.all().is_ok(), "{name}");
    }
}

#[test]
fn unrelated_files_leave_the_capture_complete() {
    let audit = r#"{"kind":"Event","apiVersion":"audit.k8s.io/v1","requestObject":{"kind":"Pod"}}"#;
    let snapshot = folder(&[
        ("scheduler.log", format!("E0102 15:04:05.000000 1 r.go:1] {FORBIDDEN}\n").as_bytes()),
        ("audit.log.gz", &gzip(format!("{audit}\n{}", &audit[..70]))),
        ("old.log.xz", b"\xfd7zXZ\0\0"),
        ("secrets.yaml", b"Error from server (Forbidden): secrets is forbidden: User\n"),
        ("top.yaml", b"Error from server (Forbidden): pods.metrics.k8s.io is forbidden: User\n"),
        ("app.txt", b"Error from server (BadRequest): container is waiting to start\n"),
        ("pods.txt", b"NAME   READY   STATUS   RESTARTS   AGE\n"),
        ("values.yaml", b"podDisruptionBudget: {minAvailable: 1}\n"),
        ("image.png", b"\x89PNG\0\0"),
    ]);
    assert_eq!(snapshot.omissions, [""; 0]);
    assert!(snapshot.budgets.all().is_ok() && snapshot.pods.all().is_ok());
}

#[test]
fn an_error_in_one_namespace_leaves_the_others_read() {
    let error = format!("{FORBIDDEN} in the namespace \"y\"\n");
    let snapshot = folder(&[("x.yaml", PDB.as_bytes()), ("y.yaml", error.as_bytes())]);
    assert_eq!(snapshot.budgets.in_namespace("x").unwrap().len(), 1);
    assert!(snapshot.budgets.in_namespace("y").is_err());
}

#[test]
fn a_saved_snapshot_keeps_an_omission() {
    let mut saved = Vec::new();
    write(&folder(&[("pdb.yaml", FORBIDDEN.as_bytes())]), Digests::Kept, &mut saved).unwrap();
    assert!(load_as_complete(str::from_utf8(&saved).unwrap()).budgets.all().is_err());
}

#[test]
fn prompts_and_warnings_are_skipped() {
    for line in [
        "$ kubectl get pdb -A -o yaml",
        "dev@host:~/work$ k get pdb -A -o yaml",
        "[root@cp-1 ~]# cat all.yaml",
        "(venv) dev@mac work % oc get pdb -A -o yaml",
        "➜  ~ kubectl get pdb -A -o yaml",
        "PS C:\\Users\\dev> kubectl get pdb -A -o yaml",
        "C:\\Users\\dev>kubectl get pdb -A -o yaml",
        "Connection to bastion.example closed.",
        "Warning: v1 Endpoints is deprecated in v1.33+; use: discovery.k8s.io/v1 EndpointSlice",
        "W0102 15:04:05.000000    1234 gcp.go:120] WARNING: the gcp auth plugin is deprecated",
    ] {
        // Pad the JSON, so that the YAML fallback cannot hide a failure of the JSON reader.
        for body in [PDB.to_owned(), format!("{PDB_JSON}\n{}\n", " ".repeat(1 << 20))] {
            let snapshot = load(format!("{line}\r\n{body}dev@host:~$ ")).expect(line);
            assert_eq!(snapshot.budgets.all().expect(line).len(), 1);
        }
    }
    // A folded scalar is no prompt.
    assert_eq!(pod_names(&load(format!("note: >\n  kubectl get\n{POD}")).unwrap()), ["x/a"]);
}

#[test]
fn pasted_commands_and_errors_show_what_is_missing() {
    let snapshot = load_as_complete(&format!("$ kubectl get po,pdb -n x -o yaml\n{POD}"));
    assert!(snapshot.pods.in_namespace("x").is_ok() && snapshot.pods.all().is_err());
    assert!(snapshot.budgets.all().is_err());
    let snapshot = load_as_complete(&format!("$ kubectl get pods -A -l app=web -o yaml\n{POD}"));
    assert!(snapshot.pods.in_namespace("x").is_err() && snapshot.budgets.all().is_ok());
    let json = r#"{"apiVersion": "v1", "kind": "Pod"}"#;
    for text in [format!("{POD}{FORBIDDEN}\n"), format!("{FORBIDDEN}\n{json}\n")] {
        assert!(load_as_complete(&text).budgets.all().is_err(), "{text}");
    }
}

#[test]
fn whole_floats_are_integers() {
    let json =
        r#"{"apiVersion": "v1", "kind": "PodList", "items": [{"spec": {"priority": 1e+09}}]}"#;
    for text in [
        format!("{POD}spec: {{priority: 1e+09}}"),
        json.to_owned() + &" ".repeat(1 << 20),
        json.replace("1e+09", "1000000000.0"),
    ] {
        assert_eq!(load(text).unwrap().pods.loaded()[0].spec.priority, Some(1_000_000_000));
    }
    assert!(
        error_text(format!("{POD}spec: {{priority: 1.5}}")).contains("expected a whole number")
    );
}

#[test]
fn null_as_text_is_no_continue_token() {
    let yaml = "apiVersion: v1\nitems:\n- {apiVersion: v1, kind: Pod}\nkind: List\nmetadata: {continue: 'null'}\n";
    let json = r#"{"kind": "PodList", "apiVersion": "v1", "metadata": {"continue": "null"},
        "items": [{"metadata": {"creationTimestamp": "null"}}]}"#;
    for text in [yaml, json] {
        assert_eq!(count_pods(text), 1);
    }
}
