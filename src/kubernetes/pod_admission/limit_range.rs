//! The LimitRanger plugin, which defaults container requests and limits and rejects values that are
//! out of bounds (`plugin/pkg/admission/limitranger/admission.go`).

use super::AdmissionObstacle;
use super::resources::{Amounts, limits, parse_amounts, requests};
use crate::cluster::objects::{Container, LimitRangeItem, PodSpec, QuantityText, ResourceList};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::quantity::{Quantity, QuantityError};

/// Returns an item's default limits and requests. Omitted defaults are derived from its bounds, as
/// the API server does when storing it (`pkg/apis/core/v1/defaults.go`,
/// SetDefaults_LimitRangeItem).
fn default_resources(item: &LimitRangeItem) -> (ResourceList, ResourceList) {
    if item.kind != "Container" {
        return (ResourceList::new(), ResourceList::new());
    }
    let (mut limits, mut requests) = (item.default.clone(), item.default_request.clone());
    fill_missing(&mut limits, &item.max);
    fill_missing(&mut requests, &limits);
    fill_missing(&mut requests, &item.min);
    (limits, requests)
}

fn fill_missing(into: &mut ResourceList, from: &ResourceList) {
    for (name, amount) in from {
        into.entry(name.clone()).or_insert_with(|| amount.clone());
    }
}

fn limit_range_items<'a>(
    snapshot: &'a Snapshot,
    namespace: &str,
) -> impl Iterator<Item = &'a LimitRangeItem> {
    let ranges = snapshot.limit_ranges.in_namespace(namespace).unwrap_or_default();
    ranges.iter().flat_map(|range| &range.spec.limits)
}

/// Fills in the requests and limits that containers omit.
pub(super) fn add_defaults(snapshot: &Snapshot, namespace: &str, spec: &mut PodSpec) {
    for (limits, requests) in limit_range_items(snapshot, namespace).map(default_resources) {
        for container in spec.containers.iter_mut().chain(spec.init_containers.iter_mut()) {
            let own = &mut *container.resources;
            for (into, from) in [(&mut own.limits, &limits), (&mut own.requests, &requests)] {
                for (name, amount) in from {
                    into.entry(name.clone()).or_insert_with(|| amount.clone());
                }
            }
        }
    }
}

/// Returns the LimitRange violations that reject, or may reject, the pod.
pub(super) fn obstacles(
    snapshot: &Snapshot,
    namespace: &str,
    spec: &PodSpec,
) -> Vec<AdmissionObstacle> {
    if let Err(missing) = snapshot.limit_ranges.in_namespace(namespace) {
        return vec![AdmissionObstacle::Unread {
            what: format!("whether a limit range of namespace {namespace} rejects replacements"),
            missing,
        }];
    }
    let mut obstacles: Vec<AdmissionObstacle> = conflicting_defaults(snapshot, namespace)
        .map(|why| undecided_obstacle(namespace, why))
        .into_iter()
        .collect();
    for item in limit_range_items(snapshot, namespace) {
        match violations(item, spec) {
            Ok(refused) => obstacles.extend(refused.into_iter().map(AdmissionObstacle::Refused)),
            Err(error) => obstacles.push(undecided_obstacle(namespace, error.to_string())),
        }
    }
    obstacles
}

/// Builds the obstacle for LimitRanges that cannot be evaluated.
fn undecided_obstacle(namespace: &str, why: String) -> AdmissionObstacle {
    AdmissionObstacle::Undecided {
        what: format!("the limit ranges of namespace {namespace}"),
        why,
        dry_run_tells: false,
    }
}

/// Detects LimitRanges with conflicting defaults. Which one applies is arbitrary.
fn conflicting_defaults(snapshot: &Snapshot, namespace: &str) -> Option<String> {
    let mut all: [ResourceList; 2] = Default::default();
    for (limits, requests) in limit_range_items(snapshot, namespace).map(default_resources) {
        for (seen, defaults) in all.iter_mut().zip([limits, requests]) {
            for (name, amount) in defaults {
                let first = seen.entry(name.clone()).or_insert_with(|| amount.clone());
                if parse_quantity(first) != parse_quantity(&amount) {
                    return Some(format!("two of them give containers a different {name}"));
                }
            }
        }
    }
    None
}

fn parse_quantity(text: &QuantityText) -> Option<Quantity> {
    text.try_into().ok()
}

/// Returns a message for each bound of the item that the pod violates.
fn violations(item: &LimitRangeItem, spec: &PodSpec) -> Result<Vec<String>, QuantityError> {
    let mut refused = Vec::new();
    match item.kind.as_str() {
        "Container" => {
            for Container { resources, .. } in spec.containers.iter().chain(&spec.init_containers) {
                let (requests, limits) =
                    (parse_amounts(&resources.requests)?, parse_amounts(&resources.limits)?);
                check_bounds(item, &requests, &limits, &mut refused)?;
                if refused.is_empty() {
                    refused.extend(requests_above_limits(&requests, &limits));
                }
            }
        }
        "Pod" => check_bounds(item, &requests(spec, false)?, &limits(spec, false)?, &mut refused)?,
        _ => {}
    }
    refused.dedup();
    Ok(refused)
}

/// Reports requests above a defaulted limit, which make the pod invalid
/// (`pkg/apis/core/validation/validation.go`, validateResourceRequirements).
fn requests_above_limits<'a>(
    requests: &'a Amounts,
    limits: &'a Amounts,
) -> impl Iterator<Item = String> {
    requests.iter().filter_map(|(name, request)| {
        let limit = limits.get(name).filter(|limit| *limit < request)?;
        Some(format!(
            "its {name} request of {request} is above the default limit of {limit} of a LimitRange"
        ))
    })
}

fn check_bounds(
    item: &LimitRangeItem,
    requests: &Amounts,
    limits: &Amounts,
    refused: &mut Vec<String>,
) -> Result<(), QuantityError> {
    let kind = &item.kind;
    for (name, text) in &item.min {
        let (bound, least) =
            (format!("minimum {name} usage per {kind} is {}", text.0), Quantity::try_from(text)?);
        match (requests.get(name.as_str()), limits.get(name.as_str())) {
            (None, _) => refused.push(format!("{bound}.  No request is specified")),
            (Some(request), _) if *request < least => {
                refused.push(format!("{bound}, but request is {request}"))
            }
            (_, Some(limit)) if *limit < least => {
                refused.push(format!("{bound}, but limit is {limit}"))
            }
            _ => {}
        }
    }
    for (name, text) in &item.max {
        let (bound, most) =
            (format!("maximum {name} usage per {kind} is {}", text.0), Quantity::try_from(text)?);
        match (requests.get(name.as_str()), limits.get(name.as_str())) {
            (_, None) => refused.push(format!("{bound}.  No limit is specified")),
            (_, Some(limit)) if *limit > most => {
                refused.push(format!("{bound}, but limit is {limit}"))
            }
            (Some(request), _) if *request > most => {
                refused.push(format!("{bound}, but request is {request}"))
            }
            _ => {}
        }
    }
    for (name, text) in &item.max_limit_request_ratio {
        let bound = format!("{name} max limit to request ratio per {kind} is {}", text.0);
        let most = Quantity::try_from(text)?.milli() as f64 / 1000.0;
        let positive = |amounts: &Amounts| {
            amounts.get(name.as_str()).map(|amount| amount.milli()).filter(|amount| *amount != 0)
        };
        match (positive(requests), positive(limits)) {
            (None, _) => {
                refused.push(format!("{bound}, but no request is specified or request is 0"))
            }
            (_, None) => refused.push(format!("{bound}, but no limit is specified or limit is 0")),
            (Some(request), Some(limit)) => {
                let ratio = limit as f64 / request as f64;
                if ratio > most {
                    refused.push(format!("{bound}, but provided ratio is {ratio:.6}"));
                }
            }
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::super::tests::{obstacle_messages, spec};
    use crate::cluster::kinds::Kind;
    use crate::kubernetes::pod_admission::apply_mutations;
    use crate::kubernetes::testing::{snapshot, snapshot_without};

    fn range(name: &str, items: &str) -> String {
        format!(
            "{{apiVersion: v1, kind: LimitRange, metadata: {{name: {name}, namespace: app}}, \
                spec: {{limits: [{items}]}}}}"
        )
    }

    fn container(resources: &str) -> String {
        format!("containers: [{{name: main, resources: {{{resources}}}}}]")
    }

    #[test]
    fn defaults_are_applied_and_derived_from_bounds() {
        for (item, requests, limits) in [
            ("default: {cpu: 2}, defaultRequest: {cpu: 1}", "1", "2"),
            ("default: {cpu: 2}", "2", "2"),
            ("max: {cpu: 3}", "3", "3"),
            ("min: {cpu: 1}", "1", ""),
        ] {
            let cluster = snapshot(&range("a", &format!("{{type: Container, {item}}}")));
            let admitted = apply_mutations(&cluster, "app", &spec(&container("")));
            let own = &admitted.containers[0].resources;
            let text = |list: &super::ResourceList| {
                list.get("cpu").map_or(String::new(), |amount| amount.0.clone())
            };
            assert_eq!(
                (text(&own.requests).as_str(), text(&own.limits).as_str()),
                (requests, limits),
                "{item}"
            );
        }
    }

    #[test]
    fn explicit_limit_takes_precedence_over_default_request() {
        let cluster =
            snapshot(&range("a", "{type: Container, default: {cpu: 2}, defaultRequest: {cpu: 1}}"));
        let admitted = apply_mutations(&cluster, "app", &spec(&container("limits: {cpu: 500m}")));
        assert_eq!(admitted.containers[0].resources.requests.get("cpu").unwrap().0, "500m");
    }

    #[test]
    fn violations_use_api_server_messages() {
        for (item, resources, message) in [
            (
                "type: Container, min: {cpu: 100m}",
                "requests: {cpu: 50m}",
                "minimum cpu usage per Container is 100m, but request is 50m",
            ),
            (
                "type: Container, min: {cpu: 100m}",
                "requests: {cpu: 100m}, limits: {cpu: 50m}",
                "minimum cpu usage per Container is 100m, but limit is 50m",
            ),
            (
                "type: Container, max: {cpu: 1}",
                "requests: {cpu: 2}, limits: {cpu: 1}",
                "maximum cpu usage per Container is 1, but request is 2",
            ),
            (
                "type: Container, max: {memory: 1Gi}",
                "limits: {memory: 2Gi}",
                "maximum memory usage per Container is 1Gi, but limit is 2Gi",
            ),
            (
                "type: Pod, max: {cpu: 1}",
                "",
                "maximum cpu usage per Pod is 1.  No limit is specified",
            ),
            (
                "type: Pod, min: {cpu: 1}",
                "",
                "minimum cpu usage per Pod is 1.  No request is specified",
            ),
            (
                "type: Container, maxLimitRequestRatio: {cpu: 2}",
                "requests: {cpu: 1}, limits: {cpu: 3}",
                "cpu max limit to request ratio per Container is 2, but provided ratio is 3.000000",
            ),
        ] {
            let cluster = snapshot(&range("a", &format!("{{{item}}}")));
            assert_eq!(obstacle_messages(&cluster, &container(resources)), [message]);
        }
        let fine = snapshot(&range(
            "a",
            "{type: Container, min: {cpu: 100m}, max: {cpu: 1}, maxLimitRequestRatio: {cpu: 2}}",
        ));
        assert!(
            obstacle_messages(&fine, &container("requests: {cpu: 500m}, limits: {cpu: 1}"))
                .is_empty()
        );
        assert!(
            obstacle_messages(&fine, &container("requests: {cpu: 100m}, limits: {cpu: 100m}"))
                .is_empty()
        );
        let claims = snapshot(&range("a", "{type: PersistentVolumeClaim, max: {storage: 1Gi}}"));
        assert!(obstacle_messages(&claims, &container("")).is_empty());
    }

    fn messages_with_second_default(amount: &str) -> Vec<String> {
        let one = range("a", "{type: Container, default: {cpu: 1}}");
        let other = range("b", &format!("{{type: Container, default: {{cpu: {amount}}}}}"));
        obstacle_messages(&snapshot(&format!("{one}\n---\n{other}")), &container(""))
    }

    #[test]
    fn unread_conflicting_or_invalid_ranges_are_undecided() {
        assert_eq!(
            obstacle_messages(&snapshot_without(&[Kind::LimitRange], ""), ""),
            ["limitranges"]
        );
        assert!(messages_with_second_default("1000m").is_empty());
        assert_eq!(
            messages_with_second_default("2"),
            ["not known: two of them give containers a different cpu"]
        );
        let odd = snapshot(&range("a", "{type: Pod, max: {cpu: lots}}"));
        assert_eq!(
            obstacle_messages(&odd, &container("limits: {cpu: 1}")),
            ["not known: `lots` is not a resource quantity"]
        );
    }
}
