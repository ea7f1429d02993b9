//! Measures an answer against a standard terminal.

pub const HEIGHT: usize = 24;

/// Counts the lines of an answer, without the commands and values that the user pastes.
pub fn count_lines_to_read(page: &str) -> usize {
    let (mut count, mut is_pasted) = (0, false);
    for line in page.lines() {
        let starts_block = ["  kubectl ", "After the work: ", "Values for "]
            .iter()
            .any(|start| line.starts_with(start));
        is_pasted = starts_block || is_pasted && line.starts_with(' ');
        count += usize::from(!is_pasted);
    }
    count
}
