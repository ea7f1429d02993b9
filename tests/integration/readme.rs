//! Checks the links of all pages, and that the picture in the README shows what its example prints.
//! `BLESS=1` regenerates the picture.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use crate::support::switches;

const PICTURE: &str = "docs/answers.svg";
const EXAMPLE: &str = "cargo run -- ";
const COLUMNS: usize = 104;
/// The size of a character and the margin, in pixels.
const CHARACTER: usize = 8;
const LINE: usize = 19;
const MARGIN: usize = 20;

const STYLE: &str = "text{font:13px ui-monospace,SFMono-Regular,Menlo,Consolas,monospace;\
    fill:#c9d1d9;white-space:pre}.command{fill:#fff;font-weight:700}.sgr1{font-weight:700}\
    .sgr2{fill:#8b949e}.sgr31{fill:#ff7b72}.sgr32{fill:#56d364}.sgr33{fill:#e3b341}\
    .sgr35{fill:#d2a8ff}.sgr36{fill:#76e3ea}";

fn run(arguments: &str, more: &[&str]) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .args(arguments.split(' '))
        .args(more)
        .env("COLUMNS", COLUMNS.to_string())
        .env("KUBERC", "off")
        .output()
        .unwrap();
    assert!(matches!(output.status.code(), Some(0 | 1)), "{arguments}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;")
}

/// Converts a line with ANSI colors to SVG spans.
fn spans(line: &str) -> String {
    let mut parts = line.split("\u{1b}[");
    let mut svg = escaped(parts.next().unwrap());
    let mut classes = Vec::new();
    for part in parts {
        let (code, text) = part.split_once('m').unwrap();
        match code {
            "0" | "39" => classes.clear(),
            code => classes.push(format!("sgr{code}")),
        }
        svg += &match classes.is_empty() || text.is_empty() {
            true => escaped(text),
            false => format!("<tspan class=\"{}\">{}</tspan>", classes.join(" "), escaped(text)),
        };
    }
    svg
}

/// Draws the opening, the table and the cure of each command.
fn render_svg(commands: [&str; 2], source: &str) -> String {
    let mut lines = Vec::new();
    for command in commands {
        // On a cluster, the command needs no file.
        lines.push(format!(
            "<tspan class=\"sgr2\">$ kubectl gpustack-ha </tspan><tspan class=\"command\">{command}</tspan>"
        ));
        let text = run(&format!("{command} {source}"), &["--color", "always"]);
        lines.extend(text.lines().map(spans));
        lines.push(String::new());
    }
    let (width, height) = (COLUMNS * CHARACTER + 2 * MARGIN, (lines.len() - 1) * LINE + 2 * MARGIN);
    let texts = lines.iter().enumerate().filter(|(_, line)| !line.is_empty()).map(|(row, line)| {
        format!("<text x=\"{MARGIN}\" y=\"{}\">{line}</text>\n", MARGIN + 14 + row * LINE)
    });
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" \
            viewBox=\"0 0 {width} {height}\" xml:space=\"preserve\">\n<style>{STYLE}</style>\n\
            <rect width=\"100%\" height=\"100%\" rx=\"8\" fill=\"#161b22\"/>\n{}</svg>\n",
        texts.collect::<String>()
    )
}

#[test]
fn the_picture_shows_the_example_and_its_cure_helps() {
    let readme = fs::read_to_string("README.md").unwrap();
    assert!(readme.contains(&format!("]({PICTURE})")));
    let example = readme.lines().find_map(|line| line.strip_prefix(EXAMPLE)).unwrap();
    let document = |more: &[&str]| serde_json::from_str::<Value>(&run(example, more)).unwrap();
    let before = document(&["-ojson"]);
    let cure = before["risks"][0]["cure"]["commands"].as_array().unwrap();
    let with = cure.iter().flat_map(|command| ["--with", command.as_str().unwrap()]);
    let after = document(&Vec::from_iter(with.chain(["-ojson"])));
    assert_eq!([&before["verdict"], &after["verdict"]], ["unsafe", "at-risk"]);
    let (command, source) = example.split_once(' ').unwrap();
    let picture = render_svg([command, "drain-preflight cp-2"], source);
    assert!(picture.contains("rejects new pods") && picture.contains("29652"));
    if switches::BLESS.is_on() {
        fs::write(PICTURE, &picture).unwrap();
    }
    let stored = fs::read_to_string(PICTURE).unwrap();
    assert_eq!(stored, picture, "`BLESS=1 cargo test --test integration readme` draws it again");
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
