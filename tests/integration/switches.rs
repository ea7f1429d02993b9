//! Checks how the switches of the tests are read, and that each is documented.

use crate::support::switches::{means_on, parse_seeds};

#[test]
fn zero_and_empty_mean_off() {
    assert_eq!(["", "0", "1", "0..0"].map(means_on), [false, false, true, true]);
}

#[test]
fn seeds_are_numbers_and_inclusive_ranges() {
    assert_eq!(parse_seeds("7, 10..12"), Some(vec![7, 10, 11, 12]));
    for wrong in ["x", "1..", "3..1", "1,,2"] {
        assert_eq!(parse_seeds(wrong), None, "{wrong}");
    }
}

#[test]
fn the_readme_lists_every_switch() {
    let definitions = include_str!("../support/switches.rs").split("= Switch(\"").skip(1);
    let defined: Vec<&str> = definitions.filter_map(|rest| rest.split('"').next()).collect();

    let (_, table) = include_str!("../README.md").split_once("## Switches").unwrap();
    let rows = table.lines().take_while(|line| !line.starts_with('#'));
    let listed: Vec<&str> =
        rows.filter_map(|row| row.strip_prefix("| `")?.split('=').next()).collect();

    assert_eq!(listed, defined);
}
