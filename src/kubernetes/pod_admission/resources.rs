//! Pod-level totals of requests and limits, as quotas and LimitRanges compute them
//! (`k8s.io/component-helpers/resource/helpers.go`, PodRequests, PodLimits).

use std::collections::BTreeMap;

use crate::cluster::objects::{PodSpec, ResourceList, ResourceRequirements};
use crate::kubernetes::quantity::{Quantity, QuantityError};

/// Exact amounts by resource name.
pub(super) type Amounts = BTreeMap<String, Quantity>;

/// Parses the quantities in a resource list.
pub(super) fn parse_amounts(list: &ResourceList) -> Result<Amounts, QuantityError> {
    list.iter().map(|(name, text)| Ok((name.to_string(), text.try_into()?))).collect()
}

/// Merges `other` into `into`, applying `combine` to each resource.
fn merge(into: &mut Amounts, other: &Amounts, combine: impl Fn(Quantity, Quantity) -> Quantity) {
    for (name, amount) in other {
        let entry = into.entry(name.clone()).or_default();
        *entry = combine(*entry, *amount);
    }
}

/// Returns the larger of two totals: all containers plus sidecars, and the largest init container
/// plus the sidecars started before it. Pod-level resources override the result.
fn pod_total(
    spec: &PodSpec,
    part: impl Fn(&ResourceRequirements) -> &ResourceList,
) -> Result<Amounts, QuantityError> {
    let mut total = Amounts::new();
    for container in &spec.containers {
        merge(&mut total, &parse_amounts(part(&container.resources))?, Quantity::plus);
    }
    let (mut sidecars, mut largest) = (Amounts::new(), Amounts::new());
    for container in &spec.init_containers {
        let mut amounts = parse_amounts(part(&container.resources))?;
        if container.is_sidecar() {
            merge(&mut total, &amounts, Quantity::plus);
            merge(&mut sidecars, &amounts, Quantity::plus);
        } else {
            merge(&mut amounts, &sidecars, Quantity::plus);
            merge(&mut largest, &amounts, Quantity::max);
        }
    }
    merge(&mut total, &largest, Quantity::max);
    total.extend(parse_amounts(part(&spec.resources))?);
    Ok(total)
}

/// Returns a pod's requests, optionally including its RuntimeClass overhead.
pub(super) fn requests(spec: &PodSpec, overhead: bool) -> Result<Amounts, QuantityError> {
    let mut total = pod_total(spec, |resources| &resources.requests)?;
    if overhead {
        merge(&mut total, &parse_amounts(&spec.overhead)?, Quantity::plus);
    }
    Ok(total)
}

/// Returns a pod's limits, optionally adding the RuntimeClass overhead to those that are set.
pub(super) fn limits(spec: &PodSpec, overhead: bool) -> Result<Amounts, QuantityError> {
    let mut total = pod_total(spec, |resources| &resources.limits)?;
    if overhead {
        let mut fixed = parse_amounts(&spec.overhead)?;
        fixed.retain(|name, _| total.get(name).is_some_and(|limit| *limit > Quantity::default()));
        merge(&mut total, &fixed, Quantity::plus);
    }
    Ok(total)
}
