//! Lints PDBs that are missing, never allow an eviction, or are rejected by the API server.

use crate::document::codes::Code;
use crate::document::finding::Severity;
use crate::document::helm_values::HelmSetting;
use crate::gpustack::components::ComponentId;
use crate::gpustack::values::settings::budget_setting;
use crate::values::reader::{YamlData, YamlNode};

use super::{ConfiguredChart, Fault, TextEdit};

/// Appends the PDB faults to `faults`, which already has those of wrong keys.
pub(super) fn check(chart: &ConfiguredChart<'_>, faults: &mut Vec<Fault>) {
    for id in chart.enabled_components() {
        let mut fault = invalid_or_blocking_pdb(chart, id, chart.replicas(id));
        let blocks = fault.as_ref().is_some_and(|own| own.code == Code::ValuesBudgetBlocks);
        if blocks && let Some((cause, replicas)) = misspelt_replicas(chart, id, faults) {
            cause.severity = Severity::Unsafe;
            cause.consequence =
                "one replica runs, so its PDB never allows an eviction, and drains hang".to_owned();
            fault = invalid_or_blocking_pdb(chart, id, replicas);
        }
        faults.extend(fault.or_else(|| missing_pdb(chart, id)));
    }
}

/// Returns the fault of a key that was meant to set several replicas, and their number.
fn misspelt_replicas<'f>(
    chart: &ConfiguredChart<'_>,
    id: ComponentId,
    faults: &'f mut [Fault],
) -> Option<(&'f mut Fault, i64)> {
    let key = id.info().replicas_key;
    if chart.get(key).is_some() {
        return None;
    }
    let fault = faults.iter_mut().find(|fault| fault.intended_path.as_deref() == Some(key))?;
    let replicas = chart.values.get(&fault.path)?.value.as_integer()?;
    (replicas > 1).then_some((fault, replicas))
}

/// Returns the setting with which a PDB still allows an eviction with fewer replicas, if it needs one.
pub(super) fn for_fewer_replicas(
    chart: &ConfiguredChart<'_>,
    id: ComponentId,
    replicas: u32,
) -> Option<HelmSetting> {
    invalid_or_blocking_pdb(chart, id, replicas.into())?.setting
}

/// Reports multiple replicas without a PDB, which a drain may evict all at once.
fn missing_pdb(chart: &ConfiguredChart<'_>, id: ComponentId) -> Option<Fault> {
    let keys = pdb_keys(id).filter(|_| id != ComponentId::NfdGc)?;
    let info = id.info();
    let replicas = chart.replicas(id);
    if replicas < 2
        || chart.bool_or(keys.enabled, false)
        || chart.eligible_node_count(id).is_some_and(|n| n < 2)
    {
        return None;
    }
    let (budget, _) = keys.enabled.rsplit_once('.')?;
    if chart.values.release.location.required_version(budget).is_some() {
        return None;
    }
    // A malformed PDB is already reported by the shape check.
    let known = [keys.enabled, keys.min].map(|key| key.rsplit('.').next().unwrap_or(key));
    if let Some(entry) = chart.get(budget)
        && entry
            .value
            .as_map()
            .is_none_or(|map| map.entries.iter().any(|entry| !known.contains(&entry.key.as_str())))
    {
        return None;
    }
    let (path, entry) = chart.entry_to_report(&[keys.enabled, info.replicas_key])?;
    let message = format!("no PDB guards the {replicas} replicas of {}", info.title);
    let fault = Fault::at(Code::PdbMissing, entry.span, path, message);
    let fault =
        fault.with_rendered("no PDB").with_consequence("a drain may take every replica together");
    let suggested = budget_setting(id, u32::try_from(replicas - 1).ok()?);
    let fault = fault.with_advice("allow one eviction at a time").with_setting(suggested);
    // Use the same severities as `verify`.
    Some(if matches!(id, ComponentId::Worker | ComponentId::Kueue) {
        fault
    } else {
        fault.with_info_severity()
    })
}

/// The values paths of a component's PDB settings.
struct PdbKeys {
    enabled: &'static str,
    min: &'static str,
    max: &'static str,
}

fn pdb_keys(id: ComponentId) -> Option<PdbKeys> {
    let keys = |switch, min, max| Some(PdbKeys { enabled: switch, min, max });
    match id {
        ComponentId::Worker => keys(
            "worker.podDisruptionBudget.enabled",
            "worker.podDisruptionBudget.minAvailable",
            "worker.podDisruptionBudget.maxUnavailable",
        ),
        ComponentId::Kueue => keys(
            "kueue.controllerManager.podDisruptionBudget.enabled",
            "kueue.controllerManager.podDisruptionBudget.minAvailable",
            "kueue.controllerManager.podDisruptionBudget.maxUnavailable",
        ),
        ComponentId::NfdMaster => keys(
            "node-feature-discovery.master.podDisruptionBudget.enable",
            "node-feature-discovery.master.podDisruptionBudget.minAvailable",
            "node-feature-discovery.master.podDisruptionBudget.maxUnavailable",
        ),
        ComponentId::NfdGc => keys(
            "node-feature-discovery.gc.podDisruptionBudget.enable",
            "node-feature-discovery.gc.podDisruptionBudget.minAvailable",
            "node-feature-discovery.gc.podDisruptionBudget.maxUnavailable",
        ),
        _ => None,
    }
}

/// Reports an enabled PDB that is invalid or never allows an eviction.
fn invalid_or_blocking_pdb(
    chart: &ConfiguredChart<'_>,
    id: ComponentId,
    replicas: i64,
) -> Option<Fault> {
    let keys = pdb_keys(id)?;
    let info = id.info();
    let title = info.title;
    if !chart.bool_or(keys.enabled, false) {
        return None;
    }
    // NFD's template renders the whole map, while the others render only `minAvailable`.
    let nfd = matches!(id, ComponentId::NfdMaster | ComponentId::NfdGc);
    let min = chart.get(keys.min);
    let max = chart.get(keys.max).filter(|entry| nfd && entry.value.data != YamlData::Null);
    let blocks = "every drain of a node with one of them hangs, until the PDB is changed";
    let wanted = match (min.map(|entry| &entry.value), max) {
        (Some(YamlNode { data: YamlData::Null, .. }), Some(max)) => {
            let left = resolve_replicas(&max.value, replicas)?;
            if left > 0 {
                return None;
            }
            replicas
        }
        (Some(YamlNode { data: YamlData::Null, .. }), None) => {
            let fault = Fault::at(
                Code::ValuesBudgetBlocks,
                min?.span,
                keys.min,
                format!("without minAvailable {title}'s PDB never allows an eviction"),
            );
            let suggested = u32::try_from(replicas - 1).unwrap_or_default().max(1);
            let fault = fault
                .with_rendered("a PDB with neither minAvailable nor maxUnavailable")
                .with_consequence(blocks);
            return Some(
                fault
                    .with_advice("give a number below the replicas")
                    .with_setting(Some(HelmSetting::new(keys.min, suggested))),
            );
        }
        (_, Some(max)) => {
            let fault = Fault::at(
                Code::ValuesRefused,
                max.span,
                keys.max,
                "a PDB takes minAvailable or maxUnavailable, and the chart sets minAvailable",
            );
            let fault = fault.with_rendered("both").with_consequence(
                "the API server rejects the PDB, and the install or upgrade fails",
            );
            return Some(fault.with_advice("write `minAvailable: null` next to it"));
        }
        (Some(value), None) => match resolve_replicas(value, replicas) {
            Some(_) if nfd && value.as_str().is_some_and(|text| !text.ends_with('%')) => {
                return Some(quoted_number_fault(min?, keys.min));
            }
            Some(wanted) => wanted,
            None => return Some(invalid_amount_fault(min?, keys.min)),
        },
        (None, None) => 1,
    };
    if wanted < replicas || replicas == 0 {
        return None;
    }
    let (path, entry) = chart.entry_to_report(&[keys.min, info.replicas_key, keys.enabled])?;
    let fault = Fault::at(
        Code::ValuesBudgetBlocks,
        entry.span,
        path,
        format!(
            "{title}'s PDB requires {wanted} of {replicas} replicas, so it never allows an \
                eviction"
        ),
    );
    let fault = fault
        .with_rendered(format!("minAvailable {wanted} for {replicas}"))
        .with_consequence(blocks);
    Some(if replicas == 1 {
        let off = HelmSetting::new(keys.enabled, false);
        fault.with_advice("switch the PDB off, or run more replicas").with_setting(Some(off))
    } else {
        let suggested = HelmSetting::new(keys.min, u32::try_from(replicas - 1).unwrap_or_default());
        fault.with_advice("allow one eviction at a time").with_setting(Some(suggested))
    })
}

/// Resolves an integer or a percentage to a number of replicas. Percentages round up
/// (`k8s.io/apimachinery/pkg/util/intstr`).
fn resolve_replicas(value: &YamlNode, replicas: i64) -> Option<i64> {
    let text = match value.as_integer() {
        Some(count) => return Some(count),
        None => value.as_str()?,
    };
    match text.strip_suffix('%') {
        Some(percent) => {
            let percent: i64 =
                percent.parse().ok().filter(|percent| (0..=1000).contains(percent))?;
            Some((replicas * percent + 99) / 100)
        }
        None => text.parse().ok(),
    }
}

/// Reports a quoted number, which NFD's template renders as a string.
fn quoted_number_fault(entry: &crate::values::reader::MapEntry, path: &str) -> Fault {
    let text = entry.value.as_str().unwrap_or_default();
    let fault = Fault::at(
        Code::ValuesType,
        entry.span,
        path,
        format!("\"{text}\" is text, and text has to be a percentage here"),
    );
    let fault = fault
        .with_rendered(format!("minAvailable: \"{text}\""))
        .with_consequence("the API server rejects the PDB, and the install or upgrade fails");
    fault
        .with_advice(format!("write `{}: {text}`", entry.key))
        .with_edit(Some(TextEdit { span: entry.value.span, text: text.to_owned() }))
}

fn invalid_amount_fault(entry: &crate::values::reader::MapEntry, path: &str) -> Fault {
    let fault = Fault::at(
        Code::ValuesRefused,
        entry.span,
        path,
        format!("`{}` takes a whole number or a percentage such as 50%", entry.key),
    );
    fault
        .with_consequence("the API server rejects the PDB, and the install or upgrade fails")
        .with_advice("write the number of replicas that have to stay")
}
