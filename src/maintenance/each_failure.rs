//! `node-failure --each` and `--each-zone`: evaluates several failures independently.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::checks::failure::{self, FailureOptions};
use crate::checks::present::starting;
use crate::checks::results;
use crate::cluster::snapshot::Snapshot;
use crate::document::accepted::accepted_findings;
use crate::document::audit::EventKind;
use crate::document::audit::Problem;
use crate::document::each::findings_for_summary;
use crate::document::finding::Finding;
use crate::document::findings::Findings;
use crate::document::header::Header;
use crate::document::kubectl::CommandBuilder;
use crate::document::node_failure::{FailureSummary, NodeFailures, Recovery, RecoveryCause};
use crate::document::risk::Risk;
use crate::fixes::FixContext;
use crate::kubernetes::node_lifecycle::zone_key;
use crate::remediation::proposed;
use crate::remediation::risks::causes::{self, EventInfo};
use crate::remediation::risks::text::Occasion;
use crate::simulation::independent::{combine_verdicts, evaluate_each};

/// Nodes that fail together.
#[derive(Clone, Debug)]
pub(crate) struct FailureDomain {
    zone: Option<String>,
    nodes: Vec<String>,
}

/// Returns one domain for each node.
pub(crate) fn failure_domain_per_node(nodes: Vec<String>) -> Vec<FailureDomain> {
    nodes.into_iter().map(|node| FailureDomain { zone: None, nodes: vec![node] }).collect()
}

/// Groups nodes by zone. Nodes without a zone label are left out.
pub(crate) fn failure_domain_per_zone(snapshot: &Snapshot, nodes: &[String]) -> Vec<FailureDomain> {
    let mut zones: BTreeMap<(&str, &str), Vec<String>> = BTreeMap::new();
    for node in nodes.iter().filter_map(|name| snapshot.nodes.find("", name)) {
        zones.entry(zone_key(node)).or_default().push(node.metadata.name.clone());
    }
    zones.retain(|(_, zone), _| !zone.is_empty());
    let names: BTreeSet<&str> = zones.keys().map(|(_, zone)| *zone).collect();
    let needs_region = names.len() < zones.len();
    let domains = zones.into_iter().map(|((region, zone), nodes)| {
        let zone = if needs_region { format!("{region}/{zone}") } else { zone.to_owned() };
        FailureDomain { zone: Some(zone), nodes }
    });
    domains.collect()
}

/// Evaluates the failure of each domain. Each row agrees with `node-failure` for its nodes.
pub(crate) fn assess(
    snapshot: &Snapshot,
    domains: &[FailureDomain],
    request: &FailureOptions<'_>,
) -> NodeFailures {
    let documents = evaluate_each(snapshot, domains, |baseline, domain| {
        let mut document = failure::assess(baseline, &domain.nodes, request);
        document.workloads.retain(|row| {
            row.goes_down()
                || row.recovery != Recovery::Automatic && row.cause != RecoveryCause::DaemonSet
        });
        document
    });
    let (verdict, provided) = combine_verdicts(
        documents.iter().map(|it| (it.findings.verdict(), it.header.provided.as_ref())),
    );
    let (mut failures, mut findings, mut not_assessed) = (Vec::new(), Vec::new(), BTreeSet::new());
    for (domain, document) in domains.iter().zip(documents) {
        let node = domain.nodes.first().and_then(|name| snapshot.nodes.find("", name));
        let node_zone = node.filter(|_| domain.zone.is_none()).map(|node| zone_key(node).1);
        failures.push(FailureSummary {
            node_zone: node_zone.filter(|zone| !zone.is_empty()).map(str::to_owned),
            zone: domain.zone.clone(),
            nodes: document.nodes,
            verdict: document.findings.verdict(),
            worst: Finding::most_severe(&document.findings).map(|finding| finding.message.clone()),
            accepted: accepted_findings(&document.findings).next().is_some(),
            workloads: document.workloads,
        });
        let node = domain.nodes.first().map_or("", String::as_str);
        let name = domain.zone.as_ref().map_or(node.to_owned(), |zone| format!("zone {zone}"));
        findings.extend(findings_for_summary(
            node,
            format!("if {name} fails, "),
            document.findings.into_vec(),
        ));
        not_assessed.extend(document.not_assessed);
    }
    failures.sort_by_cached_key(|row| {
        let lasting = row.workloads.iter().filter(|workload| workload.stays_down()).count();
        let down = row.workloads.iter().filter(|workload| workload.goes_down()).count();
        let harm = row.workloads.iter().map(|workload| workload.harm().class).max();
        Reverse((row.verdict, harm, lasting, down))
    });
    let findings = Findings::new(findings, &request.options.accept);
    let nodes: Vec<String> = domains.iter().flat_map(|domain| domain.nodes.clone()).collect();
    NodeFailures {
        risks: Vec::new(),
        header: Header {
            provided,
            still_starting: starting::on_nodes(snapshot, &nodes),
            ..results::build_header("NodeFailures", snapshot, request.install)
        },
        verdict,
        failures,
        findings,
        not_assessed: not_assessed.into_iter().collect(),
    }
}

/// Returns the risks of all failures.
pub(crate) fn risks(
    context: FixContext<'_>,
    document: &NodeFailures,
    kubectl: &CommandBuilder,
) -> Vec<Risk> {
    let mut by_node: BTreeMap<_, Vec<Finding>> = BTreeMap::new();
    document
        .findings
        .iter()
        .for_each(|it| by_node.entry(it.node.as_ref()).or_default().push(it.clone()));
    let problems = document.failures.iter().flat_map(|failure| {
        let findings = by_node.remove(&failure.nodes.first()).unwrap_or_default();
        causes::problems(
            context.snapshot,
            EventInfo::new(EventKind::NodeFailure, &failure.nodes),
            findings,
        )
    });
    let failures = BTreeMap::from_iter(document.failures.iter().map(|it| (it.nodes.first(), it)));
    let occasion = |problem: &Problem| {
        let failure = failures.get(&problem.node.as_ref())?;
        let unit = if failure.zone.is_some() { "zone " } else { "" };
        Some(format!("if {unit}{} fails", failure.name()))
    };
    proposed::risks_of_table(
        context,
        &Vec::from_iter(problems),
        Occasion::PerProblem(&occasion),
        kubectl,
    )
}
