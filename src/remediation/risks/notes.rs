//! Builds the risks of severity `info` about failed requests: one for each cause.

use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Finding, Severity};
use crate::document::requests;
use crate::document::risk::{Cause, Cure, Risk};

use super::causes::{self, EventInfo};

pub(crate) fn risks(snapshot: &Snapshot, event: EventInfo<'_>, findings: &[Finding]) -> Vec<Risk> {
    requests::CODES.iter().filter_map(|code| risk(snapshot, event, *code, findings)).collect()
}

fn risk(snapshot: &Snapshot, event: EventInfo<'_>, code: Code, all: &[Finding]) -> Option<Risk> {
    let own = all.iter().filter(|it| it.code == code && it.severity == Severity::Info);
    let mut own = Vec::from_iter(own.filter(|it| !it.accepted));
    own.sort_by_key(|it| it.is_minor);
    Some(Risk {
        cause: Cause::Other(code),
        severity: Severity::Info,
        text: requests::describe(&own)?,
        workloads: own.iter().map(|it| it.object.clone()).collect(),
        cure: Cure::from_remedy(own.first()?, &own.first()?.remedy),
        fixes: Vec::new(),
        problems: own.iter().map(|it| causes::problem(snapshot, event, (*it).clone())).collect(),
    })
}
