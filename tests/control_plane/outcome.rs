//! How a trial's process ended, and whether the trial may run again.

use libtest_mimic::{Failed, Trial};

/// The exit code for a wrong result. It differs from that of a panic (101) and from those that
/// `setpriv` and `unshare` use for their own errors.
const WRONG_RESULT_EXIT_CODE: i32 = 20;

/// The exit code for a harness failure that did not panic.
const HARNESS_FAILURE_EXIT_CODE: i32 = 21;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Outcome {
    Passed,
    /// The plugin predicted or did something wrong. A second attempt could hide that.
    Wrong,
    /// The plugin could not be tested: a component did not start, a setup step timed out, the
    /// cluster did not behave as the state file says, or the process was killed.
    HarnessFailed,
}

impl Outcome {
    /// Returns the outcome for an exit code. `None` means that the process was killed.
    pub fn from_exit_code(code: Option<i32>) -> Self {
        match code {
            Some(0) => Self::Passed,
            Some(WRONG_RESULT_EXIT_CODE) => Self::Wrong,
            _ => Self::HarnessFailed,
        }
    }
}

/// The problems that a trial found, split by whether the plugin or the harness is at fault.
#[derive(Default)]
pub struct Problems {
    pub plugin: Vec<String>,
    pub harness: Vec<String>,
}

impl Problems {
    pub fn from_plugin(plugin: Vec<String>) -> Self {
        Self { plugin, ..Self::default() }
    }

    /// Prints the problems and ends the trial's process.
    pub fn exit(&self) -> ! {
        self.harness.iter().for_each(|problem| println!("HARNESS: {problem}"));
        self.plugin.iter().for_each(|problem| println!("WRONG: {problem}"));
        std::process::exit(self.exit_code())
    }

    fn exit_code(&self) -> i32 {
        match (self.plugin.is_empty(), self.harness.is_empty()) {
            (false, _) => WRONG_RESULT_EXIT_CODE,
            (true, false) => HARNESS_FAILURE_EXIT_CODE,
            (true, true) => 0,
        }
    }
}

/// Builds a trial's failure. Its problems come first and last, because a CI log may cut either end.
pub fn failure(output: &str) -> Failed {
    let start = ["HARNESS: ", "WRONG: "].iter().filter_map(|mark| output.find(mark)).min();
    let problems = &output[start.unwrap_or(output.len())..];
    // The report of the failures comes last, so a run that is cut off would have none.
    problems.lines().take(5).for_each(|line| println!("{line:.500}"));
    Failed::from(format!("{problems}\n{output}"))
}

/// Ends the trial because of the plugin. A panic would count as a harness failure.
pub fn exit_with_wrong_result(problem: String) -> ! {
    Problems::from_plugin(vec![problem]).exit()
}

/// Runs `attempt`, and runs it once more if the harness failed. `report` gets the output of the
/// discarded attempt.
pub fn with_retry(
    mut attempt: impl FnMut() -> Result<(Outcome, String), String>,
    report: impl FnOnce(&str),
) -> Result<(Outcome, String), String> {
    match attempt()? {
        (Outcome::HarnessFailed, output) => {
            report(&output);
            attempt()
        }
        first => Ok(first),
    }
}

pub fn selftest() -> Trial {
    Trial::test("selftest::only harness failures are retried", || -> Result<(), Failed> {
        let exit = |plugin: usize, harness: usize| {
            let [plugin, harness] = [plugin, harness].map(|count| vec![String::new(); count]);
            Some(Problems { plugin, harness }.exit_code())
        };
        for (exits, expected) in [
            (vec![exit(0, 0)], Outcome::Passed),
            (vec![exit(1, 0)], Outcome::Wrong),
            (vec![exit(1, 1)], Outcome::Wrong),
            (vec![exit(0, 1), exit(0, 0)], Outcome::Passed),
            (vec![Some(101), exit(1, 0)], Outcome::Wrong),
            (vec![None, Some(1)], Outcome::HarnessFailed),
        ] {
            let mut left = exits.iter();
            let attempt = || {
                let code = left.next().ok_or(format!("{exits:?}: one attempt too many"))?;
                Ok((Outcome::from_exit_code(*code), String::new()))
            };
            assert_eq!(with_retry(attempt, |_| {})?.0, expected, "{exits:?}");
            assert_eq!(left.len(), 0, "{exits:?}: one attempt too few");
        }
        Ok(())
    })
}
