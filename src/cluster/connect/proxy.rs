//! Proxy selection from `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`.

use std::net::IpAddr;

use super::Environment;

/// Returns the proxy URL for a server, by the rules of Go's `golang.org/x/net/http/httpproxy`.
pub(super) fn environment_proxy(server: &str, environment: &Environment) -> Option<String> {
    let uri: http::Uri = server.parse().ok()?;
    let secure = uri.scheme_str() == Some("https");
    let proxy =
        if secure { environment.https_proxy.clone() } else { environment.http_proxy.clone() }?;
    let host = uri.host()?.trim_start_matches('[').trim_end_matches(']').to_ascii_lowercase();
    let port = uri.port_u16().unwrap_or(if secure { 443 } else { 80 });
    let address: Option<IpAddr> = host.parse().ok();
    let local = host == "localhost" || address.is_some_and(|address| address.is_loopback());
    let exempt = environment.no_proxy.as_deref().is_some_and(|list| {
        list.split(',')
            .map(|entry| entry.trim().to_ascii_lowercase())
            .any(|entry| no_proxy_matches(&entry, &host, port, address))
    });
    if local || exempt {
        return None;
    }
    Some(if proxy.contains("://") { proxy } else { format!("http://{proxy}") })
}

/// Parses and validates a proxy URL.
pub(super) fn parse_proxy_url(url: &str) -> Result<http::Uri, String> {
    let uri: http::Uri = url.parse().map_err(|error| format!("its URL is invalid: {error}"))?;
    match (uri.scheme_str(), uri.authority()) {
        (Some("http" | "https"), Some(_)) => Ok(uri),
        // SOCKS defaults to port 1080 (`net/http/transport.go`, portMap).
        (Some(scheme @ ("socks5" | "socks5h")), Some(authority)) if uri.port().is_none() => {
            format!("{scheme}://{authority}:1080")
                .parse()
                .map_err(|error| format!("its URL is invalid: {error}"))
        }
        (Some("socks5" | "socks5h"), Some(_)) => Ok(uri),
        _ => Err("its URL must begin with http://, https://, socks5:// or socks5h://".to_owned()),
    }
}

/// Returns whether a `NO_PROXY` entry matches the host and port.
fn no_proxy_matches(entry: &str, host: &str, port: u16, address: Option<IpAddr>) -> bool {
    if entry.is_empty() || entry == "*" {
        return entry == "*";
    }
    if let Ok(network) = entry.parse::<ipnet::IpNet>() {
        return address.is_some_and(|address| network.contains(&address));
    }
    if let Ok(exact) = entry.trim_start_matches('[').trim_end_matches(']').parse::<IpAddr>() {
        return address == Some(exact);
    }
    let (name, wanted) =
        match entry.rsplit_once(':').map(|(name, port)| (name, port.parse::<u16>())) {
            Some((name, Ok(wanted))) => {
                (name.trim_start_matches('[').trim_end_matches(']'), Some(wanted))
            }
            _ => (entry, None),
        };
    if wanted.is_some_and(|wanted| wanted != port) {
        return false;
    }
    let name = name.strip_prefix('*').filter(|rest| rest.starts_with('.')).unwrap_or(name);
    match name.strip_prefix('.') {
        Some(_) => host.ends_with(name),
        None => host == name || host.strip_suffix(name).is_some_and(|rest| rest.ends_with('.')),
    }
}
