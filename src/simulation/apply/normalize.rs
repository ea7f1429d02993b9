//! Brings JSON specs into the form in which the API server stores them, so that they can be
//! compared.

use serde_json::Value;

use crate::cluster::objects::{QuantityText, from_json};
use crate::kubernetes::quantity::Quantity;

/// Returns a spec without default values and with canonical quantities, so that two specs are equal
/// if the API server would store the same.
pub(crate) fn normalize_spec(value: &Value) -> Value {
    match value {
        Value::Array(list) => list.iter().map(normalize_spec).collect(),
        Value::Object(fields) => {
            let set = fields.iter().filter(|(field, value)| !is_default(field, value));
            let canonical = set.map(|(field, value)| match (field.as_str(), value.as_object()) {
                ("requests" | "limits" | "overhead", Some(amounts)) => {
                    let amounts = amounts
                        .iter()
                        .map(|(name, it)| (name, format!("{:?}", parse_quantity(it))));
                    (field, amounts.collect())
                }
                // Older snapshots lack the server. The template's digest shows a change of it.
                ("nfs", Some(_)) => (field, Value::Null),
                _ => (field, normalize_spec(value)),
            });
            canonical.collect()
        }
        scalar => scalar.clone(),
    }
}

fn is_default(field: &str, value: &Value) -> bool {
    match field {
        "protocol" => value == "TCP",
        "failureThreshold" => value == 3,
        "periodSeconds" => value == 10,
        "restartPolicy" => value == "Always",
        "schedulerName" => value == "default-scheduler",
        "terminationGracePeriodSeconds" => value == 30,
        "podManagementPolicy" => value == "OrderedReady",
        _ => false,
    }
}

/// Parses a JSON string or number as a quantity.
pub(crate) fn parse_quantity(value: &Value) -> Option<Quantity> {
    Quantity::try_from(&from_json::<QuantityText>(value).ok()?).ok()
}
