//! Label selectors and node selectors (`k8s.io/apimachinery/pkg/labels/selector.go`,
//! `k8s.io/component-helpers/scheduling/corev1/nodeaffinity/nodeaffinity.go`).

use super::names::{is_label_value, is_qualified_name};
use crate::cluster::objects::{
    LabelSelector, Node, NodeAffinity, NodeSelector, NodeSelectorTerm, PodSpec, SelectorOperator,
    SelectorRequirement, StringMap,
};

/// The error for a selector that cannot be parsed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("cannot read the selector `{selector}`: {reason}")]
pub struct SelectorError {
    /// The original selector text.
    pub selector: String,
    pub reason: String,
}

/// Returns whether a label value satisfies a requirement. `value` is `None` if the key is absent.
///
/// `NotIn` and `DoesNotExist` match an absent key. `Gt` and `Lt` compare 64-bit integers. An
/// unknown operator never matches.
pub(crate) fn requirement_matches(requirement: &SelectorRequirement, value: Option<&str>) -> bool {
    let listed =
        || value.is_some_and(|value| requirement.values.iter().any(|listed| listed == value));
    match requirement.operator {
        SelectorOperator::In => listed(),
        SelectorOperator::NotIn => !listed(),
        SelectorOperator::Exists => value.is_some(),
        SelectorOperator::DoesNotExist => value.is_none(),
        SelectorOperator::Gt => {
            integer_operands(requirement, value).is_some_and(|(value, bound)| value > bound)
        }
        SelectorOperator::Lt => {
            integer_operands(requirement, value).is_some_and(|(value, bound)| value < bound)
        }
        SelectorOperator::Unknown => false,
    }
}

fn integer_operands(requirement: &SelectorRequirement, value: Option<&str>) -> Option<(i64, i64)> {
    match requirement.values.as_slice() {
        [bound] => Some((value?.parse().ok()?, bound.parse().ok()?)),
        _ => None,
    }
}

fn all_requirements_match(requirements: &[SelectorRequirement], labels: &StringMap) -> bool {
    requirements
        .iter()
        .all(|requirement| requirement_matches(requirement, labels.get_str(&requirement.key)))
}

/// Returns whether `labels` contains every key and value in `wanted`.
pub(crate) fn contains_labels(wanted: &StringMap, labels: &StringMap) -> bool {
    wanted.iter().all(|(key, value)| labels.get(key) == Some(value))
}

/// Returns whether labels match a selector. An empty selector matches everything.
///
/// The caller decides what a missing selector means. A requirement that the API server would
/// reject, such as an unknown operator or `In` without values, matches nothing.
pub fn matches(selector: &LabelSelector, labels: &StringMap) -> bool {
    selector.match_expressions.iter().all(is_valid_requirement)
        && contains_labels(&selector.match_labels, labels)
        && all_requirements_match(&selector.match_expressions, labels)
}

/// Returns whether a label requirement has the right number of values for its operator.
fn is_valid_requirement(requirement: &SelectorRequirement) -> bool {
    match requirement.operator {
        SelectorOperator::In | SelectorOperator::NotIn => !requirement.values.is_empty(),
        SelectorOperator::Exists | SelectorOperator::DoesNotExist => requirement.values.is_empty(),
        // These occur only in selectors parsed from text, never in API objects.
        SelectorOperator::Gt | SelectorOperator::Lt => true,
        SelectorOperator::Unknown => false,
    }
}

/// Returns whether a selector has no requirements.
pub fn is_empty(selector: &LabelSelector) -> bool {
    selector.match_labels.is_empty() && selector.match_expressions.is_empty()
}

/// Returns whether a node matches a node selector. Terms are ORed, the requirements of a term are
/// ANDed, and an empty term matches nothing.
pub(crate) fn matches_node(selector: &NodeSelector, node: &Node) -> bool {
    matches_node_labels(selector, &node.metadata.name, &node.metadata.labels)
}

/// Like [`matches_node`], but takes the node's labels and, for `matchFields`, its name.
pub(crate) fn matches_node_labels(selector: &NodeSelector, name: &str, labels: &StringMap) -> bool {
    selector.node_selector_terms.iter().any(|term| matches_term(term, name, labels))
}

fn matches_term(term: &NodeSelectorTerm, name: &str, labels: &StringMap) -> bool {
    if term.match_expressions.is_empty() && term.match_fields.is_empty() {
        return false;
    }
    // One invalid requirement makes its whole term fail (nodeSelectorRequirementsAsSelector).
    let valid = term.match_expressions.iter().all(|requirement| match requirement.operator {
        SelectorOperator::In | SelectorOperator::NotIn => !requirement.values.is_empty(),
        SelectorOperator::Exists | SelectorOperator::DoesNotExist => requirement.values.is_empty(),
        SelectorOperator::Gt | SelectorOperator::Lt => {
            matches!(requirement.values.as_slice(), [bound] if bound.parse::<i64>().is_ok())
        }
        SelectorOperator::Unknown => false,
    });
    // Any field other than the name evaluates to the empty string
    // (nodeSelectorRequirementsAsFieldSelector, `k8s.io/apimachinery/pkg/fields`).
    let fields = term.match_fields.iter().all(|requirement| {
        let value = if requirement.key == "metadata.name" { name } else { "" };
        match (requirement.operator, requirement.values.as_slice()) {
            (SelectorOperator::In, [wanted]) => value == wanted,
            (SelectorOperator::NotIn, [unwanted]) => value != unwanted,
            _ => false,
        }
    });
    valid && fields && all_requirements_match(&term.match_expressions, labels)
}

/// Returns the total weight of the preferred terms that a node matches
/// (`pkg/scheduler/framework/plugins/nodeaffinity`, Score).
pub(crate) fn preference_score(affinity: &NodeAffinity, node: &Node) -> i64 {
    let terms = affinity.preferred_during_scheduling_ignored_during_execution.iter();
    terms
        .filter(|term| matches_term(&term.preference, &node.metadata.name, &node.metadata.labels))
        .map(|term| term.weight)
        .sum()
}

/// Parses a selector such as `a=b,c!=d,e in (x,y),!f,g`.
///
/// # Errors
/// Fails on invalid syntax, or an invalid label key or value.
pub fn parse(text: &str) -> Result<LabelSelector, SelectorError> {
    let requirements = Parser { tokens: tokenize(text), position: 0 }.parse_requirements();
    match requirements {
        Ok(match_expressions) => {
            Ok(LabelSelector { match_labels: StringMap::new(), match_expressions })
        }
        Err(reason) => Err(SelectorError { selector: text.to_owned(), reason }),
    }
}

/// Splits at operators, parentheses, commas and whitespace. `==` and `!=` are single tokens.
fn tokenize(text: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    let mut rest = text.trim_start();
    while let Some(first) = rest.chars().next() {
        let end = if rest.starts_with("==") || rest.starts_with("!=") {
            2
        } else if is_special(first) {
            1
        } else {
            rest.find(|character: char| is_special(character) || character.is_whitespace())
                .unwrap_or(rest.len())
        };
        let (token, remaining) = rest.split_at(end);
        tokens.push(token);
        rest = remaining.trim_start();
    }
    tokens
}

fn is_special(character: char) -> bool {
    matches!(character, '=' | '!' | '(' | ')' | ',' | '<' | '>')
}

struct Parser<'a> {
    tokens: Vec<&'a str>,
    position: usize,
}

impl<'a> Parser<'a> {
    fn peek(&self) -> Option<&'a str> {
        self.tokens.get(self.position).copied()
    }

    fn next(&mut self) -> Option<&'a str> {
        let token = self.peek();
        self.position += 1;
        token
    }

    fn parse_requirements(&mut self) -> Result<Vec<SelectorRequirement>, String> {
        let mut requirements = Vec::new();
        while self.peek().is_some() {
            requirements.push(self.parse_requirement()?);
            match self.next() {
                None => break,
                Some(",") if self.peek().is_some() => {}
                Some(",") => return Err("nothing after the last `,`".to_owned()),
                Some(other) => {
                    return Err(format!("found `{other}` where `,` or the end was expected"));
                }
            }
        }
        Ok(requirements)
    }

    fn parse_requirement(&mut self) -> Result<SelectorRequirement, String> {
        let absent = self.peek() == Some("!");
        if absent {
            self.next();
        }
        let key = self.next().unwrap_or_default();
        check_key(key)?;
        let require =
            |operator, values| Ok(SelectorRequirement { key: key.to_owned(), operator, values });
        if absent {
            return require(SelectorOperator::DoesNotExist, Vec::new());
        }
        match self.peek() {
            None | Some(",") => return require(SelectorOperator::Exists, Vec::new()),
            Some(_) => {}
        }
        match self.next() {
            Some("=" | "==") => require(SelectorOperator::In, vec![self.parse_value()?]),
            Some("!=") => require(SelectorOperator::NotIn, vec![self.parse_value()?]),
            Some("in") => require(SelectorOperator::In, self.parse_values()?),
            Some("notin") => require(SelectorOperator::NotIn, self.parse_values()?),
            Some(symbol @ (">" | "<")) => {
                let value = self.parse_value()?;
                if value.parse::<i64>().is_err() {
                    return Err(format!("`{value}` after `{symbol}` is not an integer"));
                }
                require(
                    if symbol == ">" { SelectorOperator::Gt } else { SelectorOperator::Lt },
                    vec![value],
                )
            }
            other => Err(format!(
                "found `{}` after the key `{key}`; expected =, ==, !=, in, notin, > or <",
                other.unwrap_or_default()
            )),
        }
    }

    /// Parses one value. A missing value is the empty string.
    fn parse_value(&mut self) -> Result<String, String> {
        let value = match self.peek() {
            None | Some("," | ")") => "",
            Some(_) => self.next().unwrap_or_default(),
        };
        check_value(value)?;
        Ok(value.to_owned())
    }

    fn parse_values(&mut self) -> Result<Vec<String>, String> {
        match self.next() {
            Some("(") => {}
            other => {
                return Err(format!(
                    "found `{}` where `(` was expected",
                    other.unwrap_or_default()
                ));
            }
        }
        let mut values = Vec::new();
        loop {
            values.push(self.parse_value()?);
            match self.next() {
                Some(")") => return Ok(values),
                Some(",") => {}
                None => return Err("`(` is not closed".to_owned()),
                Some(other) => {
                    return Err(format!("found `{other}` where `,` or `)` was expected"));
                }
            }
        }
    }
}

fn check_key(key: &str) -> Result<(), String> {
    is_qualified_name(key).ok_or_else(|| format!("`{key}` is not a label key"))
}

fn check_value(value: &str) -> Result<(), String> {
    is_label_value(value).ok_or_else(|| format!("`{value}` is not a label value"))
}

/// Returns whether a node matches the node selector and the required node affinity of a pod.
pub(crate) fn selects_node(spec: &PodSpec, node: &Node) -> bool {
    let required = &spec.affinity.node_affinity.required_during_scheduling_ignored_during_execution;
    contains_labels(&spec.node_selector, &node.metadata.labels)
        && required.as_ref().is_none_or(|selector| matches_node(selector, node))
}

/// Returns the labels that a pod asks of its node, each with its values. No value stands for any.
pub(crate) fn required_node_labels(spec: &PodSpec) -> impl Iterator<Item = (&str, Vec<&str>)> {
    let required = &spec.affinity.node_affinity.required_during_scheduling_ignored_during_execution;
    let expressions = required
        .iter()
        .flat_map(|selector| &selector.node_selector_terms)
        .flat_map(|term| &term.match_expressions);
    let of_affinity = expressions
        .filter(|expression| {
            matches!(expression.operator, SelectorOperator::In | SelectorOperator::Exists)
        })
        .map(|expression| {
            (
                expression.key.as_str(),
                expression.values.iter().map(|value| value.as_str()).collect(),
            )
        });
    spec.node_selector
        .iter()
        .map(|(label, value)| (label.as_str(), vec![value.as_str()]))
        .chain(of_affinity)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn labels(text: &str) -> StringMap {
        text.split(',')
            .filter(|pair| !pair.is_empty())
            .map(|pair| pair.split_once('=').unwrap())
            .map(|(k, v)| (k.to_owned(), v.to_owned()))
            .collect()
    }

    #[test]
    fn parses_and_matches_text_selectors() {
        for (selector, set, expected) in [
            ("", "", true),
            ("", "a=b", true),
            ("a", "a=b", true),
            ("a", "b=a", false),
            ("!a", "b=a", true),
            ("! a", "a=", false),
            ("a=b", "a=b", true),
            ("a==b", "a=c", false),
            ("a=", "a=", true),
            ("a=,b=c", "a=,b=c", true),
            ("a-1.b/c=d", "a-1.b/c=d", true),
            ("a<5", "a=4", true),
            ("a<5", "a=5", false),
            ("a!=b", "", true),
            ("a!=b", "a=b", false),
            ("a in (x,y)", "a=y", true),
            ("a in (x, y)", "", false),
            ("a in (in,notin)", "a=in", true),
            ("a in ()", "a=", true),
            ("a in (,x)", "a=", true),
            ("a notin (x,y)", "", true),
            ("a notin (x,y)", "a=x", false),
            ("in in (in)", "in=in", true),
            ("a>5", "a=6", true),
            ("a < 5", "a=6", false),
            ("a>5", "a=x", false),
            (" a = b , c != d , e in ( x , y ) , !f , g ", "a=b,e=x,g=1", true),
            ("a=b,c!=d,e in (x,y),!f,g", "a=b,e=x,g=1,f=1", false),
            ("app.kubernetes.io/name=x", "app.kubernetes.io/name=x", true),
        ] {
            assert_eq!(
                matches(&parse(selector).unwrap(), &labels(set)),
                expected,
                "{selector} {set}"
            );
        }
    }

    #[test]
    fn rejects_invalid_text_selectors() {
        for (selector, reason) in [
            ("a=b,", "nothing after the last `,`"),
            (",a", "`,` is not a label key"),
            ("a b", "found `b` after the key `a`; expected =, ==, !=, in, notin, > or <"),
            ("a=b c", "found `c` where `,` or the end was expected"),
            ("!a=b", "found `=` where `,` or the end was expected"),
            ("a in x", "found `x` where `(` was expected"),
            ("a in (x", "`(` is not closed"),
            ("a in (x y)", "found `y` where `,` or `)` was expected"),
            ("a=b=c", "found `=` where `,` or the end was expected"),
            ("a=(", "`(` is not a label value"),
            ("!", "`` is not a label key"),
            ("a/b/c=d", "`a/b/c` is not a label key"),
            ("a=é", "`é` is not a label value"),
            ("a>x", "`x` after `>` is not an integer"),
            ("-a", "`-a` is not a label key"),
            ("a./b", "`a./b` is not a label key"),
            ("-a/b", "`-a/b` is not a label key"),
            ("a-/b", "`a-/b` is not a label key"),
            ("a_b/c", "`a_b/c` is not a label key"),
            ("A/b", "`A/b` is not a label key"),
        ] {
            assert_eq!(
                parse(selector),
                Err(SelectorError { selector: selector.to_owned(), reason: reason.to_owned() })
            );
        }
    }

    fn selector(json: &str) -> LabelSelector {
        serde_json::from_str(json).unwrap()
    }

    #[test]
    fn matches_label_selectors() {
        for (json, set, expected) in [
            ("{}", "a=b", true),
            (r#"{"matchLabels":{"a":"b"}}"#, "a=b,c=d", true),
            (r#"{"matchLabels":{"a":"b"}}"#, "a=c", false),
            (r#"{"matchExpressions":[{"key":"a","operator":"NotIn","values":["b"]}]}"#, "", true),
            (
                r#"{"matchExpressions":[{"key":"a","operator":"NotIn","values":["b"]}]}"#,
                "a=b",
                false,
            ),
            (r#"{"matchExpressions":[{"key":"a","operator":"NotIn","values":[]}]}"#, "a=b", false),
            (r#"{"matchExpressions":[{"key":"a","operator":"DoesNotExist"}]}"#, "", true),
            (r#"{"matchExpressions":[{"key":"a","operator":"Exists"}]}"#, "", false),
            (r#"{"matchExpressions":[{"key":"a","operator":"Near"}]}"#, "a=b", false),
            (
                r#"{"matchLabels":{"a":"b"},"matchExpressions":[{"key":"c","operator":"Exists"}]}"#,
                "a=b",
                false,
            ),
        ] {
            assert_eq!(matches(&selector(json), &labels(set)), expected, "{json} {set}");
        }
    }

    #[test]
    fn matches_node_selectors() {
        let node = Node {
            metadata: crate::cluster::objects::ObjectMeta {
                name: "n1".to_owned(),
                labels: labels("zone=a,cores=8").into(),
                ..Default::default()
            }
            .into(),
            ..Default::default()
        };
        for (terms, expected) in [
            ("", false),
            ("{}", false),
            (r#"{},{"matchExpressions":[{"key":"zone","operator":"Exists"}]}"#, true),
            (
                r#"{"matchExpressions":[{"key":"zone","operator":"In","values":["b"]}]},{"matchExpressions":[{"key":"zone","operator":"In","values":["a"]}]}"#,
                true,
            ),
            (
                r#"{"matchExpressions":[{"key":"zone","operator":"In","values":["a"]},{"key":"x","operator":"Exists"}]}"#,
                false,
            ),
            (r#"{"matchExpressions":[{"key":"cores","operator":"Gt","values":["7"]}]}"#, true),
            (r#"{"matchExpressions":[{"key":"cores","operator":"Gt","values":["8"]}]}"#, false),
            (r#"{"matchExpressions":[{"key":"cores","operator":"Lt","values":["9"]}]}"#, true),
            (
                r#"{"matchExpressions":[{"key":"cores","operator":"Lt","values":["9","10"]}]}"#,
                false,
            ),
            (r#"{"matchExpressions":[{"key":"zone","operator":"Lt","values":["9"]}]}"#, false),
            (r#"{"matchExpressions":[{"key":"none","operator":"Lt","values":["9"]}]}"#, false),
            (r#"{"matchFields":[{"key":"metadata.name","operator":"In","values":["n1"]}]}"#, true),
            (
                r#"{"matchFields":[{"key":"metadata.name","operator":"NotIn","values":["n1"]}]}"#,
                false,
            ),
            (
                r#"{"matchFields":[{"key":"metadata.name","operator":"NotIn","values":["n2"]}]}"#,
                true,
            ),
            (
                r#"{"matchFields":[{"key":"metadata.name","operator":"In","values":["n1","n2"]}]}"#,
                false,
            ),
            (r#"{"matchFields":[{"key":"metadata.name","operator":"Exists"}]}"#, false),
            (
                r#"{"matchFields":[{"key":"metadata.name","operator":"In","values":["n1"]}],"matchExpressions":[{"key":"zone","operator":"DoesNotExist"}]}"#,
                false,
            ),
        ] {
            let selector: NodeSelector =
                serde_json::from_str(&format!(r#"{{"nodeSelectorTerms":[{terms}]}}"#)).unwrap();
            assert_eq!(matches_node(&selector, &node), expected, "{terms}");
        }
    }

    proptest! {
        #[test]
        fn never_panics(text in "\\PC*") {
            let _ = parse(&text);
        }

        #[test]
        fn in_and_notin_are_opposites(values in prop::collection::vec("[a-c]", 1..4), value in prop::option::of("[a-d]")) {
            let list = values.join(",");
            let set = value.map(|value| labels(&format!("k={value}"))).unwrap_or_default();
            let positive = matches(&parse(&format!("k in ({list})")).unwrap(), &set);
            prop_assert_eq!(positive, !matches(&parse(&format!("k notin ({list})")).unwrap(), &set));
        }
    }

    #[test]
    fn key_prefix_is_limited_to_253_characters() {
        let key = |length: usize| format!("{}/b", "a".repeat(length));
        assert!(parse(&key(253)).is_ok());
        assert!(parse(&key(254)).is_err());
    }
}
