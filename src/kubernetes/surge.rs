//! Resolves the `maxSurge` and `maxUnavailable` of a rolling update to numbers of pods.

use crate::cluster::objects::{Deployment, IntOrPercent};

/// Resolves `maxSurge` and `maxUnavailable` to pod counts (`pkg/controller/deployment/util`,
/// ResolveFenceposts). Returns `None` for `Recreate` or an invalid percentage.
pub(crate) fn fenceposts(deployment: &Deployment) -> Option<(i64, i64)> {
    let strategy = &deployment.spec.strategy;
    if !matches!(strategy.kind.as_str(), "" | "RollingUpdate") {
        return None;
    }
    let replicas = deployment.spec.replicas.unwrap_or(1);
    // `maxSurge` rounds up and `maxUnavailable` rounds down. If both come to zero, upstream allows
    // one unavailable pod so that the rollout can progress.
    match (
        resolve_count(strategy.rolling_update.max_surge.as_ref(), replicas, 99)?,
        resolve_count(strategy.rolling_update.max_unavailable.as_ref(), replicas, 0)?,
    ) {
        (0, 0) => Some((0, 1)),
        limits => Some(limits),
    }
}

/// Resolves a count or a percentage of `total`. The default is 25%. `rounding` is 99 to round up,
/// or 0 to round down.
fn resolve_count(value: Option<&IntOrPercent>, total: i64, rounding: i64) -> Option<i64> {
    match value {
        None => Some(total.checked_mul(25)?.checked_add(rounding)?.div_euclid(100)),
        Some(IntOrPercent::Int(number)) => Some(*number),
        Some(IntOrPercent::Text(text)) => {
            let percent: i64 = text.strip_suffix('%')?.parse().ok()?;
            Some(percent.checked_mul(total)?.checked_add(rounding)?.div_euclid(100))
        }
    }
}

/// Resolves a count or a percentage of `total`, rounding up.
pub(crate) fn round_up(value: &IntOrPercent, total: i64) -> Option<i64> {
    resolve_count(Some(value), total, 99)
}

/// Resolves a count or a percentage of `total`, rounding down.
pub(crate) fn round_down(value: &IntOrPercent, total: i64) -> Option<i64> {
    resolve_count(Some(value), total, 0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentages_round_like_the_deployment_controller() {
        let posts = |replicas: usize, strategy: &str| {
            let yaml = format!("{{spec: {{replicas: {replicas}, strategy: {{{strategy}}}}}}}");
            fenceposts(&serde_saphyr::from_str(&yaml).unwrap())
        };
        assert_eq!(posts(3, ""), Some((1, 0)));
        assert_eq!(posts(5, ""), Some((2, 1)));
        assert_eq!(posts(3, "rollingUpdate: {maxSurge: 100%, maxUnavailable: 50%}"), Some((3, 1)));
        assert_eq!(posts(3, "rollingUpdate: {maxSurge: 0, maxUnavailable: 10%}"), Some((0, 1)));
        assert_eq!(posts(3, "rollingUpdate: {maxSurge: x}"), None);
        assert_eq!(posts(3, "type: Recreate"), None);
    }
}
