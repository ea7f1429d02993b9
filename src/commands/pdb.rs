//! `pdb`: shows what each PodDisruptionBudget protects and allows.

use clap::Args;

use crate::checks::results::ViewOptions;
use crate::checks::{pdb, present};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::named;
use crate::document::budgets::BudgetView;
use crate::document::finding::Verdict;
use crate::document::findings::Findings;
use crate::gpustack::install::{Install, Installations};
use crate::kubernetes::workloads::WorkloadKey;
use crate::remediation::lasting::{self, SimulatedProblems};
use crate::remediation::risks::notes;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::ViewFlags;
use crate::commands::common::pipeline::{CommonFlags, ReadOnlyCommand};
use crate::commands::common::rbac::Permissions;
use crate::commands::reading::views::{self, ReadSpec};

/// Arguments of `pdb`.
#[derive(Args, Clone, Debug)]
pub struct PdbArgs {
    /// Show only this PDB, or those of this workload or component
    #[arg(value_name = "NAME")]
    pub name: Option<String>,

    /// Show only what has these labels, on itself or on its pods
    #[arg(short = 'l', long = "selector", id = "labels", value_name = "SELECTOR")]
    pub selector: Option<named::Selector>,

    /// Show all PDBs, not only GPUStack's
    #[arg(short = 'A', long, visible_alias = "all-namespaces")]
    pub all: bool,

    /// Flags shared by the status commands.
    #[command(flatten)]
    pub view: ViewFlags,
}

impl PdbArgs {
    fn filter(&self) -> named::Filter<'_> {
        named::Filter { name: self.name.as_deref(), selector: self.selector.as_ref() }
    }

    fn read_spec(&self) -> ReadSpec<'_> {
        ReadSpec {
            // Nodes determine how many replicas fit.
            cluster: &[Kind::CustomResourceDefinition, Kind::Node, Kind::Namespace],
            namespaced: &[
                Kind::Pod,
                Kind::ReplicaSet,
                Kind::ReplicationController,
                Kind::StatefulSet,
                Kind::Job,
                Kind::DaemonSet,
                Kind::PodDisruptionBudget,
                Kind::HorizontalPodAutoscaler,
            ],
            ports: false,
            failures: None,
            is_watch: self.view.watch,
            all_namespaces: !self.needs_install(),
            include_control_plane: false,
        }
    }
}

impl ReadOnlyCommand for PdbArgs {
    type Document = BudgetView;

    const NAME: &'static str = "pdb";

    const FALLS_BACK: bool = true;

    fn common_flags(&self) -> CommonFlags<'_> {
        self.view.common_flags()
    }

    fn permissions(&self) -> Permissions {
        self.read_spec().permissions()
    }

    fn repeat_args(&self) -> Vec<String> {
        self.filter().to_args().chain(self.all.then(|| "-A".to_owned())).collect()
    }

    fn needs_install(&self) -> bool {
        !self.all && !self.filter().is_set()
    }

    async fn read_cluster(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        views::read(connection, self.view.install.release.as_deref(), &self.read_spec()).await
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        installations: &Installations<'_>,
        request: &ViewOptions,
    ) -> Result<(BudgetView, Verdict), Failure> {
        let request = &named::scope(request, self.filter().is_set() && !self.all);
        let mut document = pdb::assess(snapshot, installations.single(), request);
        if self.filter().is_set() {
            let others = Vec::from_iter(document.budgets.iter().map(|it| it.name.clone()));
            retain_selected(snapshot, &mut document, self.filter());
            if document.budgets.is_empty()
                && document.components.is_empty()
                && document.findings.verdict() != Verdict::Unknown
            {
                return Err(named::not_found(
                    Self::NAME,
                    &self.filter().describe("PDB"),
                    request,
                    &others,
                ));
            }
        }
        add_outages(&mut document.findings, snapshot, installations.single(), request);
        let checks = |changed: &Snapshot, install: Option<&Install<'_>>, options: &ViewOptions| {
            let mut findings = pdb::assess(changed, install, options).findings;
            add_outages(&mut findings, changed, install, options);
            findings.into_vec()
        };
        // This view reads too little to simulate the rollout that GPUStack's values may start.
        let mut fixes = document.findings.iter().filter_map(|finding| finding.lasting_fix());
        let needs_rollout = fixes.any(|fix| !fix.values.is_empty() && fix.restarts_pods());
        document.risks = lasting::advise_on_view(
            &mut document.findings,
            SimulatedProblems::default(),
            (snapshot, installations.single()),
            request,
            if needs_rollout { None } else { Some(&checks) },
        );
        document.risks.extend(notes::missing_budgets(
            snapshot,
            &document.findings,
            &request.kubectl,
        ));
        let verdict = document.findings.verdict();
        Ok((document, verdict))
    }
}

/// A PDB without healthy pods holds no drain, so no finding of a PDB would name their outage.
fn add_outages(
    findings: &mut Findings,
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
    options: &ViewOptions,
) {
    findings.extend(present::outages(snapshot, install, &options.kubectl));
}

/// Keeps the PDBs that match, or whose workload does. The name of a PDB wins over that of a workload.
fn retain_selected(snapshot: &Snapshot, document: &mut BudgetView, filter: named::Filter<'_>) {
    const KIND: &str = "PodDisruptionBudget";
    let rows = &mut document.rows;
    let is_exact =
        filter.name.is_some() && rows.budgets.iter().any(|budget| filter.names(KIND, &budget.name));
    let names_workload = |key: &WorkloadKey| !is_exact && filter.names_workload(snapshot, key);
    rows.budgets.retain(|budget| {
        let own =
            snapshot.budgets.find(&budget.namespace, &budget.name).map(|budget| &budget.metadata);
        let guarded = rows
            .components
            .iter()
            .filter(|row| row.namespace == budget.namespace && row.budgets.contains(&budget.name));
        let keys: Vec<_> =
            guarded.map(|row| WorkloadKey::new(&row.kind, &row.namespace, &row.name)).collect();
        let has_labels = if keys.is_empty() {
            filter.selects(snapshot, own, None)
        } else {
            keys.iter().any(|key| filter.selects(snapshot, own, Some(key)))
        };
        has_labels && (filter.names(KIND, &budget.name) || keys.iter().any(names_workload))
    });
    pdb::retain_related(document, |key| {
        names_workload(key) && filter.selects(snapshot, None, Some(key))
    });
}
