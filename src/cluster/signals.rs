//! Handling of termination signals.
//!
//! By default a signal clears the progress line and exits. Commands that change the cluster install
//! a handler instead, so that they can undo their changes first.

use std::process::{Command, Stdio};
use std::sync::{Arc, Mutex, PoisonError, mpsc};
use std::{io, thread};

use super::progress;

/// A signal that asks the process to terminate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Signal {
    /// Ctrl-C.
    Interrupt,
    /// The terminal was closed.
    Hangup,
    /// `kill`, or a system shutdown.
    Terminate,
}

impl Signal {
    pub(crate) const ALL: [Self; 3] = [Self::Interrupt, Self::Hangup, Self::Terminate];

    /// Returns the conventional exit code: 128 plus the signal number.
    pub(crate) const fn exit_code(self) -> u8 {
        match self {
            Self::Hangup => 129,
            Self::Interrupt => 130,
            Self::Terminate => 143,
        }
    }

    /// Returns the signal's name without the `SIG` prefix.
    const fn name(self) -> &'static str {
        match self {
            Self::Interrupt => "INT",
            Self::Hangup => "HUP",
            Self::Terminate => "TERM",
        }
    }

    /// Returns a description for messages.
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Interrupt => "Ctrl-C",
            Self::Hangup => "the end of its terminal",
            Self::Terminate => "SIGTERM",
        }
    }

    /// Returns whether the parent process set this signal to be ignored, as `nohup` does.
    ///
    /// Querying the disposition directly needs unsafe code. A child inherits it, so this starts a
    /// shell that signals itself, and checks whether it survives.
    fn is_ignored(self) -> bool {
        let mut kill = Command::new("sh");
        kill.args(["-c", "kill -s \"$0\" $$", self.name()]).stdin(Stdio::null());
        kill.stdout(Stdio::null()).stderr(Stdio::null());
        cfg!(unix) && kill.status().is_ok_and(|status| status.success())
    }
}

type Handler = Arc<dyn Fn(Signal) + Send + Sync>;

/// The installed handler. Without one, a signal exits the process.
static HANDLER: Mutex<Option<Handler>> = Mutex::new(None);
static LISTENING: Mutex<Vec<Signal>> = Mutex::new(Vec::new());

/// Installs a handler for all termination signals. It runs on a background thread, and the process
/// no longer exits on a signal.
pub(crate) fn set_handler(handler: impl Fn(Signal) + Send + Sync + 'static) {
    *HANDLER.lock().unwrap_or_else(PoisonError::into_inner) = Some(Arc::new(handler));
    for signal in Signal::ALL {
        listen(signal);
    }
}

/// Makes Ctrl-C the normal end of the process, even during a long computation. Output that is
/// being written is completed first.
pub(crate) fn exit_successfully_on_interrupt() {
    let handler = |signal: Signal| {
        let _stdout = io::stdout().lock();
        progress::clear_and_exit(if signal == Signal::Interrupt { 0 } else { signal.exit_code() })
    };
    *HANDLER.lock().unwrap_or_else(PoisonError::into_inner) = Some(Arc::new(handler));
    // A script's background job inherits an ignored SIGINT, but SIGINT must still stop a watch.
    start_listener(Signal::Interrupt);
}

/// Removes the handler, so that signals exit the process again.
pub(crate) fn clear_handler() {
    *HANDLER.lock().unwrap_or_else(PoisonError::into_inner) = None;
}

/// Starts listening for `signal`, and returns once the listener is registered.
///
/// The listener calls the installed handler. Without one, it clears the progress line and exits.
pub(crate) fn listen(signal: Signal) {
    let mut listening = LISTENING.lock().unwrap_or_else(PoisonError::into_inner);
    if listening.contains(&signal) {
        return;
    }
    listening.push(signal);
    if !signal.is_ignored() {
        start_listener(signal);
    }
}

fn start_listener(signal: Signal) {
    let (ready, registered) = mpsc::channel();
    // Use a dedicated thread, because the main thread may be in a long computation.
    let run_listener = move || -> io::Result<()> {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        runtime.block_on(receive_signals(signal, ready))
    };
    if thread::Builder::new().spawn(run_listener).is_ok() {
        // An error means that the listener failed to start, so the default action applies.
        let _ = registered.recv();
    }
}

#[cfg(unix)]
async fn receive_signals(signal: Signal, ready: mpsc::Sender<()>) -> io::Result<()> {
    use tokio::signal::unix::{self, SignalKind};
    let mut signals = unix::signal(match signal {
        Signal::Interrupt => SignalKind::interrupt(),
        Signal::Hangup => SignalKind::hangup(),
        Signal::Terminate => SignalKind::terminate(),
    })?;
    let _ = ready.send(());
    while signals.recv().await.is_some() {
        dispatch(signal);
    }
    Ok(())
}

#[cfg(not(unix))]
async fn receive_signals(signal: Signal, ready: mpsc::Sender<()>) -> io::Result<()> {
    if signal == Signal::Interrupt {
        let mut signals = tokio::signal::windows::ctrl_c()?;
        let _ = ready.send(());
        while signals.recv().await.is_some() {
            dispatch(signal);
        }
    }
    Ok(())
}

/// A guard for a child process that leads its own process group. The group is killed when the guard
/// is dropped, and when this process gets a termination signal.
#[derive(Debug)]
pub(crate) struct ChildGroup(u32);

static CHILD_GROUPS: Mutex<Vec<u32>> = Mutex::new(Vec::new());

impl ChildGroup {
    /// Starts the child with `spawn`. A signal that arrives meanwhile still ends it.
    pub(crate) fn start(
        spawn: impl FnOnce() -> io::Result<tokio::process::Child>,
    ) -> io::Result<(tokio::process::Child, Option<Self>)> {
        Signal::ALL.into_iter().for_each(listen);
        let mut groups = CHILD_GROUPS.lock().unwrap_or_else(PoisonError::into_inner);
        let child = spawn()?;
        groups.extend(child.id());
        let group = child.id().map(Self);
        Ok((child, group))
    }
}

impl Drop for ChildGroup {
    fn drop(&mut self) {
        CHILD_GROUPS.lock().unwrap_or_else(PoisonError::into_inner).retain(|it| *it != self.0);
        kill_group(self.0);
    }
}

#[cfg(unix)]
fn kill_group(leader: u32) {
    use rustix::process::{self, Pid};
    if let Some(leader) = i32::try_from(leader).ok().and_then(Pid::from_raw) {
        // The group is usually gone already.
        let _ = process::kill_process_group(leader, process::Signal::KILL);
    }
}

/// Windows sends Ctrl-C to all processes of the console.
#[cfg(not(unix))]
fn kill_group(_: u32) {}

fn dispatch(signal: Signal) {
    // The lock is held to the end, so that the main thread cannot report the child's death.
    let groups = CHILD_GROUPS.lock().unwrap_or_else(PoisonError::into_inner);
    groups.iter().copied().for_each(kill_group);
    let handler = HANDLER.lock().unwrap_or_else(PoisonError::into_inner).clone();
    match handler {
        Some(handler) => handler(signal),
        None => progress::clear_and_exit(signal.exit_code()),
    }
}
