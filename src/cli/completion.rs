//! `completion`: prints a shell's completion script, or installs the link that kubectl looks for.

use std::io;
use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};
use clap_complete::env::{Bash, EnvCompleter, Fish, Powershell, Zsh};

use crate::commands::common::failure::Failure;
use crate::commands::common::output::check_write;

use super::complete::{COMPLETION_EXECUTABLE, SHELL_ENV_VAR};

/// Arguments of `completion`.
#[derive(Args, Clone, Debug)]
#[command(after_help = "Once:                              kubectl gpustack-ha completion install
For kubectl-gpustack_ha in bash:   source <(kubectl gpustack-ha completion bash)")]
pub struct CompletionArgs {
    /// install, bash, zsh, fish or powershell
    #[arg(value_enum, value_name = "SHELL")]
    pub what: Completion,
}

/// What `completion` does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Completion {
    /// Complete after `kubectl gpustack-ha`, in every shell with kubectl's completion
    Install,
    /// Print a script for the binary under its own name
    Bash,
    /// The same for zsh
    Zsh,
    /// The same for fish
    Fish,
    /// The same for PowerShell
    Powershell,
}

const BINARY_NAME: &str = "kubectl-gpustack_ha";

/// Runs the command and returns the exit code.
///
/// # Errors
/// Fails if the link cannot be created or stdout cannot be written.
pub(crate) fn run(action: Completion) -> Result<u8, Failure> {
    let shell: &dyn EnvCompleter = match action {
        Completion::Install => return install_link().map(|()| 0),
        Completion::Bash => &Bash,
        Completion::Zsh => &Zsh,
        Completion::Fish => &Fish,
        Completion::Powershell => &Powershell,
    };
    check_write(shell.write_registration(
        SHELL_ENV_VAR,
        BINARY_NAME,
        BINARY_NAME,
        BINARY_NAME,
        &mut io::stdout().lock(),
    ))?;
    Ok(0)
}

/// Creates the completion link next to the binary. kubectl looks for it on `PATH`, and krew links
/// only one name per plugin.
fn install_link() -> Result<(), Failure> {
    let program = invocation_path()
        .ok_or_else(|| Failure::unreadable("cannot find the path of this program", None))?;
    let directory = program.parent().unwrap_or(Path::new("."));
    let link = directory.join(format!("{COMPLETION_EXECUTABLE}{}", std::env::consts::EXE_SUFFIX));
    let created = create_link(&program, &link).map_err(|error| {
        Failure::unreadable(
            format!("cannot make {}: {error}", link.display()),
            Some(format!(
                "make a link of this name to {}, in a folder on your PATH",
                program.display()
            )),
        )
    })?;
    let word = if created { "made" } else { "there already" };
    check_write(io::Write::write_all(
        &mut io::stdout().lock(),
        format!(
            "{} ({word})\nIt serves every shell with kubectl's own completion: see `kubectl \
                completion --help`.\n",
            link.display()
        )
        .as_bytes(),
    ))?;
    let on_path =
        |path: std::ffi::OsString| std::env::split_paths(&path).any(|entry| entry == directory);
    if !std::env::var_os("PATH").is_some_and(on_path) {
        crate::tell!(
            "note: {} is not on your PATH, so kubectl does not find it there",
            directory.display()
        );
    }
    Ok(())
}

/// Returns the path this program was invoked by, without resolving symlinks: krew's link survives
/// an upgrade, but its target does not.
fn invocation_path() -> Option<PathBuf> {
    let program = PathBuf::from(std::env::args_os().next()?);
    if program.components().count() > 1 {
        return std::path::absolute(program).ok();
    }
    let path = std::env::var_os("PATH")?;
    let found =
        std::env::split_paths(&path).map(|entry| entry.join(&program)).find(|path| path.is_file());
    found.or_else(|| std::env::current_exe().ok())
}

/// Creates the symlink, and returns `false` if it was already correct. Never replaces a file that
/// is not a symlink.
#[cfg(unix)]
fn create_link(program: &Path, link: &Path) -> io::Result<bool> {
    let target = Path::new(program.file_name().unwrap_or(program.as_os_str()));
    match std::fs::read_link(link) {
        Ok(existing) if existing == target => return Ok(false),
        Ok(_) => std::fs::remove_file(link)?,
        Err(_) => {}
    }
    std::os::unix::fs::symlink(target, link).map(|()| true)
}

/// Copies the binary, because creating a symlink needs a privilege that few users have.
#[cfg(not(unix))]
fn create_link(program: &Path, link: &Path) -> io::Result<bool> {
    std::fs::copy(program, link).map(|_| true)
}
