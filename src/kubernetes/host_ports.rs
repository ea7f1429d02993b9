//! Finds the ports that a pod binds on its node, including those the scheduler cannot see.
//!
//! A `hostNetwork` pod can bind any port, and no API object records which. They are inferred only
//! from explicit mentions: declared ports, probes and command-line flags for listen addresses.

use crate::cluster::objects::{Container, PodSpec, PortRef, Probe};

use super::scheduling::node_ports::{declared_ports, long_running_containers};

/// A port that a pod binds on its node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BoundPort {
    pub port: u16,
    /// `TCP`, `UDP` or `SCTP`.
    pub protocol: String,
    /// Bind address. Empty means all addresses.
    pub address: String,
    /// Human-readable source of the information.
    pub source: String,
    /// Whether the port is declared in the pod spec, and so visible to the scheduler.
    pub declared: bool,
}

/// Returns every port that pods with this spec bind on their node. Each is listed once, with its
/// most reliable source: a declaration, then an argument, then a probe. Without `hostNetwork`, only
/// declared host ports count.
pub(crate) fn bound_ports(spec: &PodSpec) -> Vec<BoundPort> {
    let mut bound: Vec<BoundPort> = Vec::new();
    for port in declared_ports(spec) {
        let binding = BoundPort {
            port: u16::try_from(port.port).unwrap_or(0),
            protocol: port.protocol.to_owned(),
            address: normalize_address(port.address).to_owned(),
            source: format!("declared by container {}", port.container),
            declared: true,
        };
        // The same port on two addresses counts as two bindings.
        if binding.port > 0
            && !bound.iter().any(|other| {
                (other.port, &other.protocol, &other.address)
                    == (binding.port, &binding.protocol, &binding.address)
            })
        {
            bound.push(binding);
        }
    }
    if !spec.host_network {
        return bound;
    }
    let arguments = long_running_containers(spec).flat_map(|container| {
        parse_flags(container).into_iter().filter_map(move |(flag, value)| {
            let (address, port) = listen_address(flag, value)?;
            Some((
                address,
                port,
                format!("argument {flag}={value} of container {}", container.name),
            ))
        })
    });
    let probes = long_running_containers(spec).flat_map(|container| {
        let probes = [
            ("liveness", &container.liveness_probe),
            ("readiness", &container.readiness_probe),
            ("startup", &container.startup_probe),
        ];
        probes.into_iter().filter_map(move |(kind, probe)| {
            let (address, port) = probe_target(probe.as_ref()?, container)?;
            Some((address, port, format!("{kind} probe of container {}", container.name)))
        })
    });
    for (address, port, source) in arguments.chain(probes) {
        if !bound.iter().any(|binding| binding.port == port && binding.protocol == "TCP") {
            bound.push(BoundPort {
                port,
                protocol: "TCP".to_owned(),
                address,
                source,
                declared: false,
            });
        }
    }
    bound
}

/// Returns whether two bindings conflict: they have the same port and protocol, and either the same
/// address or a wildcard.
pub(crate) fn ports_conflict(a: &BoundPort, b: &BoundPort) -> bool {
    a.port == b.port
        && a.protocol == b.protocol
        && (a.address == b.address || a.address.is_empty() || b.address.is_empty())
}

/// Normalizes an address. Wildcards become the empty string.
fn normalize_address(host: &str) -> &str {
    match host.trim_start_matches('[').trim_end_matches(']') {
        "0.0.0.0" | "::" | "*" => "",
        "localhost" => "127.0.0.1",
        other => other,
    }
}

/// Returns the address and port that a probe connects to, unless it targets another host.
fn probe_target(probe: &Probe, container: &Container) -> Option<(String, u16)> {
    let target =
        [&probe.http_get, &probe.tcp_socket, &probe.grpc].into_iter().find_map(Option::as_ref)?;
    let host = normalize_address(&target.host);
    if !(host.is_empty() || is_loopback(host)) {
        return None;
    }
    let port = match target.port.as_ref()? {
        PortRef::Number(port) => *port,
        PortRef::Name(name) => match name.parse() {
            Ok(port) => port,
            Err(_) => container.ports.iter().find(|port| &port.name == name)?.container_port,
        },
    };
    Some((host.to_owned(), u16::try_from(port).ok().filter(|port| *port > 0)?))
}

fn is_loopback(host: &str) -> bool {
    host == "::1" || host.starts_with("127.")
}

/// Parses `--flag=value` and `--flag value` pairs from a container's command line.
fn parse_flags(container: &Container) -> Vec<(&str, &str)> {
    let words: Vec<&str> =
        container.command.iter().chain(&container.args).map(String::as_str).collect();
    let mut flags = Vec::new();
    for (index, word) in words.iter().enumerate().filter(|(_, word)| word.starts_with('-')) {
        match (word.split_once('='), words.get(index + 1)) {
            (Some(pair), _) => flags.push(pair),
            (None, Some(value)) => flags.push((*word, *value)),
            _ => {}
        }
    }
    flags
}

/// Returns the address and port if the flag tells the process where to listen.
///
/// Such a flag either ends in `port` and has a numeric value, or ends in `endpoint`, `address`,
/// `addr`, `bind` or `listen` and has a local `[host]:port` value. Flags that refer to a remote
/// peer, such as `--db-port`, are ignored.
fn listen_address(flag: &str, value: &str) -> Option<(String, u16)> {
    const REMOTE_PEER_WORDS: &[&str] = &[
        "advertise",
        "apiserver",
        "backend",
        "client",
        "collector",
        "connect",
        "database",
        "db",
        "destination",
        "dst",
        "etcd",
        "external",
        "gateway",
        "kubelet",
        "leader",
        "master",
        "node",
        "otel",
        "otlp",
        "peer",
        "proxy",
        "push",
        "redis",
        "remote",
        "s3",
        "server",
        "target",
        "upstream",
    ];
    // Most values are not a port or an address.
    if !value.ends_with(|last: char| last.is_ascii_digit()) {
        return None;
    }
    let flag = flag.trim_start_matches('-').to_ascii_lowercase();
    let words: Vec<&str> = flag.split(['-', '_', '.']).collect();
    if words.iter().any(|word| REMOTE_PEER_WORDS.contains(word))
        && !words
            .iter()
            .any(|word| matches!(*word, "bind" | "listen" | "health" | "healthz" | "metrics"))
    {
        return None;
    }
    let number = |text: &str| text.parse::<u16>().ok().filter(|port| *port > 0);
    match *words.last()? {
        "port" => Some((String::new(), number(value)?)),
        "endpoint" | "address" | "addr" | "bind" | "listen" => {
            let (host, port) = value.trim_prefix("tcp://").rsplit_once(':')?;
            let bracketed = host.starts_with('[') && host.ends_with(']');
            let host = normalize_address(host);
            let is_local =
                host.is_empty() || is_loopback(host) || host.parse::<std::net::IpAddr>().is_ok();
            // An IPv6 address without brackets has no port.
            let has_port = !host.contains(':') || bracketed;
            (is_local && has_port).then_some(())?;
            Some((host.to_owned(), number(port)?))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn spec(yaml: &str) -> PodSpec {
        serde_yaml::from_str(yaml).unwrap()
    }

    fn describe_ports(spec: &PodSpec) -> Vec<String> {
        bound_ports(spec)
            .iter()
            .map(|port| format!("{}:{}/{} {}", port.address, port.port, port.protocol, port.source))
            .collect()
    }

    fn undeclared_ports(spec: &PodSpec) -> Vec<BoundPort> {
        bound_ports(spec).into_iter().filter(|port| !port.declared).collect()
    }

    #[test]
    fn parses_listen_arguments() {
        for (flag, value, expected) in [
            ("--http-endpoint", "localhost:29652", Some(("127.0.0.1", 29652))),
            ("--secure-port", "32443", Some(("", 32443))),
            ("-port", "8080", Some(("", 8080))),
            ("--metrics-bind-address", ":8080", Some(("", 8080))),
            ("--health-probe-bind-address", "0.0.0.0:8081", Some(("", 8081))),
            ("--metrics-bind-address", "[::]:8080", Some(("", 8080))),
            ("--metrics-bind-address", "[::1]:8080", Some(("::1", 8080))),
            ("--bind-address", "::1", None),
            ("--bind-address", "[::1:80", None),
            ("--web.listen-address", "10.0.0.7:9100", Some(("10.0.0.7", 9100))),
            ("--endpoint", "tcp://0.0.0.0:10000", Some(("", 10000))),
            ("--endpoint", "unix:///csi/csi.sock", None),
            ("--csi-address", "/csi/csi.sock", None),
            ("--otlp-endpoint", "localhost:4317", None),
            ("--s3-endpoint", "127.0.0.1:9000", None),
            ("--db-port", "5432", None),
            ("--endpoint", "minio.storage.svc:9000", None),
            ("--etcd-servers", "https://127.0.0.1:2379", None),
            ("--metrics-port", "0", None),
            ("--metrics-port", "70000", None),
            ("--metrics-port", "$(PORT)", None),
            ("--v", "5", None),
            ("--", ":80", None),
        ] {
            assert_eq!(
                listen_address(flag, value),
                expected.map(|(address, port): (&str, u16)| (address.to_owned(), port)),
                "{flag} {value}"
            );
        }
    }

    const STORAGE: &str = r#"
hostNetwork: true
initContainers: [{name: once, args: [--port=1]}, {name: side, restartPolicy: Always, args: [--port, "2"]}]
containers:
- name: driver
  livenessProbe: {httpGet: {host: localhost, path: /healthz, port: 29652}}
  ports: [{name: web, containerPort: 9000}, {containerPort: 53, protocol: UDP}]
  readinessProbe: {tcpSocket: {port: web}}
- name: liveness
  args: [--csi-address=/csi/csi.sock, --http-endpoint=localhost:29652, --v=2]
  startupProbe: {httpGet: {host: example.com, port: 443}}
- name: other
  command: [serve, --port, "7000", --verbose]
  livenessProbe: {grpc: {port: 7001}}
"#;

    #[test]
    fn host_network_pod_binds_every_mentioned_port() {
        assert_eq!(
            describe_ports(&spec(STORAGE)),
            [
                ":9000/TCP declared by container driver",
                ":53/UDP declared by container driver",
                ":2/TCP argument --port=2 of container side",
                "127.0.0.1:29652/TCP argument --http-endpoint=localhost:29652 of container \
                    liveness",
                ":7000/TCP argument --port=7000 of container other",
                ":7001/TCP liveness probe of container other",
            ]
        );
        assert_eq!(undeclared_ports(&spec(STORAGE)).len(), 4);
    }

    #[test]
    fn pod_without_host_network_binds_only_host_ports() {
        let pod = spec(&STORAGE.replace("hostNetwork: true", "").replace(
            "containerPort: 9000",
            "containerPort: 9000, hostPort: 80, hostIP: 127.0.0.1",
        ));
        assert_eq!(describe_ports(&pod), ["127.0.0.1:80/TCP declared by container driver"]);
        assert!(undeclared_ports(&pod).is_empty());
    }

    #[test]
    fn infers_a_port_from_a_probe() {
        let pod = spec(
            "hostNetwork: true\ncontainers: [{name: a, livenessProbe: {httpGet: {host: localhost, \
                port: 29652}}}]",
        );
        assert_eq!(describe_ports(&pod), ["127.0.0.1:29652/TCP liveness probe of container a"]);
    }

    fn port() -> impl Strategy<Value = BoundPort> {
        let address = prop::sample::select(vec!["", "127.0.0.1", "10.0.0.1"]);
        let protocol = prop::sample::select(vec!["TCP", "UDP"]);
        (1_u16..4, address, protocol, any::<bool>()).prop_map(
            |(port, address, protocol, declared)| BoundPort {
                port,
                protocol: protocol.to_owned(),
                address: address.to_owned(),
                source: String::new(),
                declared,
            },
        )
    }

    proptest! {
        #[test]
        fn conflicts_are_symmetric(a in port(), b in port()) {
            prop_assert_eq!(ports_conflict(&a, &b), ports_conflict(&b, &a));
            prop_assert!(ports_conflict(&a, &a));
            let everywhere = BoundPort { address: String::new(), ..a.clone() };
            prop_assert_eq!(ports_conflict(&everywhere, &b), a.port == b.port && a.protocol == b.protocol);
            let apart = a.address != b.address && !a.address.is_empty() && !b.address.is_empty();
            prop_assert!(!apart || !ports_conflict(&a, &b));
        }

        #[test]
        fn never_panics(words in prop::collection::vec("-{0,2}[a-z.-]{0,8}(port|address)?=?[^ \
            ]{0,8}", 0..6)) {
            let container = Container { args: words.into(), ..Default::default() };
            let _ = bound_ports(&PodSpec { host_network: true, containers: vec![container].into(), ..Default::default() });
        }
    }

    #[test]
    fn invalid_and_duplicate_ports_are_dropped() {
        let pod = spec(
            "hostNetwork: true
containers:
- {name: a, ports: [{containerPort: 80}, {containerPort: 80}, {containerPort: 70000}]}
- {name: b, livenessProbe: {tcpSocket: {port: 0}}}",
        );
        assert_eq!(describe_ports(&pod), [":80/TCP declared by container a"]);
    }
}
