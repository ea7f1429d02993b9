//! The report of `values generate`: what its values change, and how to apply them.

use super::fix::Cost;
use super::helm_values::ReleaseRef;
use super::seconds::DurationRange;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct UpgradeReport {
    /// `None` if GPUStack is not installed, or no cluster was read.
    pub release: Option<ReleaseRef>,
    pub rows: Vec<ComponentRow>,
    /// The name of GPUStack's server, if the release has one.
    pub server: Option<String>,
    pub obstacle: Option<UpgradeObstacle>,
    /// The patches without which the API server rejects the upgrade.
    pub patches: Vec<String>,
    /// The patches without which a server-side apply of the old values is rejected.
    pub rollback_patches: Vec<String>,
    /// Whether the workloads of the release already have all recommended settings.
    pub is_applied: bool,
    pub route: Route,
    /// The costs and the limits of the values, one clause each.
    pub notes: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ComponentRow {
    pub name: String,
    /// The current replicas, or `None` if it is not installed.
    pub replicas_before: Option<usize>,
    pub replicas: usize,
    /// The PDB in a few words, if it has one.
    pub budget: Option<String>,
    /// Whether its replicas never share a node. `None` if it has only one.
    pub is_kept_apart: Option<bool>,
    pub effect: UpgradeEffect,
}

/// The effect of the upgrade on the current pods of a component.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum UpgradeEffect {
    #[default]
    None,
    Restarts,
    /// Requests fail while it has no Ready pod, for this long if that is known.
    Down(Option<DurationRange>),
    Stalls,
}

/// A reason not to upgrade yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct UpgradeObstacle {
    pub effect: String,
    pub why: Option<String>,
    /// The step that must come first, as an imperative clause.
    pub step: String,
    pub commands: Vec<String>,
}

/// The way in which the values reach the cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Route {
    /// No release is known.
    #[default]
    Install,
    Helm {
        /// The version of the installed chart.
        version: Option<String>,
        mode: ApplyMode,
    },
    GitOps {
        program: &'static str,
        application: String,
    },
    /// A GPUStack server in another cluster has installed the chart.
    RemoteServer,
}

/// The way in which Helm has to apply some values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ApplyMode {
    Default,
    /// Helm 4 has to take fields back from kubectl.
    ForceConflicts,
    /// Helm 4 could not roll back on the server. On the client, there are no conflicts either.
    ClientSide,
}

impl ApplyMode {
    pub(crate) fn for_costs<'c>(costs: impl IntoIterator<Item = &'c Cost>) -> Self {
        let mut mode = Self::Default;
        for cost in costs {
            match cost {
                Cost::LeavesRecreate(_) => return Self::ClientSide,
                Cost::TakenFromHelm(_) => mode = Self::ForceConflicts,
                _ => {}
            }
        }
        mode
    }

    pub(crate) const fn flag(self) -> Option<&'static str> {
        match self {
            Self::Default => None,
            Self::ForceConflicts => Some("--force-conflicts"),
            Self::ClientSide => Some("--server-side=false"),
        }
    }
}
