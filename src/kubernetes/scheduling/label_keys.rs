//! `matchLabelKeys` and `mismatchLabelKeys` of affinity terms and spread constraints.

use std::borrow::Cow;

use crate::cluster::objects::{LabelSelector, SelectorOperator, SelectorRequirement, StringMap};

/// Merges the values of a pod's labels into a selector, as the API server does at creation
/// (`pkg/registry/core/pod/strategy.go`, applyLabelKeysToLabelSelector).
///
/// Keys that are already in the selector are skipped. They can only come from an earlier merge,
/// because the API server rejects a new pod that has a key in both places.
pub(super) fn merge_label_keys<'s>(
    selector: &'s LabelSelector,
    keys: &[String],
    operator: SelectorOperator,
    labels: &StringMap,
) -> Cow<'s, LabelSelector> {
    let mut merged = Cow::Borrowed(selector);
    for key in keys {
        if let Some(value) = labels.get_str(key)
            && !selector.match_expressions.iter().any(|present| &present.key == key)
        {
            let requirement =
                SelectorRequirement { key: key.clone(), operator, values: vec![value.to_owned()] };
            merged.to_mut().match_expressions.push(requirement);
        }
    }
    merged
}
