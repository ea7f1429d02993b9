//! Counts the sequential round trips of the main commands. The server holds its responses until the
//! command can do nothing else, so no time is measured.

use std::pin::pin;
use std::sync::{Arc, Mutex};
use std::task::Poll;

use clap::Parser;
use http::{Method, Request, Response, Uri};
use kube::Client;
use kube::client::Body;
use serde_json::{Value, json};
use tokio::sync::oneshot;

use crate::cli::{Cli, Command};
use crate::cluster::connect::{AuthMethod, Connection};
use crate::cluster::kinds::Kind;

/// After this many turns of the runtime, every task that can run has run.
const TURNS_UNTIL_IDLE: usize = 500;

/// An unoptimized command needs more than the stack of a test.
const MAIN_STACK_BYTES: usize = 8 << 20;

type HeldResponses = Arc<Mutex<Vec<oneshot::Sender<()>>>>;

fn list(objects: &[Value], uri: &Uri) -> Option<Value> {
    let path = uri.path();
    let namespace = path.split_once("/namespaces/").and_then(|(_, rest)| rest.split('/').next());
    let kind = Kind::ALL.iter().find(|kind| kind.list_path(namespace) == path)?;
    let mut pairs = form_urlencoded::parse(uri.query()?.as_bytes());
    let node = pairs.find_map(|(_, value)| Some(value.strip_prefix("spec.nodeName=")?.to_owned()));

    let items = objects.iter().filter(|object| {
        object["kind"] == kind.info().kind
            && namespace.is_none_or(|namespace| object["metadata"]["namespace"] == namespace)
            && node.as_ref().is_none_or(|node| object["spec"]["nodeName"] == *node)
    });
    let items: Vec<&Value> = items.collect();
    let name = format!("{}List", kind.info().kind);
    Some(json!({"apiVersion": kind.api_version(), "kind": name, "metadata": {}, "items": items}))
}

fn respond(objects: &[Value], request: &Request<Body>) -> Value {
    if request.uri().path() == "/version" {
        json!({"gitVersion": "v1.36.3"})
    } else if request.method() == Method::POST {
        json!({"status": {"allowed": true}})
    } else {
        list(objects, request.uri()).unwrap_or_else(|| json!({"items": []}))
    }
}

fn multiplexed_connection(held: HeldResponses) -> Connection {
    let objects: Vec<Value> =
        serde_saphyr::from_multiple(include_str!("../../../examples/gpustack.yaml")).unwrap();
    let service = tower::service_fn(move |request: Request<Body>| {
        let body = Body::from(respond(&objects, &request).to_string().into_bytes());
        let (release, released) = oneshot::channel();
        held.lock().unwrap().push(release);
        async move {
            released.await.unwrap();
            Response::builder().header("content-type", "application/json").body(body)
        }
    });
    let connection = Connection {
        client: Client::new(service, "default"),
        context: None,
        server: "https://test".to_owned(),
        timeout: None,
        credential: AuthMethod::Token,
        proxy: None,
        slots: Arc::default(),
    };
    connection.slots.widen();
    connection
}

async fn count_round_trips(line: &str) -> usize {
    let cli = Cli::parse_from(["gpustack-ha"].into_iter().chain(line.split(' ')));
    let Command::ReadOnly(command) = cli.command else { panic!("{line} is not read-only") };
    let (flags, held) = (cli.connection.for_reading(), HeldResponses::default());
    *flags.shared.as_ref().unwrap().lock() = Some(multiplexed_connection(held.clone()));

    let mut page = pin!(command.run_to_page(&flags));
    let mut count = 0;
    loop {
        for _ in 0..TURNS_UNTIL_IDLE {
            if let Poll::Ready(page) = futures::poll!(&mut page) {
                assert!(page.unwrap().headline().contains("rejects new pods"), "{line}");
                return count;
            }
            tokio::task::yield_now().await;
        }
        let responses = std::mem::take(&mut *held.lock().unwrap());
        assert!(!responses.is_empty(), "{line} waits for something else");
        responses.into_iter().for_each(|release| release.send(()).unwrap());
        count += 1;
    }
}

/// The probe of the webhooks takes two: one for its permission, and one for its dry run. A drain
/// requests the permission together with its second stage.
#[test]
fn the_main_commands_need_few_round_trips() {
    let limits = [("placement", 3), ("verify", 3), ("audit", 3), ("drain-preflight cp-2", 3)];
    let count = move || {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        limits.map(|(line, _)| (line, runtime.block_on(count_round_trips(line))))
    };
    let counts = std::thread::Builder::new().stack_size(MAIN_STACK_BYTES).spawn(count);
    assert_eq!(counts.unwrap().join().unwrap(), limits);
}
