//! Checks that the picture in the README shows what its example commands print. `BLESS=1`
//! regenerates it.

use std::fs;
use std::process::Command;

const PICTURE: &str = "docs/answers.svg";
const EXAMPLE: &str = "cargo run -q -- ";
const COLUMNS: usize = 104;
/// The size of a character and the margin, in pixels.
const CHARACTER: usize = 8;
const LINE: usize = 19;
const MARGIN: usize = 20;

const STYLE: &str = "text{font:13px ui-monospace,SFMono-Regular,Menlo,Consolas,monospace;\
    fill:#c9d1d9;white-space:pre}.command{fill:#fff;font-weight:700}.sgr1{font-weight:700}\
    .sgr2{fill:#8b949e}.sgr31{fill:#ff7b72}.sgr32{fill:#56d364}.sgr33{fill:#e3b341}\
    .sgr35{fill:#d2a8ff}.sgr36{fill:#76e3ea}";

/// Returns the first paragraph of the command's output, in color.
fn first_paragraph(arguments: &str) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .args(arguments.split(' '))
        .args(["--color", "always"])
        .env("COLUMNS", COLUMNS.to_string())
        .env("KUBERC", "off")
        .output()
        .unwrap();
    assert!(matches!(output.status.code(), Some(0 | 1)), "{arguments}: {output:?}");
    // The ranked fixes are the second paragraph of an audit.
    let count = if arguments.starts_with("audit") { 2 } else { 1 };
    let text = String::from_utf8(output.stdout).unwrap();
    Vec::from_iter(text.split("\n\n").take(count)).join("\n\n")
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

fn render_svg(examples: &[&str]) -> String {
    let mut lines = Vec::new();
    for arguments in examples {
        // On a cluster, the command needs no file.
        let (command, _) = arguments.split_once(" -f ").unwrap();
        lines.push(format!(
            "<tspan class=\"sgr2\">$ kubectl gpustack-ha </tspan><tspan class=\"command\">{}</tspan>",
            escaped(command)
        ));
        lines.extend(first_paragraph(arguments).lines().map(spans));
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
fn the_picture_shows_what_the_examples_print() {
    let readme = fs::read_to_string("README.md").unwrap();
    assert!(readme.contains(&format!("]({PICTURE})")));
    let examples = Vec::from_iter(readme.lines().filter_map(|line| line.strip_prefix(EXAMPLE)));
    assert_eq!(examples.len(), 3, "one example for each question");
    let picture = render_svg(&examples);
    if std::env::var_os("BLESS").is_some() {
        fs::write(PICTURE, &picture).unwrap();
    }
    let stored = fs::read_to_string(PICTURE).unwrap();
    assert_eq!(stored, picture, "`BLESS=1 cargo test --test integration readme` draws it again");
}

#[test]
fn every_link_leads_to_a_file_of_the_repository() {
    let readme = fs::read_to_string("README.md").unwrap();
    for link in readme.split("](").skip(1) {
        let path = link.split([')', '#']).next().unwrap();
        assert!(path.is_empty() || fs::exists(path).unwrap(), "{path}");
    }
}
