//! The `below-ha-replicas` check for the GPUStack server and its supporting workloads.

use crate::document::codes::Code;
use crate::document::finding::{Finding, Remedy, Severity};
use crate::gpustack::serving::{self, Part};

use super::facts::{Facts, Workload};
use super::{about, gap, scale};

/// Reports the GPUStack server and its supporting workloads if they run a single replica.
pub fn alone(facts: &Facts<'_>) -> Vec<Finding> {
    let single = facts.workloads.iter().filter(|workload| workload.desired == Some(1));
    single
        .filter_map(|workload| {
            let part = serving::part(facts.snapshot, &workload.key)?;
            Some(finding(facts, workload, part))
        })
        .collect()
}

fn finding(facts: &Facts<'_>, workload: &Workload<'_>, part: Part) -> Finding {
    let name = &workload.key.name;
    let severity = match part {
        Part::PluginServer => Severity::Info,
        _ => gap(facts, workload),
    };
    about(
        workload,
        Code::BelowHaReplicas,
        severity,
        format!("{name} runs one replica. If it fails, {}", part.stops()),
    )
    .shown_by(vec!["replicas: 1".to_owned()])
    .so("after the loss of its node it takes 5 minutes more until Kubernetes \
        replaces the pod")
    .fix(match part.replicas_key() {
        Some(key) => Remedy::new(format!("run 2 replicas of {name}:"))
            .command(scale(facts, workload, 2))
            .values_key(format!("{key}: 2")),
        None => Remedy {
            text:
                "keep its volume where other nodes can mount it. GPUStack supports only one server"
                    .to_owned(),
            ..Remedy::default()
        },
    })
}
