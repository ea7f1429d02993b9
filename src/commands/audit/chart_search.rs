//! Finds the keys of a release's cures in its chart, and proves them together.

use std::time::Duration;

use serde_json::json;

use crate::checks::acceptance;
use crate::checks::results::ViewOptions;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::live::ApiReader;
use crate::cluster::progress;
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::with;
use crate::document::chart_goal::ChartGoal;
use crate::document::fix::{Applicability, Cost, FixKind};
use crate::document::header::InstallInfo;
use crate::document::helm_values::overlay;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_sentence_list};
use crate::document::values_file::{KeyStatus, ValuesCure, ValuesFile};
use crate::gpustack::install;
use crate::inference;
use crate::maintenance::audit::upgrade_proof::{self, Objection, Upgrade};
use crate::remediation::lasting::events::Evaluator;
use crate::text::escape;
use crate::values::cure_file;
use crate::what_if::{ChartSearch, Effects, FoundKeys, ValuesUpgrade};

/// The number of simulations of a release. Cures that fail the last one are all commented out.
const MAX_PROOFS: usize = 4;

type Search<'a> = ChartSearch<&'a ValuesUpgrade<'a>>;

/// The inputs that the searches of all releases share.
pub(super) struct Searcher<'a> {
    /// `None` if the API server gets no dry runs.
    pub reader: Option<&'a ApiReader>,
    pub changes: &'a [String],
    pub connection: &'a ConnectionFlags,
    pub options: &'a ViewOptions,
    pub install: Option<InstallInfo>,
    pub max_downtime: Option<Duration>,
}

impl Searcher<'_> {
    /// Fills in the keys of a release. If Helm fails, no key of it is set.
    pub(super) async fn search(
        &self,
        file: &mut ValuesFile,
        upgrade: &ValuesUpgrade<'_>,
        existing: Option<&str>,
    ) {
        if !progress::is_enabled() {
            crate::tell!("Searching the chart of release {}.", escape(&file.release.name, false));
        }
        file.is_searched = true;
        let result = async {
            let mut search = ChartSearch::start(upgrade).await?;
            find_keys(&mut search, file).await?;
            self.prove(&mut search, file, upgrade, existing).await
        };

        if let Err(why) = result.await {
            file.notes.push(format!("The search of its chart failed: {why}"));
            comment_out_all(&mut file.cures, "Its upgrade was not simulated");
        }
    }

    /// Simulates the upgrade with the whole file, and comments out cures until nothing objects.
    async fn prove(
        &self,
        search: &mut Search<'_>,
        file: &mut ValuesFile,
        upgrade: &ValuesUpgrade<'_>,
        existing: Option<&str>,
    ) -> Result<(), String> {
        if !file.needs_upgrade() && file.cures_with(KeyStatus::CommentedOut).next().is_none() {
            return Ok(());
        }
        let cluster = self.dry_run(upgrade, search.unchanged_output()).await?;
        let installs = match &self.install {
            Some(info) => install::find(&cluster, Some(&info.release), Some(&info.namespace)),
            None => install::Installations::None,
        };
        let accept = acceptance::rules_from_flags_and_annotations(&self.options.accept, &cluster);
        let options = ViewOptions { accept, ..self.options.clone() };
        let evaluator = Evaluator::new(&options, installs.single(), self.max_downtime);
        let invocation = with::invocation(&cluster, self.connection);
        let changes = upgrade.own_changes(self.changes);
        let simulate =
            |cluster: &Snapshot| Upgrade::simulate(&evaluator, &invocation, cluster, &changes);
        let without = simulate(&cluster)?;

        file.notes.extend(without.scale_downs.iter().map(|loss| {
            format!("Correct your values first: in any upgrade with them, {}", loss.why)
        }));
        let random = describe_effects(
            "The chart renders random values, so each upgrade",
            &search.effects_of_noise(),
        );

        // The caller reports a file that cannot be extended.
        if cure_file::extend(existing, &file.release, &mut file.cures).is_err() {
            return Ok(());
        }
        // Returns the notes on the upgrade with the cures that are left. It adds them to the existing file.
        let mut prove_set = async |cures: &mut [ValuesCure]| -> Result<Vec<String>, String> {
            for _ in 0..MAX_PROOFS {
                let mut values = json!({});
                for cure in cures.iter().filter(|cure| cure.status == KeyStatus::Set) {
                    cure.values
                        .iter()
                        .for_each(|setting| overlay(&mut values, &json!(setting.nested())));
                }
                if values == json!({}) {
                    return Ok(describe_findings(&without, &without));
                }
                let Some((output, effects)) = search.try_values(&values).await? else {
                    let why = "the chart rejects the values of this file".to_owned();
                    upgrade_proof::withdraw(cures, &[Objection { object: None, why }]);
                    continue;
                };

                let with = simulate(&self.dry_run(upgrade, &output).await?)?;
                let objections = with.objections(&without, &evaluator, cures);
                if objections.is_empty() {
                    let effects = describe_effects("With these values, the upgrade", &effects);
                    return Ok(effects
                        .into_iter()
                        .chain(describe_findings(&with, &without))
                        .collect());
                }
                upgrade_proof::withdraw(cures, &objections);
            }
            comment_out_all(cures, "The simulation of its upgrade did not confirm it");
            Ok(Vec::new())
        };

        let is_offer = |cure: &ValuesCure| {
            cure.status == KeyStatus::CommentedOut
                && cure.fix.applicability == Applicability::IfSupported
        };
        let mut notes = prove_set(&mut file.cures).await?;
        if file.cures.iter().any(is_offer) {
            let mut uncommented = file.cures.clone();
            uncommented
                .iter_mut()
                .filter(|cure| is_offer(cure))
                .for_each(|cure| cure.status = KeyStatus::Set);
            let with_offers = prove_set(&mut uncommented).await?;
            if !file.needs_upgrade() {
                notes = with_offers;
            }
            for (cure, tried) in
                file.cures.iter_mut().zip(uncommented).filter(|(cure, _)| is_offer(cure))
            {
                let result = match tried.status {
                    KeyStatus::Set => "A simulation confirms its upgrade".to_owned(),
                    _ => tried.condition.unwrap_or_default(),
                };
                cure.condition =
                    cure.condition.take().map(|condition| format!("{condition}. {result}"));
            }
        }
        file.notes.extend(notes.into_iter().chain(random));
        Ok(())
    }

    /// Returns the cluster with the dry runs of the upgrade that Helm has printed as `output`.
    async fn dry_run(&self, upgrade: &ValuesUpgrade<'_>, output: &str) -> Result<Snapshot, String> {
        let mut cluster = upgrade.cluster_with(output).ok_or("no command names its chart")?;
        if let Some(reader) = self.reader {
            let invocation = with::invocation(&cluster, self.connection);
            let changes = upgrade.own_changes(self.changes);
            cluster.change_lookups = invocation.ask_server(reader, &cluster, &changes).await.into();
        }
        inference::infer_unread_kinds(&mut cluster);
        inference::assume_unread_add_ons(&mut cluster);
        Ok(cluster)
    }
}

fn comment_out_all(cures: &mut [ValuesCure], condition: &str) {
    for cure in cures.iter_mut().filter(|cure| cure.status == KeyStatus::Set) {
        cure.comment_out(condition.to_owned());
    }
}

async fn find_keys(search: &mut Search<'_>, file: &mut ValuesFile) -> Result<(), String> {
    // The keys of GPUStack's charts are known for each of their versions.
    let mut cures: Vec<&mut ValuesCure> =
        file.cures.iter_mut().filter(|cure| cure.fix.values.is_empty()).collect();
    // A second replica may bring its own PDB, and two would fail every eviction.
    cures.sort_by_key(|cure| cure.fix.kind == FixKind::NewBudget);

    for cure in cures {
        let Some(workload) = &cure.fix.workload.clone() else { continue };
        let fix = &mut cure.fix;
        let mut keys = search.find(workload, &fix.goals, &fix.other_values).await?;
        fix.costs.retain(|cost| !matches!(cost, Cost::SpreadNotInValues(_)));
        // More replicas help even if the chart cannot spread them.
        if keys.is_none()
            && let [scale, ChartGoal::Spread(_)] = fix.goals.as_slice()
            && fix.kind == FixKind::Replicas
            && !fix.needs_spread
        {
            keys = search.find(workload, std::slice::from_ref(scale), &fix.other_values).await?;
            if keys.is_some() {
                file.notes
                    .extend(Cost::describe_all([&Cost::SpreadNotInValues(workload.name.clone())]));
            }
        }
        match keys {
            Some(found) if found.is_in_list || !found.settings.is_empty() => {
                if let Some(evidence) = found.evidence
                    && cure.fix.applicability == Applicability::IfSupported
                {
                    file.notes.push(format!(
                        "The chart adds {evidence} for a second replica of {}, so it expects one",
                        workload.name
                    ));
                    (cure.fix.applicability, cure.condition) = (Applicability::Safe, None);
                    cure.text = cure.fix.describe();
                }
                take_keys(cure, &found);
                for setting in &mut cure.values {
                    setting.release = Some(file.release.clone());
                }
                if cure.status == KeyStatus::Set {
                    search.accept(&found);
                }
            }
            _ => {
                (cure.status, cure.values, cure.condition) = (KeyStatus::NotFound, Vec::new(), None)
            }
        }
    }
    if search.is_exhausted() {
        file.notes
            .push("The search stopped at its limit, so run it again after the upgrade".to_owned());
    }
    Ok(())
}

fn take_keys(cure: &mut ValuesCure, found: &FoundKeys) {
    // That warning is about the kubectl command.
    if cure.fix.kind == FixKind::NewBudget {
        cure.fix.costs.retain(|cost| !matches!(cost, Cost::Trade(_)));
    }

    cure.values.clone_from(&found.settings);
    cure.status = if cure.condition.is_some() { KeyStatus::CommentedOut } else { KeyStatus::Set };
    if found.is_in_list {
        let step = match found.own_lists.first() {
            Some(list) => format!(
                "Helm replaces a list whole, so edit {list} in your own values: {}",
                cure.fix.text
            ),
            None => "Helm replaces a list whole, so set this in your own values".to_owned(),
        };
        cure.condition = Some(match &cure.condition {
            Some(condition) => format!("{condition}. {step}"),
            None => step,
        });
        cure.status = KeyStatus::ByHand;
    }
}

fn describe_effects(subject: &str, effects: &Effects) -> Option<String> {
    let Effects { restarted, added, changed, removed } = effects;
    let lists =
        [("restarts", restarted), ("adds", added), ("changes", changed), ("removes", removed)];
    let clauses: Vec<String> = lists
        .into_iter()
        .filter(|(_, names)| !names.is_empty())
        .map(|(verb, names)| {
            format!("{verb} {}", abbreviated_sentence_list(names, 2 * MAX_LISTED_NAMES))
        })
        .collect();
    (!clauses.is_empty()).then(|| format!("{subject} {}", clauses.join(". It ")))
}

/// Names the findings that the values add to the upgrade, and the worst one that it has anyway.
fn describe_findings(with: &Upgrade, without: &Upgrade) -> Vec<String> {
    let new = with.new_findings(without).take(MAX_LISTED_NAMES);
    let mut notes: Vec<String> =
        new.map(|finding| format!("In the upgrade, {}", finding.message)).collect();
    let mut kept = with
        .findings
        .iter()
        .filter(|own| without.findings.iter().any(|old| old.key() == own.key()));
    notes.extend(kept.next().map(|finding| format!("In any upgrade of it, {}", finding.message)));
    notes
}
