//! Chart settings that make a component highly available, used in remedies and in generated values
//! files.
//!
//! Functions return `None` if the chart has no such key.

use crate::cluster::objects::{Deployment, Taint, TopologySpreadConstraint, from_json};
use crate::document::helm_values::{HelmSetting, HelmValue, ordered_map};
use crate::gpustack::setting::ValuesLocation;

use super::components::ComponentId;

/// Topology key that identifies a node.
pub(crate) const HOSTNAME_LABEL: &str = "kubernetes.io/hostname";

/// Keys of the control-plane node taints that the chart's components tolerate.
pub const CONTROL_PLANE_TAINTS: [&str; 4] = [
    "node-role.kubernetes.io/master",
    "node-role.kubernetes.io/controlplane",
    "node-role.kubernetes.io/control-plane",
    "CriticalAddonsOnly",
];

/// Sets the replica count, such as `kueue.controllerManager.replicas: 3`. NFD's garbage collector
/// has no leader election, so it is never scaled above one.
pub fn replicas_advice(
    location: ValuesLocation,
    id: ComponentId,
    replicas: u32,
) -> Option<HelmSetting> {
    let supported = id != ComponentId::NfdGc || replicas < 2;
    place(location, supported.then(|| replicas_setting(id, replicas)))
}

/// Sets the replicas of a component that binds a host port, in one setting with what they need.
pub(crate) fn replicas_with_spread_advice(
    location: ValuesLocation,
    id: ComponentId,
    replicas: u32,
    constraints: &[TopologySpreadConstraint],
    recreates: bool,
) -> Option<HelmSetting> {
    let (parent_key, _) = id.info().replicas_key.rsplit_once('.')?;
    let settings = [
        Some(("replicas", replicas.into())),
        recreates.then(|| ("strategyType", "Recreate".into())),
        Some(("topologySpreadConstraints", from_json_value(&from_json(&constraints).ok()?)?)),
    ];
    place(location, Some(HelmSetting::new(parent_key, ordered_map(settings.into_iter().flatten()))))
}

/// Enables the PDB, such as `worker.podDisruptionBudget: {enabled: true, minAvailable: 2}`.
pub fn budget_advice(
    location: ValuesLocation,
    id: ComponentId,
    min_available: u32,
) -> Option<HelmSetting> {
    place(location, budget_setting(id, min_available))
}

/// Spreads replicas across nodes, with a spread constraint if the chart renders one and a preferred
/// anti-affinity otherwise. Uses the Deployment's own selector, because the chart adds a selector
/// only to the worker's constraint.
pub fn spread_advice(
    location: ValuesLocation,
    id: ComponentId,
    deployment: &Deployment,
) -> Option<HelmSetting> {
    place(location, spread_setting(id, own_selector(deployment)?))
}

/// Sets a component's spread constraints.
pub(crate) fn spread_constraints(
    location: ValuesLocation,
    id: ComponentId,
    constraints: &[TopologySpreadConstraint],
) -> Option<HelmSetting> {
    let value = from_json_value(&from_json(&constraints).ok()?)?;
    place(location, Some(HelmSetting::new(id.info().spread_key?, value)))
}

fn from_json_value(json: &serde_json::Value) -> Option<HelmValue> {
    use serde_json::Value as Json;
    Some(match json {
        Json::Null => return None,
        Json::Bool(flag) => HelmValue::Bool(*flag),
        Json::Number(number) => HelmValue::Count(number.as_u64()?.try_into().ok()?),
        Json::String(text) => HelmValue::Text(text.clone()),
        Json::Array(items) => HelmValue::List(items.iter().filter_map(from_json_value).collect()),
        Json::Object(fields) => HelmValue::Map(
            fields
                .iter()
                .filter_map(|(key, it)| Some((key.clone(), from_json_value(it)?)))
                .collect(),
        ),
    })
}

/// Builds a label selector from the Deployment's `matchLabels`, if it has any.
fn own_selector(deployment: &Deployment) -> Option<HelmValue> {
    let labels = &deployment.spec.selector.match_labels;
    let pairs = labels.iter().map(|(key, value)| (key.to_string(), value.to_string()));
    (!labels.is_empty()).then(|| match_labels_selector(pairs))
}

/// Sets the type of the rollout strategy, such as `worker.strategyType: RollingUpdate`.
pub fn strategy_advice(
    location: ValuesLocation,
    id: ComponentId,
    kind: &str,
) -> Option<HelmSetting> {
    place(location, id.info().strategy_key.map(|key| HelmSetting::new(key, kind)))
}

/// Restores the chart's default tolerations, which cover only control-plane nodes.
pub fn tolerations_advice(location: ValuesLocation, id: ComponentId) -> Option<HelmSetting> {
    place(location, Some(tolerations_setting(id)))
}

/// Gives a setting its full key, if the installed chart has it.
fn place(location: ValuesLocation, setting: Option<HelmSetting>) -> Option<HelmSetting> {
    location.place(setting?)
}

/// Builds the setting for the replica count.
pub(crate) fn replicas_setting(id: ComponentId, replicas: u32) -> HelmSetting {
    HelmSetting::new(id.info().replicas_key, replicas)
}

/// Builds the setting that enables the PDB.
pub(crate) fn budget_setting(id: ComponentId, min_available: u32) -> Option<HelmSetting> {
    let (key, switch) = id.info().budget?;
    Some(HelmSetting::new(
        key,
        ordered_map([(switch, true.into()), ("minAvailable", min_available.into())]),
    ))
}

/// Builds the setting that spreads the selected pods across nodes: a hard spread constraint if the
/// chart renders one, otherwise a preferred anti-affinity. A required anti-affinity would exclude
/// the first new pod of a rollout from every node that runs an old one.
pub(crate) fn spread_setting(id: ComponentId, selector: HelmValue) -> Option<HelmSetting> {
    let component = id.info();
    if let Some(key) = component.spread_key {
        return Some(HelmSetting::new(
            key,
            vec![spread_constraint(HOSTNAME_LABEL, "DoNotSchedule", Some(selector))],
        ));
    }
    affinity_setting(id, preferred_anti_affinity(selector))
}

/// Builds an anti-affinity setting in the form that the component's template requires.
pub(crate) fn affinity_setting(id: ComponentId, anti_affinity: HelmValue) -> Option<HelmSetting> {
    let pod_anti_affinity = ("podAntiAffinity", anti_affinity);
    // The CSI drivers' templates drop the whole affinity unless it has `nodeSelectorTerms`.
    let value = match id {
        ComponentId::NfsController
        | ComponentId::S3Controller
        | ComponentId::SnapshotController => {
            ordered_map([("nodeAffinity", linux_node_affinity()), pod_anti_affinity])
        }
        _ => ordered_map([pod_anti_affinity]),
    };
    id.info().affinity_key.map(|key| HelmSetting::new(key, value))
}

/// Builds a node affinity for Linux, which matches every node that can run the chart's pods.
pub(crate) fn linux_node_affinity() -> HelmValue {
    let linux = ordered_map([
        ("key", "kubernetes.io/os".into()),
        ("operator", "In".into()),
        ("values", vec!["linux"].into()),
    ]);
    let terms = ordered_map([(
        "nodeSelectorTerms",
        vec![ordered_map([("matchExpressions", vec![linux].into())])].into(),
    )]);
    ordered_map([("requiredDuringSchedulingIgnoredDuringExecution", terms)])
}

/// Builds an anti-affinity that prefers different nodes for the selected pods.
pub(crate) fn preferred_anti_affinity(selector: HelmValue) -> HelmValue {
    let term = ordered_map([("topologyKey", HOSTNAME_LABEL.into()), ("labelSelector", selector)]);
    let preferred = vec![ordered_map([("weight", 100.into()), ("podAffinityTerm", term)])];
    ordered_map([("preferredDuringSchedulingIgnoredDuringExecution", preferred.into())])
}

/// Builds a topology spread constraint. Pass no selector if the chart adds its own.
pub(crate) fn spread_constraint(
    topology_key: &str,
    when_unsatisfiable: &str,
    selector: Option<HelmValue>,
) -> HelmValue {
    let fields = [
        ("maxSkew", 1.into()),
        ("topologyKey", topology_key.into()),
        ("whenUnsatisfiable", when_unsatisfiable.into()),
    ];
    let selector = selector.map(|selector| ("labelSelector", selector));
    ordered_map(fields.into_iter().chain(selector))
}

/// Builds a `matchLabels` selector.
pub(crate) fn match_labels_selector(
    labels: impl IntoIterator<Item = (String, String)>,
) -> HelmValue {
    let labels = labels.into_iter().map(|(key, value)| (key, HelmValue::Text(value)));
    ordered_map([("matchLabels", HelmValue::Map(labels.collect()))])
}

/// Builds the setting for the chart's default tolerations.
pub(crate) fn tolerations_setting(id: ComponentId) -> HelmSetting {
    HelmSetting::new(id.info().tolerations_key, tolerations_value(None))
}

/// Builds the list of default tolerations, plus one for the `dedicated` taint if given.
pub(crate) fn tolerations_value(dedicated: Option<&Taint>) -> HelmValue {
    let dedicated_toleration = dedicated.map(|taint| {
        let operator = if taint.value.is_empty() { "Exists" } else { "Equal" };
        let value = Some(("value", taint.value.as_str())).filter(|(_, value)| !value.is_empty());
        let fields = [
            ("key", taint.key.as_str()),
            ("operator", operator),
            ("effect", taint.effect.as_str()),
        ];
        ordered_map(fields.into_iter().chain(value).map(|(key, value)| (key, value.into())))
    });
    HelmValue::List(
        CONTROL_PLANE_TAINTS
            .into_iter()
            .map(no_schedule_toleration)
            .chain(dedicated_toleration)
            .collect(),
    )
}

/// Builds a toleration for any `NoSchedule` taint with this key.
fn no_schedule_toleration(key: &str) -> HelmValue {
    ordered_map([
        ("key", key.into()),
        ("operator", "Exists".into()),
        ("effect", "NoSchedule".into()),
    ])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gpustack::setting::SUBCHART_PREFIX;

    fn deployment(labels: &str) -> Deployment {
        serde_saphyr::from_str(&format!("{{spec: {{selector: {{matchLabels: {{{labels}}}}}}}}}"))
            .unwrap()
    }

    #[test]
    fn settings_use_the_chart_keys() {
        assert_eq!(
            replicas_advice(ValuesLocation::default(), ComponentId::Kueue, 3)
                .map(|it| it.to_string())
                .as_deref(),
            Some("kueue.controllerManager.replicas: 3")
        );
        assert_eq!(
            budget_advice(ValuesLocation::default(), ComponentId::Worker, 2)
                .map(|it| it.to_string())
                .as_deref(),
            Some("worker.podDisruptionBudget: {enabled: true, minAvailable: 2}")
        );
        assert_eq!(
            budget_advice(ValuesLocation::default(), ComponentId::NfdMaster, 2)
                .map(|it| it.to_string())
                .as_deref(),
            Some(
                "node-feature-discovery.master.podDisruptionBudget: {enable: true, minAvailable: 2}"
            )
        );
        assert_eq!(budget_advice(ValuesLocation::default(), ComponentId::NfsController, 1), None);
        assert_eq!(
            strategy_advice(ValuesLocation::default(), ComponentId::S3Controller, "RollingUpdate")
                .map(|it| it.to_string())
                .as_deref(),
            Some("csi-driver-s3.controller.strategyType: RollingUpdate")
        );
        assert_eq!(
            strategy_advice(ValuesLocation::default(), ComponentId::Kueue, "RollingUpdate"),
            None
        );
        let subchart = ValuesLocation { prefix: SUBCHART_PREFIX, version: None };
        assert_eq!(
            replicas_advice(subchart, ComponentId::Kueue, 3).map(|it| it.to_string()).as_deref(),
            Some("gpustack-operator.kueue.controllerManager.replicas: 3")
        );
    }

    #[test]
    fn spread_settings_are_yaml_with_the_selector() {
        for (id, path) in [
            (ComponentId::NfsController, "csi-driver-nfs.controller.topologySpreadConstraints"),
            (ComponentId::S3Controller, "csi-driver-s3.controller.affinity"),
            (ComponentId::NfdMaster, "node-feature-discovery.master.affinity"),
        ] {
            let text = spread_advice(ValuesLocation::default(), id, &deployment("app: 'true'"))
                .unwrap()
                .to_string();
            let parsed: serde_yaml::Value = serde_yaml::from_str(&text).unwrap();
            let value = parsed.get(path).unwrap();
            let rendered = serde_yaml::to_string(value).unwrap();
            assert!(rendered.contains("app: 'true'"), "{rendered}");
            assert_eq!(rendered.contains("nodeSelectorTerms"), id == ComponentId::S3Controller);
        }
        assert_eq!(
            spread_advice(ValuesLocation::default(), ComponentId::Kueue, &deployment("")),
            None
        );
    }
}
