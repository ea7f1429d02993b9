//! Runs commands on a pseudo-terminal or with piped output, and interrupts them.

use std::fs::File;
use std::io::{ErrorKind, PipeReader, Read, Write};
use std::os::unix::ffi::OsStrExt;
use std::os::unix::process::ExitStatusExt;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use rustix::fs::{OFlags, fcntl_setfl};
use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};

/// A way to interrupt a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Interruption {
    CtrlC,
    /// The terminal is closed.
    Hangup,
    Terminate,
    /// The reader closes the output pipe.
    Pipe,
}

impl Interruption {
    pub const ALL: [Self; 4] = [Self::CtrlC, Self::Hangup, Self::Terminate, Self::Pipe];

    /// Returns the expected exit code, or `None` if the command should continue.
    pub fn exit_code(self) -> Option<i32> {
        match self {
            Self::CtrlC => Some(130),
            Self::Hangup => Some(129),
            Self::Terminate => Some(143),
            Self::Pipe => None,
        }
    }
}

/// A running command.
pub struct RunningCommand {
    pub child: Child,
    /// The master side of the terminal; `None` if the output is piped.
    keys: Option<File>,
    output: Arc<Mutex<Vec<u8>>>,
    closed: Arc<AtomicBool>,
    reader: Option<JoinHandle<()>>,
}

/// The exit code and the output of a command.
#[derive(Debug)]
pub struct ExitResult {
    pub exit: Option<i32>,
    pub output: String,
}

impl RunningCommand {
    /// Starts `command` with a new controlling terminal.
    pub fn spawn_on_terminal(command: &Command) -> Self {
        let keys = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY | OpenptFlags::CLOEXEC)
            .expect("a terminal");
        grantpt(&keys).and_then(|()| unlockpt(&keys)).expect("a terminal");
        let name = ptsname(&keys, Vec::new()).expect("its name");
        let name = Path::new(std::ffi::OsStr::from_bytes(name.as_bytes()));
        let end = File::options().read(true).write(true).open(name).expect("a terminal");
        fcntl_setfl(&keys, OFlags::NONBLOCK).expect("a terminal that does not block");
        let mut session = Command::new("setsid");
        // Reset the signal handlers: a background test run may ignore Ctrl-C, but a user's shell
        // does not.
        session.args(["--ctty", "env", "--default-signal=INT,HUP,TERM"]);
        session.arg(command.get_program()).args(command.get_args());
        session.envs(command.get_envs().filter_map(|(name, value)| Some((name, value?))));
        session.env("TERM", "xterm");
        if let Some(folder) = command.get_current_dir() {
            session.current_dir(folder);
        }
        let ends = [(); 3].map(|()| Stdio::from(end.try_clone().expect("a terminal")));
        let [input, output, errors] = ends;
        let child = session.stdin(input).stdout(output).stderr(errors).spawn().expect("setsid");
        let keys = File::from(keys);
        Self::with_reader(child, keys.try_clone().expect("a terminal"), Some(keys))
    }

    /// Starts `command` with standard output and standard error on one pipe.
    pub fn spawn_with_pipe(command: &mut Command) -> Self {
        let (reader, writer) = std::io::pipe().expect("a pipe");
        let errors = writer.try_clone().expect("a pipe");
        let child = command.stdin(Stdio::null()).stdout(writer).stderr(errors).spawn();
        // Close this process's copies of the pipe's write end.
        command.stdout(Stdio::null()).stderr(Stdio::null());
        Self::with_reader(child.expect("the command"), nonblocking(reader), None)
    }

    fn with_reader(child: Child, mut from: File, keys: Option<File>) -> Self {
        let (buffer, closed) = (Arc::<Mutex<Vec<u8>>>::default(), Arc::<AtomicBool>::default());
        let (shared_buffer, stop) = (buffer.clone(), closed.clone());
        let reader = std::thread::spawn(move || {
            let mut part = [0; 4096];
            while !stop.load(Ordering::Relaxed) {
                match from.read(&mut part) {
                    Ok(0) => return,
                    Ok(length) => shared_buffer.lock().expect("the text").extend(&part[..length]),
                    Err(error) if error.kind() == ErrorKind::WouldBlock => {
                        std::thread::sleep(Duration::from_millis(10));
                    }
                    // Reading fails once the other side of the terminal is closed.
                    Err(_) => return,
                }
            }
        });
        Self { child, keys, output: buffer, closed, reader: Some(reader) }
    }

    pub fn output(&self) -> String {
        String::from_utf8_lossy(&self.output.lock().expect("the text")).into_owned()
    }

    pub fn press(&self, keys: &str) {
        self.keys.as_ref().expect("a terminal").write_all(keys.as_bytes()).expect("a key");
    }

    /// Interrupts the command in the given way.
    pub fn interrupt(&mut self, interruption: Interruption) {
        match interruption {
            Interruption::CtrlC => self.press("\u{3}"),
            Interruption::Terminate => {
                let id = self.child.id().to_string();
                assert!(Command::new("kill").arg(id).status().expect("kill").success());
            }
            Interruption::Hangup | Interruption::Pipe => {
                self.closed.store(true, Ordering::Relaxed);
                self.reader.take().expect("a reader").join().expect("the reader");
                self.keys = None;
            }
        }
    }

    /// Waits for the command to exit, and kills it after `timeout`.
    pub fn wait_or_kill(mut self, timeout: Duration) -> ExitResult {
        let started = Instant::now();
        let exit = loop {
            if let Some(status) = self.child.try_wait().expect("a child") {
                // Report a fatal signal as 128 plus its number, as shells do.
                break status.code().or(status.signal().map(|signal| 128 + signal));
            }
            if started.elapsed() > timeout {
                let _ = self.child.kill();
                let _ = self.child.wait();
                break None;
            }
            std::thread::sleep(Duration::from_millis(20));
        };
        // Give the reader time to receive the last output.
        std::thread::sleep(Duration::from_millis(50));
        self.closed.store(true, Ordering::Relaxed);
        ExitResult { exit, output: self.output() }
    }
}

fn nonblocking(reader: PipeReader) -> File {
    fcntl_setfl(&reader, OFlags::NONBLOCK).expect("a pipe that does not block");
    File::from(std::os::fd::OwnedFd::from(reader))
}
