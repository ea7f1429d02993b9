//! A TCP relay before the API server, which counts connections and can delay them.

use std::io::{Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, mpsc};
use std::thread;
use std::time::{Duration, Instant};

const API_SERVER: &str = "127.0.0.1:6443";

/// A running relay. It stops when the process exits.
pub struct Relay {
    /// The `--server` flag that leads to it.
    pub flag: String,
    connections: Arc<AtomicUsize>,
}

impl Relay {
    pub fn start(round_trip: Duration) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let flag = format!("--server=https://{}", listener.local_addr().expect("an address"));
        let connections = Arc::new(AtomicUsize::new(0));
        let counter = connections.clone();
        thread::spawn(move || {
            for client in listener.incoming().flatten() {
                counter.fetch_add(1, Ordering::Relaxed);
                thread::spawn(move || connect(client, round_trip));
            }
        });
        Self { flag, connections }
    }

    pub fn connections(&self) -> usize {
        self.connections.load(Ordering::Relaxed)
    }
}

fn connect(client: TcpStream, round_trip: Duration) {
    // The handshake of TCP.
    thread::sleep(round_trip);
    let server = TcpStream::connect(API_SERVER).expect("the API server");
    let copy = |stream: &TcpStream| stream.try_clone().expect("a socket");
    let (from, to) = (copy(&server), copy(&client));
    thread::spawn(move || forward(from, to, round_trip / 2));
    forward(client, server, round_trip / 2);
}

/// Passes on each chunk after `delay`, without limiting the bandwidth.
fn forward(mut from: TcpStream, mut to: TcpStream, delay: Duration) {
    let (sender, chunks) = mpsc::channel::<(Instant, Vec<u8>)>();
    thread::spawn(move || {
        let _ = to.set_nodelay(true);
        for (due, chunk) in chunks {
            thread::sleep(due.saturating_duration_since(Instant::now()));
            if to.write_all(&chunk).is_err() {
                break;
            }
        }
        let _ = to.shutdown(Shutdown::Write);
    });
    let mut buffer = vec![0; 1 << 16];
    while let Ok(length @ 1..) = from.read(&mut buffer) {
        let _ = sender.send((Instant::now() + delay, buffer[..length].to_vec()));
    }
}
