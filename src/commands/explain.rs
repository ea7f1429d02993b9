//! `explain`: describes a finding code and how to fix it, without reading a cluster.

use clap::Args;

use crate::document::accepted::BY_DESIGN;
use crate::document::codes::Code;
use crate::document::explanation::Explanation;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{OutputFlags, parse_code};
use crate::commands::common::output;

/// Arguments of `explain`.
#[derive(Args, Clone, Debug)]
pub struct ExplainArgs {
    /// Code of a finding; without one, all codes are listed
    #[arg(value_name = "CODE", value_parser = parse_topic)]
    pub code: Option<Code>,

    /// How the answer is printed.
    #[command(flatten)]
    pub output: OutputFlags,
}

/// Runs the command and returns the exit code.
///
/// # Errors
/// Fails if the output cannot be written.
pub(crate) fn run(args: &ExplainArgs) -> Result<u8, Failure> {
    let codes = args.code.as_ref().map_or(Code::ALL, std::slice::from_ref);
    output::print(&Explanation::for_codes(codes), &args.output)?;
    Ok(0)
}

/// Also accepts `by-design`, as `--accept` does. It stands for the rollout strategy of GPUStack's worker.
fn parse_topic(text: &str) -> Result<Code, String> {
    if text == BY_DESIGN { Ok(Code::StrategyRecreate) } else { parse_code(text) }
}
