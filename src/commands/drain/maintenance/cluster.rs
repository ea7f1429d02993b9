//! Keeps the list of nodes current, through lost connections and renewed credentials.

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::connect::{ConnectError, Connection, Environment};
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::objects::Node;
use crate::cluster::snapshot::{NotReadReason, Scope, Snapshot, SnapshotSource};
use crate::commands::common::failure::Failure;
use crate::commands::execution::stop::Stop;
use crate::commands::reading;

const NODES: [(Kind, Scope); 1] = [(Kind::Node, Scope::Cluster)];

pub(super) struct LiveNodes {
    pub reader: ApiReader,
    /// The last list that was read.
    pub snapshot: Snapshot,
}

impl LiveNodes {
    /// Connects, and pins the context in `flags`.
    pub(super) async fn connect(flags: &mut ConnectionFlags) -> Result<Self, Failure> {
        let (reader, snapshot) = reading::connect_and_read(flags, &NODES).await?;
        check_listed(&snapshot)?;
        flags.pin_context(snapshot.context.as_deref());
        Ok(Self { reader, snapshot })
    }

    pub(super) fn node(&self, name: &str) -> Option<&Node> {
        self.snapshot.nodes.find("", name)
    }

    pub(super) async fn refresh(&mut self) -> Result<(), Stop> {
        let mut current = Snapshot { source: SnapshotSource::Live, ..Snapshot::default() };
        let now = self.reader.clock().now();
        self.reader.read_scopes(&NODES, &mut current).await.map_err(Failure::from)?;
        check_listed(&current)?;
        (self.snapshot.objects, self.snapshot.observed_at) = (current.objects, Some(now));
        Ok(())
    }

    /// Connects again after an error, with the credentials that the kubeconfig has now. Only this
    /// tells a lasting error from one that passes.
    pub(super) async fn reconnect(&mut self, flags: &ConnectionFlags) -> Result<(), Stop> {
        let connection =
            Connection::open(flags, &Environment::from_process()).await.map_err(classify)?;
        let reader = ApiReader::new(connection, flags.verbose);
        let snapshot = reader.start_snapshot(&NODES).await.map_err(classify)?;
        check_listed(&snapshot)?;
        *self = Self { reader, snapshot };
        Ok(())
    }
}

fn check_listed(snapshot: &Snapshot) -> Result<(), Stop> {
    snapshot.nodes.all().map(drop).map_err(|missing| Stop {
        is_temporary: matches!(missing.reason, NotReadReason::Failed(_)),
        is_forbidden: missing.reason == NotReadReason::Forbidden,
        ..Failure::unreadable(missing.to_string(), None).into()
    })
}

fn classify(error: ConnectError) -> Stop {
    // A load balancer without a backend may end the handshake, or answer with its own page.
    // A credential plugin or a login needs the network, too.
    let is_temporary = matches!(
        error,
        ConnectError::Unreachable { .. }
            | ConnectError::Proxy { .. }
            | ConnectError::Tls { .. }
            | ConnectError::NotKubernetes { .. }
            | ConnectError::ExecFailed { .. }
            | ConnectError::Oidc { .. }
    );
    Stop { is_temporary, ..Failure::from(error).into() }
}
