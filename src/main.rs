//! `kubectl-gpustack_ha`: the thin binary over the library.

use std::process::ExitCode;

/// Most of what a large cluster takes is made of small values, and musl's own allocator is slow at
/// these.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    gpustack_ha::cli::main()
}
