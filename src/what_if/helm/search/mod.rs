//! Searches a chart for the values that make a fix.
//!
//! `keys` ranks the chart's keys by name. The best few are rendered with the user's Helm, each on top
//! of the values that were found before, and `goals` keeps the first that renders the wanted change.
//! Fields that differ between two unchanged renderings, such as random passwords, are ignored.

mod goals;
mod keys;
mod rendering;

use std::collections::BTreeSet;
use std::rc::Rc;

use serde_json::{Value, json};

use crate::cluster::change_lookups::ObjectId;
use crate::document::chart_goal::ChartGoal;
use crate::document::helm_values::{HelmSetting, overlay};
use crate::kubernetes::workloads::WorkloadKey;

use keys::Candidate;
use rendering::{Field, Rendering};

const MAX_RENDERINGS_PER_GOAL: usize = 8;
const MAX_RENDERINGS_PER_RELEASE: usize = 100;

/// Renders a chart with more values.
pub trait Renderer {
    /// Returns the release as `helm upgrade --dry-run -o json` prints it, or `None` if the chart
    /// rejects the values.
    ///
    /// # Errors
    /// Fails if Helm does not start or finish.
    fn render(&self, values: &Value) -> impl Future<Output = Result<Option<String>, String>>;
}

/// The keys that make a fix.
#[derive(Debug)]
pub struct FoundKeys {
    pub settings: Vec<HelmSetting>,
    /// Whether a key is inside a list, or is a list of the user's. The latter has no setting here,
    /// because its value repeats the user's entries.
    pub is_in_list: bool,
    /// The paths of those lists of the user's.
    pub own_lists: Vec<String>,
    /// The evidence that the chart expects a second replica, such as a flag for leader election.
    pub evidence: Option<&'static str>,
    state: State,
}

/// Some values, and the chart as it renders with them.
#[derive(Clone, Debug)]
struct State {
    values: Value,
    rendering: Rendering,
}

/// The effects of some values, without those of any upgrade.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Effects {
    /// The names of the workloads whose pods are replaced.
    pub restarted: Vec<String>,
    /// The objects that are no workloads, each as `KIND NAME`.
    pub added: Vec<String>,
    pub changed: Vec<String>,
    pub removed: Vec<String>,
}

/// The search in the chart of one release.
pub struct ChartSearch<R> {
    renderer: R,
    unchanged: Rendering,
    /// The fields that differ between two unchanged renderings.
    noise: BTreeSet<Field>,
    accepted: State,
    renderings: usize,
}

impl<R: Renderer> ChartSearch<R> {
    /// Renders the chart twice without more values.
    ///
    /// # Errors
    /// Fails if Helm does.
    pub async fn start(renderer: R) -> Result<Self, String> {
        let values = json!({});
        let (first, second) = tokio::join!(renderer.render(&values), renderer.render(&values));
        let parse = |output: Option<String>| Rendering::parse(&output?);
        let (Some(unchanged), Some(again)) = (parse(first?), parse(second?)) else {
            return Err("Helm does not render it with the values of the release".to_owned());
        };

        let noise = unchanged.difference(&again);
        Ok(Self {
            renderer,
            unchanged,
            noise,
            accepted: State { values, rendering: again },
            renderings: 2,
        })
    }

    /// Returns whether the search has used up its renderings.
    pub(crate) fn is_exhausted(&self) -> bool {
        self.renderings >= MAX_RENDERINGS_PER_RELEASE
    }

    /// Finds a key for each goal of a workload. `known` settings are tried first.
    ///
    /// # Errors
    /// Fails if Helm does not start or finish.
    pub async fn find(
        &mut self,
        workload: &WorkloadKey,
        goals: &[ChartGoal],
        known: &[HelmSetting],
    ) -> Result<Option<FoundKeys>, String> {
        let mut found = FoundKeys {
            settings: Vec::new(),
            is_in_list: false,
            own_lists: Vec::new(),
            evidence: None,
            state: self.accepted.clone(),
        };
        for goal in goals {
            // A second replica may have brought a PDB or a spread already.
            if goals::is_met(goal, workload, &found.state.rendering) {
                continue;
            }
            let Some((key, state)) = self.find_key(workload, goal, known, &found.state).await?
            else {
                return Ok(None);
            };

            if let ChartGoal::Replicas(_) = goal {
                found.evidence =
                    goals::evidence_for_scaling(workload, &found.state.rendering, &state.rendering);
            }
            if key.replaces_list(&self.unchanged.config) {
                found.own_lists.push(key.dotted_path());
            } else {
                found.settings.push(HelmSetting::new(key.dotted_path(), &key.value));
            }
            found.is_in_list |= key.is_in_list() || !found.own_lists.is_empty();
            found.state = state;
        }
        Ok(Some(found))
    }

    /// Makes later searches render on top of these keys.
    pub fn accept(&mut self, found: &FoundKeys) {
        self.accepted = found.state.clone();
    }

    async fn find_key(
        &mut self,
        workload: &WorkloadKey,
        goal: &ChartGoal,
        known: &[HelmSetting],
        base: &State,
    ) -> Result<Option<(Candidate, State)>, String> {
        let Some((source, object)) = base.rendering.workload(workload) else { return Ok(None) };
        let mut candidates = keys::rank(goal, &base.rendering.values, &keys::hints(source, object));
        for setting in known {
            let known = Candidate::from_dotted(&setting.path, json!(setting.value));
            candidates.sort_by_key(|candidate| *candidate != known);
        }

        for candidate in candidates.into_iter().take(MAX_RENDERINGS_PER_GOAL) {
            if self.is_exhausted() {
                break;
            }
            let mut values = base.values.clone();
            overlay(&mut values, &candidate.to_values(&base.rendering.values));
            let Some(rendering) = self.render(&values).await? else { continue };

            let changed = self.difference(&base.rendering, &rendering);
            if goals::is_met(goal, workload, &rendering)
                && !changed.iter().any(|field| goals::is_collateral(field, workload, &rendering))
            {
                return Ok(Some((candidate, State { values, rendering })));
            }
        }
        Ok(None)
    }

    async fn render(&mut self, values: &Value) -> Result<Option<Rendering>, String> {
        self.renderings += 1;
        Ok(self.renderer.render(values).await?.as_deref().and_then(Rendering::parse))
    }

    /// Returns the changed fields without the noise. An object with a random name is in one
    /// rendering only, and stands for all such objects of its kind.
    fn difference(&self, old: &Rendering, new: &Rendering) -> BTreeSet<Field> {
        let has_random_names = |id: &ObjectId| {
            self.noise.iter().any(|(other, pointer)| pointer.is_empty() && other.kind == id.kind)
        };
        let mut fields = old.difference(new);
        fields.retain(|field| {
            !(self.noise.contains(field) || field.1.is_empty() && has_random_names(&field.0))
        });
        fields
    }

    /// Returns the release without more values, as Helm printed it.
    pub(crate) fn unchanged_output(&self) -> &str {
        &self.unchanged.output
    }

    /// Returns the release with some values as Helm prints it, and their effects.
    ///
    /// # Errors
    /// Fails if Helm does not start or finish.
    pub(crate) async fn try_values(
        &mut self,
        values: &Value,
    ) -> Result<Option<(Rc<str>, Effects)>, String> {
        let Some(new) = self.render(values).await? else { return Ok(None) };
        let effects = self.effects(&self.difference(&self.unchanged, &new), &new);
        Ok(Some((new.output, effects)))
    }

    /// Returns the effects of any upgrade, because the chart never renders the same twice.
    pub(crate) fn effects_of_noise(&self) -> Effects {
        self.effects(&self.noise, &self.unchanged)
    }

    fn effects(&self, fields: &BTreeSet<Field>, new: &Rendering) -> Effects {
        let mut effects = Effects::default();
        for (id, pointer) in fields {
            let name = format!("{} {}", id.kind.replace("PodDisruptionBudget", "PDB"), id.name);
            let (list, name) = match (self.unchanged.contains(id), new.contains(id)) {
                (false, _) => (&mut effects.added, name),
                (_, false) => (&mut effects.removed, name),
                _ if !rendering::is_workload(id) => (&mut effects.changed, name),
                _ if pointer.starts_with("/spec/template") => {
                    (&mut effects.restarted, id.name.clone())
                }
                _ => continue,
            };
            if !list.contains(&name) {
                list.push(name);
            }
        }
        effects
    }
}

#[cfg(test)]
mod tests;
