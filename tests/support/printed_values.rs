//! Lints the blocks of Helm values in a command's text output.

use gpustack_ha::document::codes::Code;
use gpustack_ha::values::lint::{NodeInfo, lint_all};
use gpustack_ha::values::reader::Values;
use gpustack_ha::values::source::SourceFile;

const UNREAD_CODES: [Code; 4] =
    [Code::ValuesUnknownKey, Code::ValuesWrongKey, Code::ValuesIgnoredKey, Code::ValuesType];

/// Returns each block of GPUStack's values as a user would copy it. Other releases have other charts.
pub fn blocks(page: &str) -> Vec<String> {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let lines: Vec<&str> = page.lines().collect();
    let mut blocks = Vec::new();
    for (index, label) in lines.iter().enumerate() {
        let is_label =
            label.trim().starts_with("Values for release ") || label.trim() == "Helm values:";
        if is_label && (!label.contains("release") || label.contains("gpustack")) {
            let block = lines[index + 1..].iter().take_while(|line| indent(line) > indent(label));
            blocks.push(block.map(|line| format!("{line}\n")).collect());
        }
    }
    blocks
}

/// Returns a message for each printed key that GPUStack's charts do not read.
pub fn problems(page: &str) -> Vec<String> {
    let mut problems = Vec::new();
    for block in blocks(page) {
        let Ok(values) = Values::read(vec![SourceFile::from_text("values.yaml", &*block)]) else {
            problems.push(format!("the values are not YAML: {block}"));
            continue;
        };
        let faults = lint_all(&[values], NodeInfo::Unknown);
        let unread = faults.iter().filter(|fault| UNREAD_CODES.contains(&fault.code));
        problems.extend(unread.map(|fault| format!("printed values: {}", fault.message)));
    }
    problems
}
