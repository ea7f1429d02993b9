//! Renders settings as a commented values file.

use crate::document::helm_values::render_value;
use crate::text::escape;

use super::CommentedSetting;

/// Maximum width of a comment line.
const MAX_COMMENT_WIDTH: usize = 100;

/// Renders settings as nested YAML. Settings with a common parent key must be adjacent in `lines`.
pub(super) fn render_values(
    header: &[String],
    patches: &[String],
    lines: &[CommentedSetting],
) -> String {
    let mut text: String = header.iter().map(|line| render_comment(line, "")).collect();
    if !patches.is_empty() {
        text.push_str("# The upgrade is rejected unless you first run this:\n");
        text.extend(patches.iter().map(|patch| format!("#   {}\n", escape(patch, false))));
    }
    let mut open: Vec<String> = Vec::new();
    for CommentedSetting { setting, comment: why } in lines {
        let keys: Vec<&str> = setting.path.split('.').collect();
        let shared = open.iter().zip(&keys).take_while(|(before, key)| before == key).count();
        let (last, parents) = (keys.len() - 1, &keys[..keys.len() - 1]);
        for (depth, key) in parents.iter().enumerate().skip(shared) {
            let gap = if depth == 0 { "\n" } else { "" };
            text.push_str(&format!("{gap}{}{key}:\n", "  ".repeat(depth)));
        }
        let indent = "  ".repeat(last);
        text.extend(why.iter().map(|why| render_comment(why, &indent)));
        text.push_str(&format!("{indent}{}:{}", keys[last], render_value(&setting.value, &indent)));
        open = parents.iter().map(|key| (*key).to_owned()).collect();
    }
    text
}

fn render_comment(text: &str, indent: &str) -> String {
    let mut lines = vec![String::new()];
    for word in escape(text, false).split_whitespace() {
        match lines.last_mut() {
            Some(line) if indent.len() + line.len() + word.len() + 3 <= MAX_COMMENT_WIDTH => {
                line.push(' ');
                line.push_str(word);
            }
            _ => lines.push(format!(" {word}")),
        }
    }
    lines.iter().map(|line| format!("{indent}#{line}\n")).collect()
}
