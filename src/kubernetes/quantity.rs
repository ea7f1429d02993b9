//! Resource quantities (`k8s.io/apimachinery/pkg/api/resource/quantity.go`, `suffix.go`).

use smallvec::SmallVec;

use crate::cluster::objects::QuantityText;

const NANOS_PER_UNIT: i128 = 1_000_000_000;

/// Largest representable amount. Upstream uses 64 bits and caps binary quantities at this value.
/// Real quantities are far smaller.
const MAX_NANOS: i128 = i64::MAX as i128 * NANOS_PER_UNIT;

/// A resource amount, in billionths of its unit (cores, bytes or items).
///
/// As upstream, finer amounts are rounded away from zero. Amounts above 2⁶³−1 units are capped.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Quantity(i128);

/// The error for text that is not a valid quantity.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("`{0}` is not a resource quantity")]
pub struct QuantityError(pub String);

impl Quantity {
    /// Returns the amount in whole units, rounded up (`Value`).
    pub fn value(self) -> i128 {
        div_away_from_zero(self.0, NANOS_PER_UNIT)
    }

    /// Returns the amount in thousandths, rounded up (`MilliValue`).
    pub(crate) fn milli(self) -> i128 {
        div_away_from_zero(self.0, NANOS_PER_UNIT / 1000)
    }

    /// Adds two quantities, saturating.
    #[must_use]
    pub fn plus(self, other: Self) -> Self {
        Self(self.0.saturating_add(other.0).clamp(-MAX_NANOS, MAX_NANOS))
    }

    /// Subtracts a quantity, saturating.
    #[must_use]
    pub(crate) fn minus(self, other: Self) -> Self {
        self.plus(Self(-other.0))
    }

    /// One unit.
    pub(crate) const ONE: Self = Self(NANOS_PER_UNIT);

    /// Multiplies a quantity, saturating.
    #[must_use]
    pub(crate) fn times(self, factor: usize) -> Self {
        let factor = i128::try_from(factor).unwrap_or(i128::MAX);
        Self(self.0.saturating_mul(factor).clamp(-MAX_NANOS, MAX_NANOS))
    }
}

impl std::fmt::Display for Quantity {
    /// Formats whole amounts with the largest exact binary suffix, and fractional amounts with the
    /// largest exact decimal suffix.
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if self.0 % NANOS_PER_UNIT != 0 {
            let fractions = [(NANOS_PER_UNIT / 1000, "m"), (NANOS_PER_UNIT / 1_000_000, "u")];
            let exact = fractions.into_iter().find(|(unit, _)| self.0 % unit == 0);
            let (unit, suffix) = exact.unwrap_or((1, "n"));
            return write!(formatter, "{}{suffix}", self.0 / unit);
        }
        let whole = self.0 / NANOS_PER_UNIT;
        let (power, suffix) = [(30, "Gi"), (20, "Mi"), (10, "Ki")]
            .into_iter()
            .find(|(power, _)| whole != 0 && whole % (1_i128 << power) == 0)
            .unwrap_or((0, ""));
        write!(formatter, "{}{suffix}", whole >> power)
    }
}

/// Divides, rounding away from zero.
fn div_away_from_zero(amount: i128, unit: i128) -> i128 {
    amount / unit + if amount % unit == 0 { 0 } else { amount.signum() }
}

/// The multiplier of a suffix, as a power of ten or of two.
enum Factor {
    Ten(i64),
    Two(u32),
}

fn suffix_factor(suffix: &str) -> Option<Factor> {
    Some(match suffix {
        "n" => Factor::Ten(-9),
        "u" => Factor::Ten(-6),
        "m" => Factor::Ten(-3),
        "" => Factor::Ten(0),
        "k" => Factor::Ten(3),
        "M" => Factor::Ten(6),
        "G" => Factor::Ten(9),
        "T" => Factor::Ten(12),
        "P" => Factor::Ten(15),
        "E" => Factor::Ten(18),
        "Ki" => Factor::Two(10),
        "Mi" => Factor::Two(20),
        "Gi" => Factor::Two(30),
        "Ti" => Factor::Two(40),
        "Pi" => Factor::Two(50),
        "Ei" => Factor::Two(60),
        _ => Factor::Ten(suffix.strip_prefix(['e', 'E'])?.parse().ok()?),
    })
}

impl std::str::FromStr for Quantity {
    type Err = QuantityError;

    fn from_str(text: &str) -> Result<Self, QuantityError> {
        parse(text).ok_or_else(|| QuantityError(text.to_owned()))
    }
}

impl TryFrom<&QuantityText> for Quantity {
    type Error = QuantityError;

    fn try_from(text: &QuantityText) -> Result<Self, QuantityError> {
        text.0.parse()
    }
}

fn parse(text: &str) -> Option<Quantity> {
    let (negative, rest) = match text.as_bytes().first()? {
        b'-' => (true, &text[1..]),
        b'+' => (false, &text[1..]),
        _ => (false, text),
    };
    let digits_end =
        |text: &str| text.find(|character: char| !character.is_ascii_digit()).unwrap_or(text.len());
    let (whole, rest) = rest.split_at(digits_end(rest));
    let (fraction, suffix) = match rest.strip_prefix('.') {
        Some(rest) => rest.split_at(digits_end(rest)),
        None => ("", rest),
    };
    if whole.is_empty() && fraction.is_empty() {
        return None;
    }
    let (shift, multiplier) = match suffix_factor(suffix)? {
        Factor::Ten(exponent) => (exponent, 1),
        Factor::Two(exponent) => (0, 1_i128 << exponent),
    };
    let digits: SmallVec<i128, 12> =
        whole.bytes().chain(fraction.bytes()).map(|digit| i128::from(digit - b'0')).collect();
    let point = shift.saturating_add(i64::try_from(whole.len()).ok()?);
    let magnitude = scale_digits(&digits, point, multiplier * NANOS_PER_UNIT);
    Some(Quantity(if negative { -magnitude } else { magnitude }))
}

/// Computes `0.digits` × 10^`point` × `unit`, rounded up and capped at [`MAX_NANOS`].
fn scale_digits(digits: &[i128], point: i64, unit: i128) -> i128 {
    // Beyond this many powers of ten, the result is already capped or fully rounded.
    const MAX_EXPONENT: usize = 64;
    let whole_digits =
        usize::try_from(point).unwrap_or(0).min(digits.len().saturating_add(MAX_EXPONENT));
    let mut whole: i128 = 0;
    for index in 0..whole_digits {
        whole = (whole * 10 + digits.get(index).unwrap_or(&0)).min(MAX_NANOS);
    }
    // Truncating at each digit from the right equals truncating once. Any remainder means that the
    // result is inexact and must be rounded up.
    let leading_zeros =
        usize::try_from(point.min(0).unsigned_abs()).unwrap_or(MAX_EXPONENT).min(MAX_EXPONENT);
    let mut fraction: i128 = 0;
    let mut inexact = false;
    for digit in
        digits.iter().skip(whole_digits).rev().chain(std::iter::repeat_n(&0, leading_zeros))
    {
        let sum = fraction + digit * unit;
        inexact |= sum % 10 != 0;
        fraction = sum / 10;
    }
    whole.saturating_mul(unit).saturating_add(fraction + i128::from(inexact)).min(MAX_NANOS)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn nano(text: &str) -> i128 {
        text.parse::<Quantity>().unwrap().0
    }

    #[test]
    fn displays_with_the_largest_exact_suffix() {
        for (text, shown) in [
            ("0", "0"),
            ("3", "3"),
            ("1500m", "1500m"),
            ("0.5", "500m"),
            ("1536Mi", "1536Mi"),
            ("2048Mi", "2Gi"),
            ("-1", "-1"),
            ("1k", "1000"),
            ("0.11005", "110050u"),
            ("0.1n", "1n"),
        ] {
            assert_eq!(text.parse::<Quantity>().unwrap().to_string(), shown);
        }
        let two = Quantity::ONE.plus(Quantity::ONE);
        assert_eq!(two.minus(Quantity::ONE), Quantity::ONE);
    }

    #[test]
    fn parses_every_notation() {
        for (text, expected) in [
            ("0", 0),
            ("1", NANOS_PER_UNIT),
            ("+1", NANOS_PER_UNIT),
            ("-1.5", -3 * NANOS_PER_UNIT / 2),
            ("100m", NANOS_PER_UNIT / 10),
            ("1500u", 1_500_000),
            ("7n", 7),
            (".5", NANOS_PER_UNIT / 2),
            ("5.", 5 * NANOS_PER_UNIT),
            ("0.1n", 1),
            ("-0.1n", -1),
            ("2k", 2000 * NANOS_PER_UNIT),
            ("2Ki", 2048 * NANOS_PER_UNIT),
            ("1.5Gi", 1536 * 1024 * 1024 * NANOS_PER_UNIT),
            ("0.5Mi", 512 * 1024 * NANOS_PER_UNIT),
            ("1E", 1_000_000_000_000_000_000 * NANOS_PER_UNIT),
            ("1E3", 1000 * NANOS_PER_UNIT),
            ("12e6", 12_000_000 * NANOS_PER_UNIT),
            ("12e-3", NANOS_PER_UNIT * 12 / 1000),
            ("1e+2", 100 * NANOS_PER_UNIT),
            ("1.0000000000000000000000000000000000000000000000000000000000", NANOS_PER_UNIT),
            (
                "100000000000000.000000000000000000000000000000000000000000",
                100_000_000_000_000 * NANOS_PER_UNIT,
            ),
            ("1e-9999999999", 1),
            ("0e9999999999", 0),
            ("9Ei", MAX_NANOS),
            ("1e9999999999", MAX_NANOS),
            ("99999999999999999999999999999999999999999999999999", MAX_NANOS),
            ("3.3Ei", 3_804_640_965_202_595_020_800_000_000),
        ] {
            assert_eq!(nano(text), expected, "{text}");
        }
    }

    #[test]
    fn rounds_up() {
        for (text, value, milli) in [
            ("1", 1, 1000),
            ("1m", 1, 1),
            ("100u", 1, 1),
            ("1500m", 2, 1500),
            ("1.0001", 2, 1001),
            ("0", 0, 0),
        ] {
            let quantity: Quantity = text.parse().unwrap();
            assert_eq!((quantity.value(), quantity.milli()), (value, milli), "{text}");
        }
    }

    #[test]
    fn rejects_invalid_text() {
        for text in [
            "", "+", "m", ".", "1.1.M", "1+1.0M", "0.1mi", "aoeu", ".5i", "1i", "-3.01e-", "1 ",
            " 1", "1Mi ", "1ki", "1K", "é", "1é", "--1", "0x1",
        ] {
            assert!(text.parse::<Quantity>().is_err(), "{text:?}");
        }
    }

    proptest! {
        #[test]
        fn never_panics(text in "\\PC*") {
            let _ = text.parse::<Quantity>();
        }

        #[test]
        fn suffixes_agree(number in 0_u32.., exponent in 0_usize..6) {
            let decimal = ["k", "M", "G", "T", "P", "E"][exponent];
            prop_assert_eq!(nano(&format!("{number}{decimal}")), nano(&format!("{number}e{}", 3 * (exponent + 1))));
            prop_assert_eq!(nano(&format!("{number}{decimal}")), nano(&format!("{number}{}", "000".repeat(exponent + 1))));
            let binary = ["Ki", "Mi", "Gi", "Ti", "Pi", "Ei"][exponent];
            let expected = (i128::from(number) << (10 * (exponent + 1))) * NANOS_PER_UNIT;
            prop_assert_eq!(nano(&format!("{number}{binary}")), expected.min(MAX_NANOS));
        }

        #[test]
        fn fractions_are_exact(number in 0_u64..1_000_000_000_000, places in 0_usize..12) {
            let text = format!("{number:0>width$}", width = places + 1);
            let (whole, fraction) = text.split_at(text.len() - places);
            let unit = 10_i128.pow(u32::try_from(places).unwrap());
            let expected = (i128::from(number) * NANOS_PER_UNIT + unit - 1) / unit;
            prop_assert_eq!(nano(&format!("{whole}.{fraction}")), expected);
            prop_assert_eq!(nano(&format!("-{whole}.{fraction}")), -expected);
        }

        #[test]
        fn value_covers_the_amount(amount in -MAX_NANOS..=MAX_NANOS) {
            let quantity = Quantity(amount);
            prop_assert!(quantity.value().abs() * NANOS_PER_UNIT >= amount.abs());
            prop_assert!((quantity.value().abs() - 1) * NANOS_PER_UNIT < amount.abs() || amount == 0);
        }
    }
}
