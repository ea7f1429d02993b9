//! Checks for webhooks, APIs and Services that lose their endpoints.
//!
//! `outage` determines whether a backend goes down, and for how long. `webhooks`, `evictions` and
//! `services` turn that into findings, with the grading and wording that they share in `report`.
//! `rows` lists the same outages for the document's table.

mod evictions;
mod outage;
mod report;
mod rows;
mod services;
mod webhooks;

pub(crate) use outage::backend_outage;
pub(crate) use rows::outage_rows;

use super::DrainCheck;

pub(super) const CHECKS: &[DrainCheck] = &[
    webhooks::check_webhooks,
    evictions::check_blocked_evictions,
    evictions::check_eviction_policies,
    services::check_api_services,
    services::check_conversion_webhooks,
    services::check_services,
];
