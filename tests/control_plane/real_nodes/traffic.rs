//! Sends ten requests per second, and counts those that fail.

use std::io::{Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::sync::atomic::{AtomicBool, AtomicU16, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use socket2::{Domain, Socket, Type};

const INTERVAL: Duration = Duration::from_millis(100);
const TIMEOUT: Duration = Duration::from_secs(2);

/// The number of threads that take turns, so that a timeout does not delay the next request.
const SENDERS: u32 = 20;

/// The requests that were sent during an action.
pub struct Traffic {
    pub sent: usize,
    /// The seconds from the start until each failed request was sent, in order.
    pub failures: Vec<f64>,
}

/// Stops the senders on drop, so that a panic of the action does not wait for them.
struct Stop<'a>(&'a AtomicBool);

impl Drop for Stop<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

impl Traffic {
    /// Sends requests while `action` runs. `new_sender` returns a function that sends one request
    /// and tells whether it succeeded.
    pub fn during<S: Fn() -> bool>(
        new_sender: impl Fn() -> S + Sync,
        action: impl FnOnce(),
    ) -> Self {
        let (start, stopped) = (Instant::now(), AtomicBool::new(false));
        let send_in_turn = |index: u32| {
            let (send, mut results) = (new_sender(), Vec::new());
            let mut next = start + INTERVAL * index;
            loop {
                thread::sleep(next.saturating_duration_since(Instant::now()));
                if stopped.load(Ordering::Relaxed) {
                    return results;
                }
                results.push((start.elapsed().as_secs_f64(), send()));
                next = Instant::now().max(next + INTERVAL * SENDERS);
            }
        };
        let results = thread::scope(|scope| {
            let stop = Stop(&stopped);
            let send_in_turn = &send_in_turn;
            let senders =
                Vec::from_iter((0..SENDERS).map(|it| scope.spawn(move || send_in_turn(it))));
            action();
            drop(stop);
            Vec::from_iter(senders.into_iter().flat_map(|it| it.join().expect("a sender")))
        });
        let mut failures = Vec::from_iter(results.iter().filter(|it| !it.1).map(|it| it.0));
        failures.sort_by(f64::total_cmp);
        Self { sent: results.len(), failures }
    }

    /// Returns the seconds from the first failed request to the last.
    pub fn outage(&self) -> f64 {
        self.failures.first().zip(self.failures.last()).map_or(0.0, |(first, last)| last - first)
    }

    pub fn describe(&self) -> String {
        let Self { sent, failures } = self;
        format!("{} of {sent} requests failed within {:.1} s", failures.len(), self.outage())
    }
}

/// Returns a source port that no recent request has used. An unanswered connection stays in the
/// node's conntrack table for two minutes, and a later one from its port would go to the same pod.
fn fresh_port() -> u16 {
    static COUNT: AtomicU16 = AtomicU16::new(0);
    10_000 + COUNT.fetch_add(1, Ordering::Relaxed) % 16_384
}

/// Sends one request on a new connection, without a retry.
pub fn is_served(address: SocketAddr) -> bool {
    // The control plane listens on a few of the ports.
    let mut ports = std::iter::repeat_with(fresh_port).take(100);
    is_served_on(ports.find_map(bound_socket).expect("a free port"), address)
}

pub fn is_served_from(port: u16, address: SocketAddr) -> bool {
    is_served_on(bound_socket(port).expect("a free port"), address)
}

fn bound_socket(port: u16) -> Option<Socket> {
    let socket = Socket::new(Domain::IPV4, Type::STREAM, None).expect("a socket");
    socket.set_reuse_address(true).expect("a socket option");
    socket.bind(&SocketAddr::from((Ipv4Addr::UNSPECIFIED, port)).into()).ok().map(|()| socket)
}

fn is_served_on(socket: Socket, address: SocketAddr) -> bool {
    let exchange = || {
        socket.connect_timeout(&address.into(), TIMEOUT)?;
        let mut stream = TcpStream::from(socket);
        stream.set_read_timeout(Some(TIMEOUT))?;
        stream.write_all(b"GET / HTTP/1.0\r\n\r\n")?;
        let mut response = String::new();
        stream.read_to_string(&mut response).map(|_| response)
    };
    exchange().is_ok_and(|response| response.starts_with("HTTP/1.0 200"))
}
