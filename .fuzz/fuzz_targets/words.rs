//! Fuzzes the parsers of text from clusters and users: quantities, selectors and Lease holder
//! identities. Also checks that text is escaped for the terminal.
#![no_main]

use gpustack_ha::kubernetes::quantity::Quantity;
use gpustack_ha::kubernetes::{leases, selectors};
use gpustack_ha::text::escape;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|text: &str| {
    if let Ok(quantity) = text.parse::<Quantity>() {
        assert_eq!(quantity.to_string().parse::<Quantity>().ok(), Some(quantity), "{text:?}");
    }
    if let Ok(selector) = selectors::parse(text) {
        let _ = selectors::matches(&selector, &[("app".to_owned(), text.to_owned())].into());
    }
    let _ = leases::sanitize_name(text);
    let shown = escape(text, false);
    assert!(!shown.chars().any(char::is_control), "{text:?}");
});
