//! Runs the nodes as emulated machines. Their only network is a bridge in the trial's namespace.

use std::fs::{self, File};
use std::net::UdpSocket;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{SystemTime, UNIX_EPOCH};

use crate::cluster::Cluster;
use crate::network;

/// `n1` and `n2` run the pods, and `n3` runs kube-proxy.
const NUMBERS: [u8; 3] = [1, 2, 3];

/// Turns off what is slow under emulation. With random addresses, QEMU translates a program again
/// each time it starts.
const KERNEL_OPTIONS: &str = "console=ttyS0 quiet mitigations=off norandmaps highres=off audit=0 \
    transparent_hugepage=never apparmor=0 init_on_alloc=0 no_timer_check tsc=reliable";

/// A running node. It is powered off on drop.
pub struct Machine {
    process: Child,
    console: PathBuf,
}

/// Creates the bridge and the routes to the pods and Services, and serves the time on it.
pub fn create_network() {
    let ip = |line: &str| network::run_ip(&Vec::from_iter(line.split(' ')));
    ip("link set lo up");
    ip("link add nodes type bridge");
    ip("address add 10.10.0.1/24 dev nodes");
    ip("link set nodes up");
    for number in NUMBERS {
        ip(&format!("tuntap add tap{number} mode tap"));
        ip(&format!("link set tap{number} master nodes up"));
        ip(&format!("route add 10.244.{number}.0/24 via 10.10.0.1{number}"));
    }
    ip("route add 10.96.0.0/16 via 10.10.0.13");
    let socket = UdpSocket::bind("10.10.0.1:123").expect("the port of NTP");
    std::thread::spawn(move || serve_time(&socket));
}

/// Answers SNTP requests (RFC 4330, section 6).
fn serve_time(socket: &UdpSocket) {
    const SECONDS_FROM_1900_TO_1970: u64 = 2_208_988_800;
    let mut request = [0; 48];
    while let Ok((_, client)) = socket.recv_from(&mut request) {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).expect("a time after 1970");
        let fraction = (u64::from(now.subsec_nanos()) << 32) / 1_000_000_000;
        let now = ((now.as_secs() + SECONDS_FROM_1900_TO_1970) << 32 | fraction).to_be_bytes();
        // Version 4, mode "server", stratum 1.
        let mut header = [0; 16];
        header[..2].copy_from_slice(&[0x24, 1]);
        let _ = socket.send_to(&[&header[..], &now, &request[40..], &now, &now].concat(), client);
    }
}

/// Returns the host's clock rate. A guest cannot measure it reliably on a busy host.
fn clock_khz() -> f64 {
    let info = fs::read_to_string("/proc/cpuinfo").expect("/proc/cpuinfo");
    let line = info.lines().find(|line| line.starts_with("cpu MHz"));
    let rate = line.and_then(|line| line.rsplit(' ').next()?.parse::<f64>().ok());
    rate.expect("the clock rate of an x86-64 host") * 1000.0
}

impl Machine {
    pub fn start_all(image: &Path, cluster: &Cluster) -> [Self; 3] {
        NUMBERS.map(|number| Self::start(number, image, cluster))
    }

    pub fn start(number: u8, image: &Path, cluster: &Cluster) -> Self {
        let console = cluster.file_path(&format!("n{number}.log"));
        let log = File::create(&console).expect("a log");
        let options = format!("{KERNEL_OPTIONS} tsc_early_khz={:.0} node={number}", clock_khz());
        let process = Command::new("qemu-system-x86_64")
            .args("-accel tcg -cpu Nehalem -m 1536 -nodefaults -display none".split(' '))
            .args("-serial stdio -kernel kernel -initrd initrd -device virtio-rng-pci".split(' '))
            // Writes go to a temporary file, so all machines share the image.
            .args(["-drive", "file=disk,format=raw,if=virtio,snapshot=on", "-append", &options])
            .args(["-netdev", &format!("tap,id=tap,ifname=tap{number},script=no,downscript=no")])
            .arg("-device")
            .arg(format!("virtio-net-pci,netdev=tap,romfile=,mac=52:54:00:00:00:0{number}"))
            .current_dir(image)
            .stdin(Stdio::null())
            .stdout(log.try_clone().expect("a log"))
            .stderr(log)
            .spawn()
            .unwrap_or_else(|error| panic!("cannot run QEMU ({error}): install qemu-system-x86"));
        Self { process, console }
    }

    /// Stops the machine without a shutdown.
    pub fn kill(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

impl Drop for Machine {
    fn drop(&mut self) {
        self.kill();
        if std::thread::panicking() {
            let text = fs::read(&self.console).unwrap_or_default();
            println!("--- {}\n{}", self.console.display(), String::from_utf8_lossy(&text));
        }
    }
}
