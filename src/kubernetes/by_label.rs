//! A label index, which avoids scanning every object for each selector.

use compact_str::CompactString;
use foldhash::HashMap;

use crate::cluster::objects::{LabelSelector, StringMap};
use crate::cluster::shared::Shared;
use crate::kubernetes::selectors::matches;

/// Index from labels to positions in a list of objects. Objects with identical labels share one
/// entry, so a selector is evaluated once per distinct label set.
#[derive(Clone, Debug, Default)]
pub struct ByLabel {
    /// Distinct label sets, each with the positions of the objects that have it.
    kinds: Vec<(StringMap, Vec<usize>)>,
    /// For each label, the indexes of the label sets that contain it.
    with: HashMap<(Shared<String>, CompactString), Vec<usize>>,
}

impl ByLabel {
    /// Builds the index from the labels of each object.
    pub fn new<'l>(all: impl Iterator<Item = &'l StringMap>) -> Self {
        let mut known = Self::default();
        let mut kinds: HashMap<&StringMap, usize> = HashMap::default();
        for (place, labels) in all.enumerate() {
            let kind = *kinds.entry(labels).or_insert_with(|| {
                for (key, value) in labels {
                    let with = known.with.entry((key.clone(), value.clone())).or_default();
                    with.push(known.kinds.len());
                }
                known.kinds.push((labels.clone(), Vec::new()));
                known.kinds.len() - 1
            });
            known.kinds[kind].1.push(place);
        }
        known
    }

    /// Returns the sorted positions of the objects that match the selector.
    pub fn matching(&self, selector: &LabelSelector) -> Vec<usize> {
        let with = |(key, value): (&Shared<String>, &CompactString)| {
            let kinds = self.with.get(&(key.clone(), value.clone()));
            kinds.map(Vec::as_slice).unwrap_or_default()
        };
        let in_kind = |(labels, places): &(StringMap, Vec<usize>)| {
            matches(selector, labels).then(|| places.clone())
        };
        // A match must have every label in `matchLabels`, so scan only the rarest label's entries.
        let mut places: Vec<usize> =
            match selector.match_labels.iter().map(with).min_by_key(|kinds| kinds.len()) {
                Some(kinds) => {
                    kinds.iter().filter_map(|kind| in_kind(&self.kinds[*kind])).flatten().collect()
                }
                None => self.kinds.iter().filter_map(in_kind).flatten().collect(),
            };
        places.sort_unstable();
        places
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
        fn all_that_match_are_found_and_no_others(
            objects in prop::collection::vec([0..3_u8, 0..3_u8, 0..3_u8], 0..8),
            wanted in [0..3_u8, 0..3_u8, 0..3_u8],
            expression in prop::sample::select(vec!["", "a", "!b", "c in (1,2)"]),
        ) {
            let objects: Vec<StringMap> = objects.iter().map(|object| labels(object)).collect();
            let selector = LabelSelector { match_labels: labels(&wanted), ..parse(expression).unwrap() };
            let matching: Vec<usize> = (0..objects.len()).filter(|place| matches(&selector, &objects[*place])).collect();
            prop_assert_eq!(ByLabel::new(objects.iter()).matching(&selector), matching);
        }
    }
}
