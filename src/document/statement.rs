//! The words for a risk: what happens, and why.

use std::fmt;

use serde::{Serialize, Serializer};

use super::phrasing::join_clauses;

/// Each part is one or more whole sentences, without the first capital and the last period. It is
/// serialized as one text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statement {
    /// The effect that a user notices, and its duration.
    pub effect: String,
    /// The cause, with its node, port or limit.
    pub why: Option<String>,
    /// Whether the effect is that the API server rejects all new pods of some namespaces.
    pub rejects_new_pods: bool,
}

impl Statement {
    pub fn new(effect: impl Into<String>) -> Self {
        Self { effect: effect.into(), ..Self::default() }
    }

    /// Adds sentences about what else has this cause. They follow the cause, which may begin with "it".
    pub(crate) fn and_then(mut self, sentences: Vec<String>) -> Self {
        let text = self.why.as_mut().unwrap_or(&mut self.effect);
        *text = join_clauses(&[vec![text.clone()], sentences].concat());
        self
    }

    pub(crate) fn because(self, why: impl Into<String>) -> Self {
        Self { why: Some(why.into()), ..self }
    }
}

impl fmt::Display for Statement {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut clauses = vec![self.effect.clone()];
        clauses.extend(self.why.clone());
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
    fn its_text_has_the_effect_and_the_cause() {
        let statement = Statement::new("web is down").because("it has one replica");
        assert_eq!(statement.to_string(), "web is down. It has one replica");
    }
}
