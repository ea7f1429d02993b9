//! Selects one of several GPUStack installations.

use std::io::{self, BufRead, IsTerminal, Write};

use crate::gpustack::install::Install;
use crate::text::escape;

use crate::commands::common::failure::Failure;

/// Prompts the user to pick an installation.
///
/// # Errors
/// Fails if there is no terminal or the user gives no answer.
pub(crate) fn prompt_for_install(mut installs: Vec<Install<'_>>) -> Result<Install<'_>, Failure> {
    let list: Vec<String> = installs
        .iter()
        .map(|install| format!("--release {} -n {}", install.release, install.namespace))
        .collect();
    let chosen = if io::stdin().is_terminal() && io::stderr().is_terminal() {
        prompt_for_number(&list, &mut io::stdin().lock(), &mut io::stderr().lock())
    } else {
        None
    };
    match chosen {
        Some(index) => Ok(installs.swap_remove(index)),
        None => Err(Failure::usage(
            "there is more than one GPUStack installation",
            Some(format!("say which: {}", list.join(", or "))),
        )),
    }
}

/// Prompts until the user enters a valid item number. Returns `None` on end of input or an I/O
/// error.
fn prompt_for_number(
    items: &[String],
    answers: &mut impl BufRead,
    prompts: &mut impl Write,
) -> Option<usize> {
    for (index, item) in items.iter().enumerate() {
        writeln!(prompts, "{:>3}  {}", index + 1, escape(item, false)).ok()?;
    }
    loop {
        write!(
            prompts,
            "There is more than one GPUStack installation. Which (1 to {})? ",
            items.len()
        )
        .ok()?;
        prompts.flush().ok()?;
        let mut answer = String::new();
        if answers.read_line(&mut answer).ok()? == 0 {
            return None;
        }
        match answer.trim().parse::<usize>() {
            Ok(number) if (1..=items.len()).contains(&number) => return Some(number - 1),
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::prompt_for_number;

    /// Returns the chosen index and the text of the prompts.
    fn prompt_with_input(items: &[String], answers: &str) -> (Option<usize>, String) {
        let mut prompts = Vec::new();
        let chosen = prompt_for_number(items, &mut answers.as_bytes(), &mut prompts);
        (chosen, String::from_utf8(prompts).unwrap())
    }

    #[test]
    fn prompts_until_the_number_is_valid() {
        let items = ["--release a -n one".to_owned(), "--release b\u{1b}[2J -n two".to_owned()];
        let (chosen, prompts) = prompt_with_input(&items, "0\nb\n3\n 2 \n");
        assert_eq!(chosen, Some(1));
        assert_eq!(prompts.matches("Which (1 to 2)?").count(), 4);
        assert!(
            prompts.contains("  1  --release a -n one\n") && !prompts.contains('\u{1b}'),
            "{prompts}"
        );
        assert_eq!(prompt_with_input(&items, "1\n").0, Some(0));
        assert_eq!(prompt_with_input(&items, "").0, None);
    }
}
