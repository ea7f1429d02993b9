//! `kubectl-gpustack_ha`: the thin binary over the library.

use std::process::ExitCode;

fn main() -> ExitCode {
    gpustack_ha::cli::main()
}
