//! A status line on the terminal for slow operations.

use std::io::{self, IsTerminal, Write};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use super::signals::{self, Signal};

/// Delay before the line first appears.
const INITIAL_DELAY: Duration = Duration::from_secs(1);

/// Interval between redraws.
const REDRAW_INTERVAL: Duration = Duration::from_millis(500);

/// Escape sequence that clears the current line.
const CLEAR_LINE: &str = "\r\u{1b}[K";

static ENABLED: AtomicBool = AtomicBool::new(false);
static DRAWN: Mutex<bool> = Mutex::new(false);
static NEXT_ID: AtomicU64 = AtomicU64::new(0);
/// The ids of the live guards, oldest first.
static ACTIVE: Mutex<Vec<u64>> = Mutex::new(Vec::new());

/// A guard that shows a status line until it is dropped. The line appears after one second, and
/// only if standard error is a terminal. If guards are nested, the newest one is shown.
#[derive(Debug)]
#[must_use]
pub(crate) struct ProgressLine {
    /// Dropping the sender stops the drawing thread.
    stop: Option<mpsc::Sender<()>>,
    thread: Option<JoinHandle<()>>,
}

impl ProgressLine {
    /// Enables status lines if the terminal supports them. They stay off during shell completion
    /// and watches, which do not leave the terminal free.
    pub(crate) fn enable() {
        let supported = std::env::var_os("TERM").is_some_and(|term| term != "dumb");
        ENABLED.store(supported && io::stderr().is_terminal(), Ordering::Relaxed);
    }

    /// Disables status lines.
    pub(crate) fn disable() {
        ENABLED.store(false, Ordering::Relaxed);
    }

    /// Shows `message` with the time elapsed since `since`. The text is not escaped.
    pub(crate) fn new(message: impl Into<String>, since: Instant) -> Self {
        if !is_enabled() {
            return Self { stop: None, thread: None };
        }
        let message = message.into();
        let (stop, stopped) = mpsc::channel();
        let id = NEXT_ID.fetch_add(1, Ordering::Relaxed);
        lock_active().push(id);
        let thread = thread::Builder::new().spawn(move || draw(id, &message, since, &stopped)).ok();
        if thread.is_none() {
            lock_active().retain(|other| *other != id);
        }
        Self { stop: Some(stop), thread }
    }
}

impl Drop for ProgressLine {
    fn drop(&mut self) {
        drop(self.stop.take());
        if let Some(thread) = self.thread.take() {
            // Wait for the line to be cleared before the caller prints anything else.
            let _ = thread.join();
        }
    }
}

fn draw(id: u64, message: &str, since: Instant, stopped: &mpsc::Receiver<()>) {
    let mut pause = INITIAL_DELAY.saturating_sub(since.elapsed());
    while stopped.recv_timeout(pause) == Err(RecvTimeoutError::Timeout) {
        pause = REDRAW_INTERVAL;
        if lock_active().last() != Some(&id) {
            continue;
        }
        signals::listen(Signal::Interrupt);
        let mut drawn = lock_drawn();
        let line = format_line(message, since.elapsed(), terminal_width());
        let mut out = io::stderr().lock();
        *drawn = write!(out, "{CLEAR_LINE}{line}").and_then(|()| out.flush()).is_ok();
    }
    lock_active().retain(|other| *other != id);
    clear(&mut lock_drawn());
}

fn lock_active() -> MutexGuard<'static, Vec<u64>> {
    ACTIVE.lock().unwrap_or_else(PoisonError::into_inner)
}

fn lock_drawn() -> MutexGuard<'static, bool> {
    DRAWN.lock().unwrap_or_else(PoisonError::into_inner)
}

fn clear(drawn: &mut bool) {
    if std::mem::take(drawn) {
        let mut out = io::stderr().lock();
        let _ = write!(out, "{CLEAR_LINE}").and_then(|()| out.flush());
    }
}

pub(crate) fn terminal_width() -> usize {
    terminal_size::terminal_size_of(io::stderr())
        .map_or(80, |(terminal_size::Width(columns), _)| columns.into())
}

/// Formats the status line, truncated so that it does not wrap.
fn format_line(message: &str, elapsed: Duration, columns: usize) -> String {
    let time = format!(", {} s", elapsed.as_secs());
    let room = columns.saturating_sub(time.chars().count() + 1);
    let message: String = message.chars().take(room).collect();
    format!("{message}{time}")
}

/// Returns whether status lines are shown.
pub(crate) fn is_enabled() -> bool {
    ENABLED.load(Ordering::Relaxed)
}

/// Clears the status line, so that other output can be printed.
pub(crate) fn clear_line() {
    clear(&mut lock_drawn());
}

/// Clears the status line and exits the process.
pub(crate) fn clear_and_exit(code: u8) -> ! {
    let mut drawn = lock_drawn();
    clear(&mut drawn);
    std::process::exit(code.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_does_not_wrap() {
        let time = Duration::from_secs(12);
        assert_eq!(format_line("reading pods", time, 80), "reading pods, 12 s");
        assert_eq!(format_line("reading pods, nodes", time, 19), "reading pods, 12 s");
        assert_eq!(format_line("reading pods", time, 3), ", 12 s");
    }
}
