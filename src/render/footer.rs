//! The footer of an answer: what was assumed or not checked, and where the state came from.

use crate::document::codes::Code;
use crate::document::finding::{
    MissingPermission, NotAssessed, Severity, Verdict, describe_absent_kinds,
};
use crate::document::header::{Assumption, AssumptionBasis, Header};
use crate::document::phrasing::{join_clauses, pluralize, with_period};
use crate::document::statement::Statement;

use super::answer::Answer;

const MAX_JOINED_WIDTH: usize = 78;

impl Answer<'_> {
    /// Returns the gaps and the assumptions of the answer, and then its source with a command's hints.
    pub(super) fn footer(self, hints: impl IntoIterator<Item = String>) -> Vec<String> {
        let wide = self.options.wide;
        let (decisive, minor): (Vec<&NotAssessed>, Vec<&NotAssessed>) =
            self.not_assessed.iter().partition(|gap| gap.affects_verdict);
        let has_block = self.counted_risks().any(|risk| risk.code() == Some(Code::NotAssessed));

        let gaps = describe_gaps(decisive, wide).into_iter().skip(usize::from(has_block));
        let mut lines: Vec<String> =
            gaps.map(|gap| format!("Could not check {}, because {}", gap.what, gap.why)).collect();
        lines.extend(
            self.header
                .other_dead_nodes
                .iter()
                .map(|dead| format!("Something else is broken now: {dead}")),
        );
        if wide || self.verdict == Verdict::Safe {
            lines.extend(describe_gaps(minor, wide).iter().map(|gap| {
                format!("The verdict does not cover {}, because {}", gap.what, gap.why)
            }));
        }
        lines.extend(self.describe_assumptions());
        if wide && !self.findings.is_empty() {
            lines.push("`kubectl gpustack-ha explain CODE` describes a finding's code".to_owned());
        }

        // Short sentences share a line.
        let mut last = String::new();
        for sentence in describe_source(self.header, wide).into_iter().chain(hints) {
            if !last.is_empty() && last.len() + sentence.len() > MAX_JOINED_WIDTH {
                lines.push(std::mem::take(&mut last));
            }
            last = format!("{last} {}", with_period(&sentence)).trim_start().to_owned();
        }
        if !last.is_empty() {
            lines.push(last);
        }
        lines.iter().map(|line| with_period(line)).collect()
    }

    /// Names the cluster and the date, for a page that is read later and elsewhere.
    pub(super) fn name_cluster_and_date(self) -> Option<String> {
        let (date, time) = split_time(self.header.observed_at.as_ref()?)?;
        let cluster = &self.header.cluster;
        Some(match cluster.context.as_ref().or(cluster.server.as_ref()) {
            Some(name) => format!("Cluster {name}, on {date} at {time} UTC"),
            None => format!("Snapshot of {date} {time} UTC"),
        })
    }

    /// Words the risk that something was not checked. The footer has its other gaps.
    pub(super) fn describe_unknown(self) -> Option<Statement> {
        let decisive: Vec<_> = self.not_assessed.iter().filter(|gap| gap.affects_verdict).collect();
        let is_about_files = decisive.first()?.absent_kind.is_some();
        let Gap { what, why } = describe_gaps(decisive, self.options.wide).into_iter().next()?;
        let unchecked = format!("could not check {what}");
        let mut statement = match self.unknown {
            Some(effect) if is_about_files && !self.options.wide => {
                Statement::new(effect).because(why)
            }
            Some(effect) => Statement::new(effect).because(join_clauses(&[unchecked, why])),
            None => Statement::new(unchecked).because(why),
        };

        // The findings of an unknown answer may lack what happens in the best case.
        if let Some(provided) = &self.header.provided
            && let Some(harm) = &provided.why
            && provided.verdict != Verdict::Safe
            && self.counted_risks().all(|risk| risk.severity == Severity::Unknown)
        {
            statement.effect.push_str(&format!(". In the best case, {harm}"));
        }
        Some(statement)
    }

    /// Names the assumptions that could change the verdict.
    fn describe_assumptions(self) -> Vec<String> {
        let (wide, all) = (self.options.wide, &self.header.assumed);
        let given = all.iter().filter(|assumed| assumed.is_given());
        let changes = given.flat_map(|assumed| assumed.what.lines());
        let mut lines: Vec<String> =
            changes.map(|change| format!("This assumes the change `{change}`")).collect();

        let mut shown: Vec<&Assumption> = all.iter().collect();
        shown.retain(|assumed| match assumed.basis {
            AssumptionBasis::Given => false,
            AssumptionBasis::Minor => wide,
            AssumptionBasis::Unread => wide || self.verdict != Verdict::Unsafe,
            AssumptionBasis::FailedList | AssumptionBasis::Unknowable => true,
        });
        // The verdict is open anyway, and a full snapshot ends these assumptions, too.
        let mut omitted = 0;
        if !wide && self.verdict == Verdict::Unknown {
            omitted = shown.split_off(shown.len().min(1)).len();
        }

        lines.extend(shown.iter().map(|Assumption { what, why, basis }| match basis {
            AssumptionBasis::FailedList => format!("This assumes that {what} ({why})"),
            _ => format!("This assumes that {what}"),
        }));
        if let (1.., Some(last)) = (omitted, lines.last_mut()) {
            last.push_str(&format!(". -o wide has {}", pluralize(omitted, "more assumption")));
        }
        lines
    }
}

/// One or more checks that were not made, in words.
struct Gap {
    what: String,
    why: String,
}

/// Merges the gaps that have the same reason, unless `wide` is set.
fn describe_gaps(gaps: Vec<&NotAssessed>, wide: bool) -> Vec<Gap> {
    // Several lists are usually missing together, and one new capture has all of them.
    let absent: Vec<&NotAssessed> =
        gaps.iter().copied().filter(|gap| gap.absent_kind.is_some()).collect();
    let absent_kinds = if wide || absent.len() < 2 { None } else { describe_absent_kinds(&absent) };

    let mut groups: Vec<(Gap, usize)> = Vec::new();
    for gap in gaps {
        let mut why = match (&absent_kinds, gap.absent_kind) {
            (Some(kinds), Some(_)) => kinds.clone(),
            _ => gap.why.clone(),
        };
        if let Some(permission) = &gap.missing_right {
            why.push_str(&format!(
                ". It needs the permission to {}",
                describe_missing_permission(permission)
            ));
        }
        match groups.iter_mut().find(|(first, _)| !wide && first.why == why) {
            Some((_, others)) => *others += 1,
            None => groups.push((Gap { what: gap.what.clone(), why }, 0)),
        }
    }

    for (gap, others) in groups.iter_mut().filter(|(_, others)| *others > 0) {
        let others = pluralize(*others, "other check");
        gap.why.push_str(&format!(". That also prevents {others}, which -o wide names"));
    }
    groups.into_iter().map(|(gap, _)| gap).collect()
}

/// Says where the cluster state came from, and when it was read.
fn describe_source(header: &Header, wide: bool) -> Option<String> {
    let cluster = &header.cluster;
    if !wide {
        let (date, time) = split_time(header.observed_at.as_ref()?)?;
        if header.source == "files" {
            return Some(format!("Snapshot of {date} {time} UTC"));
        }
        let place = match (&cluster.context, &cluster.server) {
            (Some(context), Some(server)) => format!("Context {context} ({server})"),
            (Some(context), None) => format!("Context {context}"),
            (None, server) => format!("Cluster {}", server.as_ref()?),
        };
        return Some(format!("{place}, read at {time} UTC"));
    }

    let mut facts: Vec<String> = vec![format!("Source: {}", header.source)];
    facts.extend(cluster.context.iter().map(|context| format!("context {context}")));
    facts.extend(cluster.server.clone());
    facts.extend(cluster.server_version.clone());
    facts.extend(header.observed_at.iter().map(|time| format!("read at {time}")));
    facts.push(match &header.install {
        Some(install) => {
            let chart = install.chart_version.iter().map(|version| format!(", chart {version}"));
            let chart: String = chart.collect();
            format!("release {} in {}{chart}", install.release, install.namespace)
        }
        None => "without GPUStack's operator".to_owned(),
    });
    Some(facts.join(", "))
}

/// Splits `2026-12-24T14:02:33Z` into its date and `14:02`.
fn split_time(time: &str) -> Option<(&str, &str)> {
    let (date, clock) = time.split_once('T')?;
    Some((date, clock.get(..5)?))
}

fn describe_missing_permission(permission: &MissingPermission) -> String {
    let resource = if permission.group.is_empty() {
        permission.resource.clone()
    } else {
        format!("{}.{}", permission.resource, permission.group)
    };
    match &permission.namespace {
        Some(namespace) => format!("{} {resource} in namespace {namespace}", permission.verb),
        None => format!("{} {resource} in the whole cluster", permission.verb),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gaps_with_one_reason_share_a_line_unless_the_page_is_wide() {
        let gap = |what: &str, why: &str| NotAssessed {
            what: what.to_owned(),
            why: why.to_owned(),
            affects_verdict: true,
            missing_right: None,
            absent_kind: None,
        };
        let gaps = [gap("a", "forbidden"), gap("b", "timed out"), gap("c", "forbidden")];
        let reasons = |wide| {
            let described = describe_gaps(gaps.iter().collect(), wide);
            described.into_iter().map(|gap| gap.why).collect::<Vec<_>>()
        };
        let merged = "forbidden. That also prevents 1 other check, which -o wide names";
        assert_eq!(reasons(false), [merged, "timed out"]);
        assert_eq!(reasons(true), ["forbidden", "timed out", "forbidden"]);
    }
}
