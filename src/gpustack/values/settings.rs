//! Writes settings as Helm values. The keys lack the prefix of a parent chart.

use serde::Serialize;
use serde_json::json;

use crate::cluster::objects::{Affinity, TopologySpreadConstraint};
use crate::document::helm_values::{HelmSetting, HelmValue, ordered_map};
use crate::gpustack::components::ComponentId;

use super::{Budget, CONTROL_PLANE_TAINTS, Field, Recommendation, tolerations};

/// The keys that come first in a map, in the order of Kubernetes' documentation.
const LEADING_KEYS: [&str; 8] = [
    "weight",
    "maxSkew",
    "minDomains",
    "topologyKey",
    "whenUnsatisfiable",
    "key",
    "operator",
    "value",
];

impl Recommendation {
    /// Returns the recommended value of a field, or `None` if the values should not set it.
    pub(crate) fn setting(&self, field: Field) -> Option<HelmSetting> {
        let (keys, wanted) = (self.subject.keys, &self.wanted);
        let (key, value) = match field {
            Field::Replicas => (keys.replicas?, to_value(&wanted.replicas)),
            Field::Budget => (keys.budget?.0, budget_value(keys.budget?.1, &wanted.budget)?),
            Field::Strategy if wanted.recreates => (keys.strategy?, "Recreate".into()),
            Field::Strategy => (keys.strategy?, "RollingUpdate".into()),
            Field::Spread => (keys.spread?, self.spread_value()),
            Field::Affinity => (keys.affinity?, self.affinity_value()?),
            Field::Tolerations => (keys.tolerations?, self.tolerations_value()?),
        };
        Some(HelmSetting::new(key, value))
    }

    fn spread_value(&self) -> HelmValue {
        let mut constraints = self.wanted.spread.clone();
        // The chart adds the worker's selector, which depends on the name of the release.
        if self.subject.id == Some(ComponentId::Worker) {
            for constraint in &mut constraints {
                constraint.label_selector.take_if(|own| *own == self.subject.selector);
            }
        }
        to_value(&constraints)
    }

    /// Returns the affinity, if it is what keeps the replicas apart.
    fn affinity_value(&self) -> Option<HelmValue> {
        let mut affinity = self.wanted.affinity.clone();
        let rules = &affinity.pod_anti_affinity;
        let is_required = !rules.required_during_scheduling_ignored_during_execution.is_empty();
        let is_preferred = !rules.preferred_during_scheduling_ignored_during_execution.is_empty();
        if !(is_required || is_preferred && self.subject.keys.spread.is_none()) {
            return None;
        }
        // Helm merges this map with NFD's default, which prefers control-plane nodes.
        if self.subject.id == Some(ComponentId::NfdMaster) {
            affinity =
                Affinity { pod_anti_affinity: affinity.pod_anti_affinity, ..Affinity::default() };
        }
        Some(to_value(&affinity))
    }

    /// Returns the tolerations, unless they are and stay the chart's own.
    fn tolerations_value(&self) -> Option<HelmValue> {
        let tolerations = &self.wanted.tolerations;
        let are_default =
            tolerations.iter().all(|own| CONTROL_PLANE_TAINTS.contains(&own.key.as_str()));
        (self.changes(Field::Tolerations) || !are_default).then(|| to_value(tolerations))
    }
}

fn budget_value(switch: &str, budget: &Budget) -> Option<HelmValue> {
    match budget {
        Budget::Off => Some(ordered_map([(switch, false.into())])),
        Budget::MinAvailable(minimum) => {
            Some(ordered_map([(switch, true.into()), ("minAvailable", to_value(minimum))]))
        }
        Budget::Custom => None,
    }
}

fn to_value(object: &impl Serialize) -> HelmValue {
    let mut value = HelmValue::from(&json!(object));
    sort_keys(&mut value);
    value
}

fn sort_keys(value: &mut HelmValue) {
    match value {
        HelmValue::List(items) => items.iter_mut().for_each(sort_keys),
        HelmValue::Map(entries) => {
            entries.sort_by_key(|(key, _)| {
                LEADING_KEYS.iter().position(|known| known == key).unwrap_or(usize::MAX)
            });
            entries.iter_mut().for_each(|(_, inner)| sort_keys(inner));
        }
        _ => {}
    }
}

pub(crate) fn replicas_setting(id: ComponentId, replicas: u32) -> HelmSetting {
    HelmSetting::new(id.info().replicas_key, replicas)
}

/// Builds the setting that enables the PDB.
pub(crate) fn budget_setting(id: ComponentId, min_available: u32) -> Option<HelmSetting> {
    let (key, switch) = id.info().budget?;
    let budget = Budget::MinAvailable(super::IntOrPercent::Int(min_available.into()));
    Some(HelmSetting::new(key, budget_value(switch, &budget)?))
}

pub(crate) fn spread_setting(
    id: ComponentId,
    constraints: &[TopologySpreadConstraint],
) -> Option<HelmSetting> {
    Some(HelmSetting::new(id.info().spread_key?, to_value(&constraints)))
}

/// Builds the setting for the chart's default tolerations.
pub(crate) fn tolerations_setting(id: ComponentId) -> HelmSetting {
    HelmSetting::new(id.info().tolerations_key, to_value(&tolerations::defaults()))
}
