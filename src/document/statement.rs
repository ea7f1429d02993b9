//! The words for a risk: what happens, and why.

use std::fmt;

use serde::{Serialize, Serializer};

use super::phrasing::{capitalize_clause, join_clauses};

/// Each part is one or more whole sentences, without the first capital and the last period. It is
/// serialized as one text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statement {
    /// The effect that a user notices, and its duration.
    pub effect: String,
    /// The cause, with its node, port or limit.
    pub why: Option<String>,
    /// The other objects that are affected.
    pub others: Option<Detail>,
    pub details: Vec<Detail>,
    /// Whether the effect is that the API server rejects all new pods of some namespaces.
    pub rejects_new_pods: bool,
}

/// A label and its text.
pub type Detail = (&'static str, String);

impl Statement {
    pub fn new(effect: impl Into<String>) -> Self {
        Self { effect: effect.into(), ..Self::default() }
    }

    /// Lists the first facts below the cause, such as the reasons of the scheduler.
    pub(crate) fn list_facts(&mut self, facts: &[String]) {
        const MAX_FACTS: usize = 5;
        self.details.extend(facts.iter().take(MAX_FACTS).map(|fact| ("Evidence", fact.clone())));
    }

    /// Makes the effect the start of a paragraph.
    pub(crate) fn capitalized(self) -> Self {
        Self { effect: capitalize_clause(&self.effect), ..self }
    }

    pub(crate) fn because(self, why: impl Into<String>) -> Self {
        Self { why: Some(why.into()), ..self }
    }
}

impl fmt::Display for Statement {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut clauses = vec![self.effect.clone()];
        clauses.extend(self.why.clone());
        clauses.extend(self.others.iter().map(|(label, names)| format!("{label}: {names}")));
        formatter.write_str(&join_clauses(&clauses))
    }
}

impl Serialize for Statement {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn its_text_has_the_effect_the_cause_and_the_names() {
        let mut statement = Statement::new("web is down").because("it has one replica");
        statement.others = Some(("Same cause", "api".to_owned()));
        assert_eq!(statement.to_string(), "web is down. It has one replica. Same cause: api");
    }
}
