//! The protobuf wire format (protobuf.dev/programming-guides/encoding).

use serde::de::Error as _;
use serde::de::value::Error;

/// The raw value of a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Payload<'de> {
    /// A varint: an integer or a boolean.
    Number(u64),
    /// A string, a message or a fixed-width number.
    Bytes(&'de [u8]),
}

/// Consumes a varint. Returns `None` if it is incomplete or longer than ten bytes.
#[inline]
pub(crate) fn read_varint(bytes: &mut &[u8]) -> Option<u64> {
    let mut number = 0;
    for (index, byte) in bytes.iter().take(10).enumerate() {
        number |= u64::from(byte & 0x7f) << (7 * index);
        if *byte < 0x80 {
            *bytes = &bytes[index + 1..];
            return Some(number);
        }
    }
    None
}

/// Consumes one field, and returns its number and value. Returns `None` and consumes nothing if the
/// field is incomplete.
#[inline]
pub(crate) fn try_read_field<'de>(
    bytes: &mut &'de [u8],
) -> Result<Option<(u32, Payload<'de>)>, Error> {
    let mut rest = *bytes;
    let Some(key) = read_varint(&mut rest) else { return Ok(None) };
    let id = u32::try_from(key >> 3).map_err(Error::custom)?;
    let length = match key & 7 {
        0 => {
            let value = read_varint(&mut rest);
            if value.is_some() {
                *bytes = rest;
            }
            return Ok(value.map(|value| (id, Payload::Number(value))));
        }
        1 => Some(8),
        2 => read_varint(&mut rest),
        5 => Some(4),
        other => return Err(Error::custom(format!("a field has the unknown wire type {other}"))),
    };
    let length = length.map(|length| usize::try_from(length).unwrap_or(usize::MAX));
    let Some((payload, rest)) = length.and_then(|length| rest.split_at_checked(length)) else {
        return Ok(None);
    };
    *bytes = rest;
    Ok(Some((id, Payload::Bytes(payload))))
}

/// Consumes one field, and fails if it is incomplete.
#[inline]
pub(crate) fn read_field<'de>(bytes: &mut &'de [u8]) -> Result<(u32, Payload<'de>), Error> {
    try_read_field(bytes)?.ok_or_else(|| Error::custom("a field is cut off"))
}
