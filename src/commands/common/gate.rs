//! Explains how `--fail-on` and `--max-downtime` lead to the exit code, and keeps the user's flags in
//! suggested commands.

use std::time::Duration;

use serde::{Serialize, Serializer};

use crate::commands::common::flags::Format;
use crate::commands::common::pipeline::CommonFlags;
use crate::document::finding::{Finding, Verdict};
use crate::document::finding::{Location, ObjectRef};
use crate::render::helm_values;
use crate::render::page::{Gate, Page, Prose, Report};
use crate::render::prometheus::Gauge;
use crate::what_if;

use super::flags::FailOn;

/// A result whose page says what its gate did. All other formats are those of the result.
pub(super) struct Gated<'a, D> {
    pub document: &'a D,
    pub gate: &'a Decision,
}

/// The decision of a gate, and the flags that suggested commands repeat.
pub(super) struct Decision {
    pub verdict: Verdict,
    pub exit: u8,
    pub fail_on: Option<FailOn>,
    pub max_downtime: Option<Duration>,
    /// The flags that select the cluster and its changes, quoted for a shell.
    pub source_args: Vec<String>,
    /// The flags for `values generate`, unless it cannot see the same cluster.
    pub generate_args: Option<Vec<String>>,
    pub change: ProposedChange,
}

/// The change in `--with`, as far as a gate is about it.
pub(super) struct ProposedChange {
    /// Whether it causes every finding that is shown.
    causes_all: bool,
    /// Whether the fix for those is to correct it, because it is not applied yet.
    is_reviewed: bool,
    /// The places of its objects, for `-o github`.
    locations: Vec<(ObjectRef, Location)>,
}

impl ProposedChange {
    /// `is_assessed` is for a command whose subject is the change.
    pub(super) fn new(flags: &CommonFlags<'_>, is_assessed: bool) -> Self {
        let is_github = flags.output.output == Format::Github;
        let causes_all = !flags.with.is_empty() && (is_assessed || flags.since.is_some());
        Self {
            causes_all,
            is_reviewed: causes_all && (is_github || flags.since.is_some()),
            locations: if is_github { what_if::locate_objects(flags.with) } else { Vec::new() },
        }
    }

    /// Returns the place of an object's manifest. A deleted object has none, so a single file stands in.
    fn locate(&self, object: &ObjectRef) -> Option<Location> {
        let is_own = |own: &ObjectRef| {
            let is_pod_of = object.kind == "Pod"
                && own.is_workload()
                && object.name.starts_with(&format!("{}-", own.name));
            (is_pod_of || (&own.kind, &own.name) == (&object.kind, &object.name))
                && (own.namespace.is_none() || own.namespace == object.namespace)
        };
        let own = self
            .locations
            .iter()
            .filter(|(own, _)| is_own(own))
            .max_by_key(|(own, _)| own.name.len());
        let (_, first) = self.locations.first()?;
        let is_one_file = self.locations.iter().all(|(_, location)| location.file == first.file);
        match own {
            Some((_, location)) => Some(location.clone()),
            None if self.causes_all && is_one_file => Some(first.clone()),
            None => None,
        }
    }
}

impl<D: Report> Gated<'_, D> {
    /// Says why a verdict that is not `safe` passes.
    fn why_passed(&self) -> Option<&'static str> {
        if self.gate.exit != 0 || self.gate.verdict == Verdict::Safe {
            return None;
        }
        match self.gate.fail_on? {
            FailOn::Unsafe => Some("nothing is unsafe (--fail-on unsafe)"),
            FailOn::Blocked => Some("nothing is blocked (--fail-on blocked)"),
            FailOn::New => Some("no finding is new (--fail-on new)"),
            FailOn::Never => Some("--fail-on is never"),
            FailOn::AtRisk => None,
        }
    }

    /// Says why `--max-downtime` does not cover the worst outage.
    fn why_not_covered(&self) -> Option<String> {
        if self.gate.max_downtime.is_none() || self.gate.exit != 1 {
            return None;
        }
        let mut open = self.document.findings()?.iter().filter(|it| it.affects_verdict());
        let (Finding { code, object, .. }, why) =
            open.find_map(|finding| Some((finding, finding.not_tolerated?.describe())))?;
        let name = &object.name;
        Some(format!(
            "--max-downtime does not cover {name}, because {why}. --accept {}={name} would.",
            code.as_str()
        ))
    }
}

impl<D: Serialize> Serialize for Gated<'_, D> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.document.serialize(serializer)
    }
}

impl<D: Report> Report for Gated<'_, D> {
    fn page(&self, wide: bool) -> Page {
        let mut page = self.document.page(wide);
        page.add_source_args(&self.gate.source_args);
        if !wide && let Some(args) = &self.gate.generate_args {
            helm_values::point_to_generate(&mut page, args);
        }
        for item in page.finding_items_mut() {
            item.location = item.location.take().or_else(|| self.gate.change.locate(&item.object));
            if self.gate.change.is_reviewed {
                item.advise_on_change();
            }
        }

        let verdict = self.gate.verdict.as_str();
        let passed = self
            .why_passed()
            .map(|why| format!("The gate passes, because {why}. The verdict is {verdict}."));
        // `never` is no gate, so it keeps the verdict in front.
        if passed.is_some() && self.gate.fail_on != Some(FailOn::Never) {
            page.mark_as_passed();
        }
        page.gate = match self.gate.fail_on {
            _ if passed.is_some() => Gate::Passed,
            Some(FailOn::Blocked) => Gate::Blocked,
            _ => Gate::Severity,
        };
        passed
            .into_iter()
            .chain(self.why_not_covered())
            .for_each(|it| page.add_note(Prose::text(it)));
        page
    }

    fn names(&self) -> Vec<String> {
        self.document.names()
    }

    fn script(&self) -> Option<String> {
        self.document.script()
    }

    fn metrics(&self) -> Option<Vec<Gauge>> {
        self.document.metrics()
    }

    fn findings(&self) -> Option<&[Finding]> {
        self.document.findings()
    }
}
