//! The parameters of tools. One definition gives both the input schema and the validation.

use serde_json::{Map, Value, json};

use crate::commands::common::failure::Failure;
use crate::text::escape;

/// Maximum number of characters of an unknown argument's name to repeat in an error.
const MAX_ECHOED_CHARS: usize = 60;

#[derive(Clone, Copy, Debug)]
pub(super) struct Parameter {
    pub name: &'static str,
    pub description: &'static str,
    pub form: ParameterType,
}

/// The type of a parameter, and its place on the command line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ParameterType {
    /// An optional array of strings, passed as positional arguments.
    Names,
    /// A required string, passed as a positional argument.
    Name,
    /// An optional namespace, passed as `-n`.
    Namespace,
}

/// The validated arguments of a call.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Arguments {
    pub names: Vec<String>,
    pub namespace: Option<String>,
}

fn is_namespace_name(text: &str) -> bool {
    (1..=63).contains(&text.len())
        && text
            .bytes()
            .all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-')
}

/// Returns the JSON schema of a tool's arguments.
pub(super) fn input_schema(parameters: &[Parameter]) -> Value {
    let mut properties = Map::new();
    for Parameter { name, description, form } in parameters {
        let property = match form {
            ParameterType::Names => {
                json!({"type": "array", "items": {"type": "string"}, "description": description})
            }
            ParameterType::Name | ParameterType::Namespace => {
                json!({"type": "string", "description": description})
            }
        };
        properties.insert((*name).to_owned(), property);
    }
    let required = parameters.iter().filter(|parameter| parameter.form == ParameterType::Name);
    let required: Vec<&str> = required.map(|parameter| parameter.name).collect();
    json!({"type": "object", "properties": properties, "required": required, "additionalProperties": false})
}

/// Validates the arguments of a call.
///
/// An unknown argument is an error: ignoring `node` would answer for all nodes instead.
pub(super) fn validate(parameters: &[Parameter], arguments: &Value) -> Result<Arguments, Failure> {
    let mut given = arguments.as_object().into_iter().flat_map(Map::keys);
    if let Some(key) = given.find(|key| !parameters.iter().any(|known| known.name == *key)) {
        let key: String = key.chars().take(MAX_ECHOED_CHARS).collect();
        let problem = format!("there is no argument `{}`", escape(&key, false));
        return Err(invalid_arguments_error(parameters, problem));
    }
    let (mut words, mut namespace) = (Vec::new(), None);
    for Parameter { name, form, .. } in parameters {
        match (form, &arguments[name]) {
            // Models often send null for an optional argument, and a string for a list of one.
            (ParameterType::Names | ParameterType::Namespace, Value::Null) => {}
            (ParameterType::Namespace, Value::String(word)) if is_namespace_name(word) => {
                namespace = Some(word.clone())
            }
            (ParameterType::Namespace, _) => {
                let problem = format!("`{name}` needs the name of one namespace");
                return Err(invalid_arguments_error(parameters, problem));
            }
            (ParameterType::Names | ParameterType::Name, Value::String(word)) => {
                words.push(word.clone())
            }
            (ParameterType::Names, Value::Array(items)) if items.iter().all(Value::is_string) => {
                words.extend(items.iter().filter_map(Value::as_str).map(str::to_owned));
            }
            (ParameterType::Names, _) => {
                return Err(invalid_arguments_error(
                    parameters,
                    format!("{name} are given by name"),
                ));
            }
            (ParameterType::Name, _) => {
                return Err(invalid_arguments_error(
                    parameters,
                    format!("`{name}` needs a string"),
                ));
            }
        }
    }
    Ok(Arguments { names: words, namespace })
}

/// Builds an error whose hint shows the form of a valid call.
fn invalid_arguments_error(parameters: &[Parameter], problem: String) -> Failure {
    let example = parameters.iter().map(|Parameter { name, form, .. }| match form {
        ParameterType::Names => format!("\"{name}\": [\"NAME\"]"),
        ParameterType::Name | ParameterType::Namespace => {
            format!("\"{name}\": \"{}\"", name.to_uppercase())
        }
    });
    let hint = format!("call this tool with {{{}}}", example.collect::<Vec<_>>().join(", "));
    Failure::usage(problem, Some(hint))
}
