//! Shows the answers of a watch, and says when the last one is old.

use std::io::{self, Write};

use jiff::Timestamp;
use terminal_size::{Height, Width};
use unicode_width::UnicodeWidthStr;

const CLEAR_SCREEN: &[u8] = b"\x1b[H\x1b[2J";

/// The result of a poll.
pub(super) struct Answer {
    pub(super) text: Vec<u8>,
    /// Outside a terminal, an answer is printed only if this differs from the previous one.
    pub(super) fingerprint: Vec<u8>,
    pub(super) read_at: Timestamp,
}

pub(super) struct Screen {
    /// Whether each answer replaces the previous one on a terminal.
    redraws: bool,
    answer: Answer,
    /// Why the answer is old.
    trouble: Option<String>,
    /// The page that was last drawn on the terminal.
    drawn: Vec<u8>,
}

impl Screen {
    pub(super) fn start(answer: Answer, redraws: bool) -> io::Result<Self> {
        let mut screen = Self { redraws, answer, trouble: None, drawn: Vec::new() };
        if redraws {
            screen.redraw()?;
        } else {
            print(&screen.answer.text)?;
        }
        Ok(screen)
    }

    pub(super) fn show_answer(&mut self, answer: Answer) -> io::Result<()> {
        let was_old = self.trouble.take().is_some();
        let has_changed = answer.fingerprint != self.answer.fingerprint;
        self.answer = answer;
        if self.redraws {
            return self.redraw();
        }
        if has_changed {
            print(&self.answer.text)?;
        }
        if was_old {
            crate::tell!("The answer is current again.");
        }
        Ok(())
    }

    /// Says that a poll takes long, unless an error already explains why the answer is old.
    pub(super) fn show_wait(&mut self) -> io::Result<()> {
        if self.trouble.is_some() {
            return Ok(());
        }
        self.show_error("Waiting for the API server.".to_owned())
    }

    pub(super) fn show_error(&mut self, error: String) -> io::Result<()> {
        let is_new = self.trouble.as_ref() != Some(&error);
        self.trouble = Some(error);
        if self.redraws {
            return self.redraw();
        }
        if is_new {
            crate::tell!("{}", self.warning().trim_end());
        }
        Ok(())
    }

    /// Returns the lines that say that the answer is old. They are empty if it is current.
    fn warning(&self) -> String {
        let Some(trouble) = &self.trouble else { return String::new() };
        let time = self.answer.read_at.strftime("%H:%M:%S UTC");
        format!("warning: the answer is from {time}, and may be out of date\n{trouble}\n\n")
    }

    fn redraw(&mut self) -> io::Result<()> {
        let (warning, mut text) = (self.warning(), self.answer.text.clone());
        if let Some((Width(width), Height(height))) = terminal_size::terminal_size_of(io::stdout())
        {
            let free_rows = usize::from(height).saturating_sub(count_rows(&warning, width.into()));
            text = fit_to_height(text, free_rows.max(MIN_HEIGHT));
        }
        let page = [CLEAR_SCREEN, warning.as_bytes(), &text].concat();
        if page != self.drawn {
            print(&page)?;
            self.drawn = page;
        }
        Ok(())
    }
}

/// The rows for the verdict, the count of the other lines, and the cursor.
const MIN_HEIGHT: usize = 3;

fn print(text: &[u8]) -> io::Result<()> {
    let mut out = io::stdout().lock();
    out.write_all(text)?;
    out.flush()
}

/// Returns the number of rows that a text takes on a terminal that wraps its lines.
fn count_rows(text: &str, width: usize) -> usize {
    text.lines().map(|line| line.width().div_ceil(width.max(1)).max(1)).sum()
}

/// Cuts the end of an answer, so that its verdict does not scroll away. The cursor needs one line.
fn fit_to_height(text: Vec<u8>, height: usize) -> Vec<u8> {
    let lines: Vec<&[u8]> = text.split_inclusive(|byte| *byte == b'\n').collect();
    if lines.len() < height {
        return text;
    }
    let (shown, rest) = lines.split_at(height.saturating_sub(2));
    [shown.concat(), format!("{} more lines without -w.\n", rest.len()).into_bytes()].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_high_answer_keeps_its_first_lines() {
        let text = b"1\n2\n3\n4\n";
        assert_eq!(fit_to_height(text.to_vec(), 5), text);
        assert_eq!(fit_to_height(text.to_vec(), 4), b"1\n2\n2 more lines without -w.\n");
    }

    #[test]
    fn a_long_line_takes_several_rows() {
        assert_eq!(count_rows("", 4), 0);
        assert_eq!(count_rows("1234\n12345\n\n", 4), 4);
    }
}
