//! Assumptions about facts that were not read or cannot be decided.
//!
//! The all-best and all-worst cases do not bound the possible outcomes. For example, a replacement
//! whose creation is uncertain can take the capacity that a second one needs, if that second one is
//! also rejected by its other node. Each class of unknowns is therefore assumed both ways, in every
//! combination. All unknowns of one class get the same assumption.

use std::collections::BTreeSet;

use crate::document::gap::GapClass;

/// One combination of assumptions. The drain is simulated once per combination, and the verdict is
/// unknown if the results differ.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Assumptions {
    worst: BTreeSet<GapClass>,
    one_at_a_time: bool,
}

impl Assumptions {
    /// Returns every combination of assumptions for `classes`, from all-best to all-worst.
    pub(crate) fn combinations(classes: &BTreeSet<GapClass>) -> Vec<Self> {
        let mut combinations = vec![Self::default()];
        for class in classes {
            let mut more = Vec::new();
            if *class == GapClass::Budgets {
                more.extend(
                    combinations
                        .iter()
                        .map(|assumptions| Self { one_at_a_time: true, ..assumptions.clone() }),
                );
            }
            more.extend(combinations.iter().map(|assumptions| assumptions.with_worst(*class)));
            combinations.extend(more);
        }
        combinations
    }

    fn with_worst(&self, class: GapClass) -> Self {
        let mut assumptions = self.clone();
        assumptions.worst.insert(class);
        assumptions
    }

    /// Returns whether the worst case is assumed for `class`: nodes reject pods that might not fit,
    /// PDBs allow no disruption, and requests that might be rejected are rejected.
    pub(crate) fn is_worst(&self, class: GapClass) -> bool {
        self.worst.contains(&class)
    }

    /// Returns whether unread PDBs are assumed to allow one disruption per workload at a time.
    /// Otherwise they are assumed not to exist, unless the worst case is assumed for them.
    pub(crate) fn one_at_a_time(&self) -> bool {
        self.one_at_a_time
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_every_combination_from_best_to_worst() {
        let combinations = Assumptions::combinations(&BTreeSet::from([
            GapClass::Budgets,
            GapClass::Nodes,
            GapClass::Webhooks,
        ]));
        assert_eq!(combinations.len(), 12);
        assert_eq!(combinations[0], Assumptions::default());
        let last = &combinations[11];
        assert!(
            last.is_worst(GapClass::Budgets)
                && last.is_worst(GapClass::Nodes)
                && last.is_worst(GapClass::Webhooks)
                && !last.one_at_a_time()
        );
        assert!(!last.is_worst(GapClass::Replacements));
        assert!(
            combinations
                .iter()
                .enumerate()
                .all(|(index, assumptions)| !combinations[..index].contains(assumptions))
        );
        assert!(combinations.iter().any(
            |assumptions| assumptions.one_at_a_time() && assumptions.is_worst(GapClass::Nodes)
        ));
        assert_eq!(Assumptions::combinations(&BTreeSet::new()), [Assumptions::default()]);
    }
}
