//! Renders `-o prometheus`: metrics for alerting, in the Prometheus text format.
//!
//! Each node has one series for its verdict, one for its drain outcome, and one for each code that
//! decides the verdict. Cardinality is bounded by nodes times codes, regardless of the number of
//! pods.

use std::collections::BTreeMap;
use std::io::{self, Write};

use jiff::Timestamp;

use crate::document::audit::Audit;
use crate::document::codes::Code;
use crate::document::each::PerNodePreflights;
use crate::document::finding::{Finding, Verdict};
use crate::document::header::Header;
use crate::document::node_failure::{FailureSummary, NodeFailures};
use crate::document::stuck::StuckNodes;
use crate::document::verify::Verification;
use crate::text::escape;

/// A gauge with its series.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gauge {
    name: &'static str,
    help: &'static str,
    series: Vec<Series>,
}

/// One sample: its labels and its value.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Series {
    labels: Vec<(&'static str, String)>,
    value: i64,
}

/// Returns the metrics for `drain-preflight --each`.
pub(crate) fn drain_metrics(doc: &PerNodePreflights) -> Vec<Gauge> {
    let rows = || doc.nodes.iter();
    let verdict = |node: &str| rows().find(|row| row.node == node).map(|row| row.verdict);
    vec![
        Gauge {
            name: "gpustack_ha_drain_verdict",
            help: "Verdict on draining the node alone, as a label.",
            series: rows()
                .map(|row| {
                    unit_series([("node", row.node.as_str()), ("verdict", row.verdict.as_str())])
                })
                .collect(),
        },
        Gauge {
            name: "gpustack_ha_drain_outcome",
            help: "How kubectl drain of the node alone ends in the worst case, and whether it \
                always does.",
            series: rows()
                .map(|row| {
                    unit_series([
                        ("node", row.node.as_str()),
                        ("outcome", row.outcome.as_str()),
                        ("certainty", row.certainty.as_str()),
                    ])
                })
                .collect(),
        },
        Gauge {
            name: "gpustack_ha_drain_cause",
            help: "How many objects give the node its verdict for this reason. The labels name \
                the first.",
            series: cause_series(&doc.findings, |finding| verdict(finding.node.as_deref()?)),
        },
        read_time_metric("drain-preflight", &doc.header),
    ]
}

/// Returns the metrics for `node-failure --each` and `--each-zone`.
pub(crate) fn failure_metrics(doc: &NodeFailures) -> Vec<Gauge> {
    let rows = || doc.failures.iter();
    let lasting = rows().map(|row| {
        let down = row.workloads.iter().filter(|workload| workload.stays_down());
        failure_series(row, i64::try_from(down.count()).unwrap_or(i64::MAX))
    });
    let temporary = rows().map(|row| {
        let downtimes = row.workloads.iter().filter_map(|workload| workload.downtime_seconds);
        failure_series(row, downtimes.max().map_or(0, |longest| longest.most.into()))
    });
    let verdicts = rows().map(|row| {
        let mut series = failure_series(row, 1);
        series.labels.push(("verdict", row.verdict.as_str().to_owned()));
        series
    });
    vec![
        Gauge {
            name: "gpustack_ha_failure_verdict",
            help: "Verdict on the failure of the node or zone alone, as a label.",
            series: verdicts.collect(),
        },
        Gauge {
            name: "gpustack_ha_failure_workloads_down",
            help: "How many workloads may stay without a Ready pod if the node or zone fails.",
            series: lasting.collect(),
        },
        Gauge {
            name: "gpustack_ha_failure_downtime_seconds",
            help: "The longest outage that ends by itself if the node or zone fails.",
            series: temporary.collect(),
        },
        read_time_metric("node-failure", &doc.header),
    ]
}

fn failure_series(row: &FailureSummary, value: i64) -> Series {
    let label = if row.zone.is_some() { "zone" } else { "node" };
    Series { labels: vec![(label, row.name().to_owned())], value }
}

/// Returns the metrics for `audit`.
pub(crate) fn audit_metrics(doc: &Audit) -> Vec<Gauge> {
    let events = ["drain", "rollout", "nodeFailure"].into_iter().enumerate();
    let counts = events.flat_map(|(column, event)| {
        [Verdict::Safe, Verdict::AtRisk, Verdict::Unknown, Verdict::Unsafe].map(|verdict| {
            let rows = doc.workloads.iter().filter(|row| row.cells[column].verdict() == verdict);
            let value = i64::try_from(rows.count()).unwrap_or(i64::MAX);
            Series { value, ..unit_series([("event", event), ("verdict", verdict.as_str())]) }
        })
    });
    vec![
        Gauge {
            name: "gpustack_ha_audit_verdict",
            help: "Verdict of audit, as a label.",
            series: vec![unit_series([("verdict", doc.findings.verdict().as_str())])],
        },
        Gauge {
            name: "gpustack_ha_audit_workloads",
            help: "How many workloads have this verdict in this kind of event.",
            series: counts.collect(),
        },
        Gauge {
            name: "gpustack_ha_audit_cause",
            help: "How many objects give audit its verdict for this reason. The labels name the first.",
            series: cause_series(&doc.findings, |_| Some(doc.findings.verdict())),
        },
        broken_metric("audit", &doc.findings),
        read_time_metric("audit", &doc.header),
    ]
}

/// Returns the metrics for `stuck`.
pub(crate) fn stuck_metrics(doc: &StuckNodes) -> Vec<Gauge> {
    let series = doc.nodes.iter().map(|node| {
        let (state, by) = (node.state.as_str(), node.by.unwrap_or_default());
        unit_series([("node", node.node.as_str()), ("state", state), ("by", by)])
    });
    vec![
        Gauge {
            name: "gpustack_ha_node_held",
            help: "A node that is cordoned, being drained or deleted; how far that is, and who \
                does it, as labels.",
            series: series.collect(),
        },
        read_time_metric("stuck", &doc.header),
    ]
}

/// Returns the metrics for `verify`.
pub(crate) fn verify_metrics(doc: &Verification) -> Vec<Gauge> {
    let survives = doc
        .survives_any_node
        .map(|survives| Series { labels: Vec::new(), value: i64::from(survives) });
    vec![
        Gauge {
            name: "gpustack_ha_verify_verdict",
            help: "Verdict of verify, as a label.",
            series: vec![unit_series([("verdict", doc.findings.verdict().as_str())])],
        },
        Gauge {
            name: "gpustack_ha_verify_survives_any_node",
            help: "Whether the installation survives the loss of any one node. Absent where \
                that is not known.",
            series: survives.into_iter().collect(),
        },
        Gauge {
            name: "gpustack_ha_verify_cause",
            help: "How many objects give verify its verdict for this reason. The labels name \
                the first.",
            series: cause_series(&doc.findings, |_| Some(doc.findings.verdict())),
        },
        broken_metric("verify", &doc.findings),
        read_time_metric("verify", &doc.header),
    ]
}

/// Counts what is broken now, whether or not it decides the verdict.
fn broken_metric(command: &str, findings: &[Finding]) -> Gauge {
    let mut series = BTreeMap::new();
    for finding in
        findings.iter().filter(|finding| finding.is_present() && finding.affects_verdict())
    {
        let Some(cause) = finding.cause else { continue };
        let entry = series.entry((finding.code, cause, finding.severity)).or_insert_with(|| {
            let mut first = empty_cause_series(finding);
            let labels = [
                ("command", command),
                ("cause", cause.as_str()),
                ("severity", finding.severity.as_str()),
            ];
            first.labels.extend(unit_series(labels).labels);
            first
        });
        entry.value += 1;
    }
    Gauge {
        name: "gpustack_ha_broken",
        help: "How many objects are broken now, by code and cause. The labels name the first.",
        series: series.into_values().collect(),
    }
}

/// Returns one series per node and code, counting the findings that are as severe as the verdict.
fn cause_series(
    findings: &[Finding],
    verdict: impl Fn(&Finding) -> Option<Verdict>,
) -> Vec<Series> {
    let mut series: BTreeMap<(Option<&str>, Code), Series> = BTreeMap::new();
    for finding in findings.iter().filter(|finding| finding.affects_verdict()) {
        let decides =
            verdict(finding).is_some_and(|verdict| verdict.as_str() == finding.severity.as_str());
        if !decides {
            continue;
        }
        let key = (finding.node.as_deref(), finding.code);
        series.entry(key).or_insert_with(|| empty_cause_series(finding)).value += 1;
    }
    series.into_values().collect()
}

/// Creates a series with the labels of a finding and a count of zero.
fn empty_cause_series(finding: &Finding) -> Series {
    let object = &finding.object;
    let node = finding.node.iter().map(|node| ("node", node.clone()));
    let rest = [
        ("code", finding.code.as_str().to_owned()),
        ("namespace", object.namespace.clone().unwrap_or_default()),
        ("object", format!("{}/{}", object.kind.to_lowercase(), object.name)),
    ];
    Series { labels: node.chain(rest).collect(), value: 0 }
}

/// Returns the time at which the cluster was read, so that alerts can detect stale data. The
/// label keeps the series of two commands apart when node-exporter merges their files.
fn read_time_metric(command: &str, header: &Header) -> Gauge {
    let time = header.observed_at.as_ref().and_then(|time| time.parse::<Timestamp>().ok());
    let series =
        time.map(|time| Series { value: time.as_second(), ..unit_series([("command", command)]) });
    Gauge {
        name: "gpustack_ha_read_timestamp_seconds",
        help: "When the cluster was read.",
        series: series.into_iter().collect(),
    }
}

fn unit_series<const LABELS: usize>(labels: [(&'static str, &str); LABELS]) -> Series {
    Series { labels: labels.map(|(name, value)| (name, value.to_owned())).to_vec(), value: 1 }
}

/// Writes the metrics that have at least one series (`prometheus/docs`,
/// `content/docs/instrumenting/exposition_formats.md`).
///
/// # Errors
/// Fails if writing to `out` fails.
pub(crate) fn write(metrics: &[Gauge], out: &mut dyn Write) -> io::Result<()> {
    for Gauge { name, help, series } in metrics.iter().filter(|metric| !metric.series.is_empty()) {
        writeln!(out, "# HELP {name} {help}\n# TYPE {name} gauge")?;
        for Series { labels, value } in series {
            let labels: Vec<String> = labels
                .iter()
                .map(|(name, value)| format!("{name}=\"{}\"", escape_label(value)))
                .collect();
            let labels =
                if labels.is_empty() { String::new() } else { format!("{{{}}}", labels.join(",")) };
            writeln!(out, "{name}{labels} {value}")?;
        }
    }
    Ok(())
}

/// Escapes a label value so that it cannot end the label or control a terminal.
fn escape_label(value: &str) -> String {
    escape(value, false).replace('\\', "\\\\").replace('"', "\\\"")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::{new_finding, object_ref};
    use crate::document::finding::Certainty;
    use crate::document::finding::Severity;

    fn render(metrics: &[Gauge]) -> String {
        let mut out = Vec::new();
        write(metrics, &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    fn finding_on(node: &str, name: &str, severity: Severity) -> Finding {
        let object = object_ref("Deployment", "shop", name);
        let mut finding =
            new_finding(Code::SingleReplica, severity, Certainty::Certain, object, "it goes");
        finding.node = Some(node.to_owned());
        finding
    }

    #[test]
    fn there_is_one_series_for_each_node_and_code() {
        let mut accepted = finding_on("n2", "c", Severity::AtRisk);
        accepted.accepted = true;
        let findings = [
            finding_on("n1", "a", Severity::AtRisk),
            finding_on("n1", "b", Severity::AtRisk),
            finding_on("n2", "a", Severity::AtRisk),
            finding_on("n2", "d", Severity::Unsafe),
            accepted,
        ];
        let verdict = |finding: &Finding| match finding.node.as_deref() {
            Some("n1") => Some(Verdict::AtRisk),
            _ => Some(Verdict::Unsafe),
        };
        let series = cause_series(&findings, verdict);
        let metric = Gauge { name: "cause", help: "Why.", series };
        assert_eq!(
            render(&[metric]),
            "# HELP cause Why.\n# TYPE cause gauge\n\
             cause{node=\"n1\",code=\"single-replica\",namespace=\"shop\",object=\"deployment/a\"} 2\n\
             cause{node=\"n2\",code=\"single-replica\",namespace=\"shop\",object=\"deployment/d\"} 1\n"
        );
    }

    #[test]
    fn label_values_are_escaped() {
        let series = vec![unit_series([("node", "a\"} 1\nother{x=\"\\")])];
        let lines = render(&[Gauge { name: "m", help: "", series }]);
        assert_eq!(lines.lines().last(), Some("m{node=\"a\\\"} 1\\\\u{a}other{x=\\\"\\\\\"} 1"));
    }

    #[test]
    fn a_metric_without_series_is_left_out() {
        assert_eq!(render(&[Gauge { name: "m", help: "", series: vec![] }]), "");
    }
}
