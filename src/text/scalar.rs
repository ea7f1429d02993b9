//! Resolves plain YAML scalars as Helm does. Helm follows YAML 1.1, where `yes` is true and `010`
//! is 8 (`sigs.k8s.io/yaml/goyaml.v2/resolve.go`).

/// The value of a plain (unquoted) scalar.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Scalar {
    Null,
    /// A boolean.
    Bool(bool),
    Number(f64),
    /// A string.
    Text(String),
}

/// Resolves a plain scalar to its type and value.
pub(crate) fn resolve(text: &str) -> Scalar {
    match text {
        "" | "~" | "null" | "Null" | "NULL" => Scalar::Null,
        "y" | "Y" | "yes" | "Yes" | "YES" | "true" | "True" | "TRUE" | "on" | "On" | "ON" => {
            Scalar::Bool(true)
        }
        "n" | "N" | "no" | "No" | "NO" | "false" | "False" | "FALSE" | "off" | "Off" | "OFF" => {
            Scalar::Bool(false)
        }
        _ => parse_number(text).map_or_else(|| Scalar::Text(text.to_owned()), Scalar::Number),
    }
}

/// Parses a YAML 1.1 number. Underscores are ignored, and a leading 0 means octal unless the number
/// contains an 8 or a 9.
fn parse_number(text: &str) -> Option<f64> {
    if !text.starts_with(|first: char| first.is_ascii_digit() || "+-.".contains(first)) {
        return None;
    }
    let plain = text.replace('_', "");
    let (sign, digits) = match plain.strip_prefix('-') {
        Some(rest) => (-1.0, rest),
        None => (1.0, plain.trim_prefix('+')),
    };
    let lower = digits.to_ascii_lowercase();
    let (radix, body) = match lower.as_bytes() {
        [b'0', b'x', ..] => (16, &lower[2..]),
        [b'0', b'o', ..] => (8, &lower[2..]),
        [b'0', b'b', ..] => (2, &lower[2..]),
        [b'0', _, ..] => (8, &lower[1..]),
        _ => (10, lower.as_str()),
    };
    let whole = body.bytes().all(|byte| byte.is_ascii_alphanumeric());
    if let Some(value) = whole.then(|| u64::from_str_radix(body, radix).ok()).flatten() {
        // Counts in values files are far below the range in which `f64` loses precision.
        #[expect(clippy::cast_precision_loss)]
        return Some(sign * value as f64);
    }
    let float = digits.bytes().all(|byte| byte.is_ascii_digit() || b".eE+-".contains(&byte))
        && digits.contains(|c: char| c.is_ascii_digit());
    float.then(|| digits.parse::<f64>().ok()).flatten().map(|value| sign * value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn resolves_yaml_1_1_scalars() {
        for (text, value) in [
            ("3", 3.0),
            ("0x3", 3.0),
            ("03", 3.0),
            ("010", 8.0),
            ("08", 8.0),
            ("1_0", 10.0),
            ("3.0", 3.0),
            ("-1", -1.0),
            ("+2", 2.0),
            ("1e1", 10.0),
            (".5", 0.5),
        ] {
            assert_eq!(resolve(text), Scalar::Number(value), "{text}");
        }
        for text in ["yes", "On", "y", "TRUE"] {
            assert_eq!(resolve(text), Scalar::Bool(true), "{text}");
        }
        for text in ["no", "off", "N", "false"] {
            assert_eq!(resolve(text), Scalar::Bool(false), "{text}");
        }
        for text in ["", "~", "null"] {
            assert_eq!(resolve(text), Scalar::Null, "{text}");
        }
        for text in ["50%", "3x", "tRUE", "1.2.3", "-", "2001-12-14", "0x", "10.0.0.0/8"] {
            assert_eq!(resolve(text), Scalar::Text(text.to_owned()), "{text}");
        }
    }
}
