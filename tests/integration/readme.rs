//! Checks the links of all pages, and the example and the figures of the README.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

const EXAMPLE: &str = "cargo run -- ";

fn run(arguments: &str, more: &[&str]) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .args(arguments.split(' '))
        .args(more)
        .env("KUBERC", "off")
        .output()
        .unwrap();
    assert!(matches!(output.status.code(), Some(0 | 1)), "{arguments}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn the_first_cure_of_the_example_helps() {
    let readme = fs::read_to_string("README.md").unwrap();
    let example = readme.lines().find_map(|line| line.strip_prefix(EXAMPLE)).unwrap();
    let document = |more: &[&str]| serde_json::from_str::<Value>(&run(example, more)).unwrap();
    let before = document(&["-ojson"]);
    let cure = before["risks"][0]["cure"]["commands"].as_array().unwrap();
    let with = cure.iter().flat_map(|command| ["--with", command.as_str().unwrap()]);
    let after = document(&Vec::from_iter(with.chain(["-ojson"])));
    assert_eq!([&before["verdict"], &after["verdict"]], ["unsafe", "at-risk"]);
}

/// Returns the anchors that GitHub gives to the headings of a page.
fn anchors(page: &str) -> Vec<String> {
    let headings = page.lines().filter(|line| line.starts_with('#'));
    let anchor = |heading: &str| {
        let mut text = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        text.retain(|it| it.is_alphanumeric() || it == '-');
        text
    };
    headings.map(anchor).collect()
}

#[test]
fn every_link_leads_to_a_file_and_a_heading() {
    let folders =
        [".", "docs", "docs/contributing", "tests", "tests/control_plane", "tests/values"];
    let files = folders.into_iter().flat_map(|folder| fs::read_dir(folder).unwrap());
    let paths = files.map(|file| file.unwrap().path());
    let mut broken = Vec::new();
    for page in paths.filter(|path| path.extension().is_some_and(|it| it == "md")) {
        let text = fs::read_to_string(&page).unwrap();
        let links = text.split("](").skip(1).filter_map(|rest| rest.split(')').next());
        for link in links.filter(|link| !link.contains("://")) {
            let (path, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target: PathBuf = match path {
                "" => page.clone(),
                _ => page.parent().unwrap_or(Path::new(".")).join(path),
            };
            let has_anchor = |page: String| anchors(&page).iter().any(|it| it == anchor);
            if !target.exists()
                || !anchor.is_empty() && !fs::read_to_string(target).is_ok_and(has_anchor)
            {
                broken.push(format!("{}: {link}", page.display()));
            }
        }
    }
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

/// Returns the number at the start of each cell of a table row.
fn figures(row: &str) -> Vec<u32> {
    row.split('|').filter_map(|cell| cell.trim().split([' ', ',']).next()?.parse().ok()).collect()
}

#[test]
fn each_figure_matches_its_source() {
    let [readme, accuracy] =
        ["README.md", "docs/accuracy.md"].map(|path| fs::read_to_string(path).unwrap());
    let section = readme.split("\n## ").find(|section| section.starts_with("Accuracy")).unwrap();
    let rows: Vec<&str> = section.lines().filter(|line| line.contains(char::is_numeric)).collect();
    assert!(!rows.is_empty());
    for row in rows {
        let anchor = row.split_once("accuracy.md#").expect(row).1.split(')').next().unwrap();
        let source = accuracy.split("\n#").find(|section| anchors(section)[0] == anchor).unwrap();
        let claimed = figures(row);
        assert!(
            source
                .lines()
                .any(|line| figures(line).windows(claimed.len()).any(|found| found == claimed)),
            "{row}"
        );
    }
    assert!(readme.contains(&format!("Rust {} or newer", env!("CARGO_PKG_RUST_VERSION"))));
}
