//! A label index, which avoids scanning every object for each selector.

use std::hash::BuildHasher;

use compact_str::CompactString;
use foldhash::HashMap;
use foldhash::fast::FixedState;

use crate::cluster::objects::{LabelSelector, StringMap};
use crate::cluster::shared::Shared;
use crate::kubernetes::selectors::matches;

/// A Bloom filter of labels, which rules out most pods without comparing strings.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LabelMask(u64);

impl LabelMask {
    pub(crate) fn new(labels: &StringMap) -> Self {
        let bits = labels.into_iter().map(|(key, value)| {
            // Keys are long and few, so their length tells them apart well enough.
            let hash = FixedState::default().hash_one((key.len(), value.as_str()));
            (1 << (hash % 64)) | (1 << (hash / 64 % 64))
        });
        Self(bits.fold(0, |all, bits| all | bits))
    }

    pub(crate) fn may_contain(self, other: Self) -> bool {
        self.0 & other.0 == other.0
    }
}

/// Index from labels to positions in a list of objects. Objects with identical labels share one
/// entry, so a selector is evaluated once per distinct label set.
#[derive(Clone, Debug, Default)]
pub(super) struct LabelIndex {
    /// Distinct label sets, each with the positions of the objects that have it.
    label_sets: Vec<(StringMap, Vec<usize>)>,
    /// For each label, the indexes of the label sets that contain it.
    sets_with_label: HashMap<(Shared<String>, CompactString), Vec<usize>>,
}

impl LabelIndex {
    /// Builds the index from the labels of each object.
    pub(super) fn new<'l>(object_labels: impl Iterator<Item = &'l StringMap>) -> Self {
        let mut index = Self::default();
        let mut label_sets: HashMap<&StringMap, usize> = HashMap::default();
        for (position, labels) in object_labels.enumerate() {
            let set = *label_sets.entry(labels).or_insert_with(|| {
                for (key, value) in labels {
                    let sets_with_label =
                        index.sets_with_label.entry((key.clone(), value.clone())).or_default();
                    sets_with_label.push(index.label_sets.len());
                }
                index.label_sets.push((labels.clone(), Vec::new()));
                index.label_sets.len() - 1
            });
            index.label_sets[set].1.push(position);
        }
        index
    }

    /// Returns the sorted positions of the objects that match the selector.
    pub(super) fn matching(&self, selector: &LabelSelector) -> Vec<usize> {
        let sets_with_label = |(key, value): (&Shared<String>, &CompactString)| {
            let label_sets = self.sets_with_label.get(&(key.clone(), value.clone()));
            label_sets.map(Vec::as_slice).unwrap_or_default()
        };
        let matching_positions = |(labels, positions): &(StringMap, Vec<usize>)| {
            matches(selector, labels).then(|| positions.clone())
        };
        // A match must have every label in `matchLabels`, so scan only the rarest label's entries.
        let mut positions: Vec<usize> = match selector
            .match_labels
            .iter()
            .map(sets_with_label)
            .min_by_key(|label_sets| label_sets.len())
        {
            Some(label_sets) => label_sets
                .iter()
                .filter_map(|set| matching_positions(&self.label_sets[*set]))
                .flatten()
                .collect(),
            None => self.label_sets.iter().filter_map(matching_positions).flatten().collect(),
        };
        positions.sort_unstable();
        positions
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::kubernetes::selectors::parse;

    fn labels(numbers: &[u8]) -> StringMap {
        let pairs = ["a", "b", "c"].into_iter().zip(numbers).filter(|(_, number)| **number > 0);
        pairs.map(|(key, number)| (key.to_owned(), number.to_string())).collect()
    }

    proptest! {
        #[test]
        fn index_agrees_with_a_full_scan(
            objects in prop::collection::vec([0..3_u8, 0..3_u8, 0..3_u8], 0..8),
            wanted in [0..3_u8, 0..3_u8, 0..3_u8],
            expression in prop::sample::select(vec!["", "a", "!b", "c in (1,2)"]),
        ) {
            let objects: Vec<StringMap> = objects.iter().map(|object| labels(object)).collect();
            let selector = LabelSelector { match_labels: labels(&wanted), ..parse(expression).unwrap() };
            let matching: Vec<usize> = (0..objects.len()).filter(|position| matches(&selector, &objects[*position])).collect();
            prop_assert_eq!(LabelIndex::new(objects.iter()).matching(&selector), matching);
        }
    }

    #[test]
    fn a_mask_contains_the_subsets_of_its_labels() {
        let mask = |json: &str| LabelMask::new(&serde_json::from_str(json).unwrap());
        let pod = mask(r#"{"app": "web", "tier": "front"}"#);
        assert!(pod.may_contain(mask("{}")));
        assert!(pod.may_contain(mask(r#"{"app": "web"}"#)));
        assert!(!pod.may_contain(mask(r#"{"app": "db", "tier": "back"}"#)));
    }
}
