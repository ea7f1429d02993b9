//! A minimal parser for the Markdown that ships with this tool. It supports only headings,
//! paragraphs, lists and code blocks.

/// A Markdown block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum MarkdownBlock<'a> {
    Heading(&'a str),
    /// A paragraph, joined into one line.
    Text(String),
    /// A list item, joined into one line.
    Item(String),
    /// A code block, with its line breaks.
    Code(String),
}

/// Parses Markdown into blocks.
pub(crate) fn parse_blocks(text: &str) -> Vec<MarkdownBlock<'_>> {
    let mut blocks: Vec<MarkdownBlock<'_>> = Vec::new();
    let mut in_code = false;
    let mut in_paragraph = false;
    for line in text.lines() {
        if line.starts_with("```") {
            in_code = !in_code;
            in_paragraph = false;
            if in_code {
                blocks.push(MarkdownBlock::Code(String::new()));
            }
            continue;
        }
        match blocks.last_mut() {
            Some(MarkdownBlock::Code(text)) if in_code => {
                text.push_str(line);
                text.push('\n');
            }
            _ if line.is_empty() => in_paragraph = false,
            Some(MarkdownBlock::Text(text) | MarkdownBlock::Item(text))
                if in_paragraph && !line.starts_with("- ") =>
            {
                text.push(' ');
                text.push_str(line.trim());
            }
            _ => {
                in_paragraph = true;
                blocks.push(if let Some(heading) = line.strip_prefix("## ") {
                    MarkdownBlock::Heading(heading)
                } else if let Some(item) = line.strip_prefix("- ") {
                    MarkdownBlock::Item(item.to_owned())
                } else {
                    MarkdownBlock::Text(line.to_owned())
                });
            }
        }
    }
    blocks
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_each_block_type() {
        let text = "One\ntwo.\n\n## Head\n\n- a\n  b\n- c\n\n```\nx\n\n  y\n```\n\nEnd.\n";
        assert_eq!(
            parse_blocks(text),
            [
                MarkdownBlock::Text("One two.".to_owned()),
                MarkdownBlock::Heading("Head"),
                MarkdownBlock::Item("a b".to_owned()),
                MarkdownBlock::Item("c".to_owned()),
                MarkdownBlock::Code("x\n\n  y\n".to_owned()),
                MarkdownBlock::Text("End.".to_owned()),
            ]
        );
    }
}
