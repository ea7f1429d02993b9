//! What an entry of the catalogue says.
//!
//! Texts may hold placeholders: `{kind}`, `{name}` and `{argument}` of the resource (the last as
//! kubectl takes it), `{namespace}`, `{pod}`, its `{node}`, and `{other}`, a Ready pod beside it.
//! What needs one that is not known is left out.

use crate::cluster::objects::{OwnerReference, StringMap};

use super::owners;

/// Labels and their values; an empty value stands for any, and `*` in one for any text.
pub type Labels = &'static [(&'static str, &'static str)];

/// Whether all these labels are there.
pub(super) fn has(labels: &StringMap, wanted: Labels) -> bool {
    let fits = |(label, value): &(&str, &str)| {
        labels.text(label).is_some_and(|found| value.is_empty() || named(value, found))
    };
    wanted.iter().all(fits)
}

/// A project whose controllers make pods.
#[derive(Clone, Copy, Debug)]
pub struct Operator {
    /// Its name for people.
    pub name: &'static str,
    /// Its pods. Of entries that fit the same pod the first counts.
    pub pods: &'static [Pods],
    /// Budgets that it writes. Of entries that fit the same budget the first counts.
    pub budgets: &'static [Budget],
    /// Its webhook for evictions.
    pub webhook: Option<EvictionWebhook>,
    /// Finalizers that it takes off its pods: these stay Terminating while it is away.
    pub finalizers: &'static [&'static str],
}

impl Operator {
    /// What most do not have.
    pub(super) const PLAIN: Self =
        Self { name: "", pods: &[], budgets: &[], webhook: None, finalizers: &[] };
}

/// A kind of custom resource.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Resource {
    /// API group; its versions do not matter.
    pub group: &'static str,
    pub kind: &'static str,
    /// How kubectl is told the kind.
    pub argument: &'static str,
}

impl Resource {
    /// Whether the reference names one.
    pub fn is(&self, owner: &OwnerReference) -> bool {
        owner.kind == self.kind && owner.group() == self.group
    }
}

/// What a pod's own owner reference names.
#[derive(Clone, Copy, Debug)]
pub enum Maker {
    /// The custom resource.
    Resource,
    /// An object of one of these groups and kinds of Kubernetes.
    Kubernetes(&'static [(&'static str, &'static str)]),
    /// Nothing.
    Nobody,
}

/// What becomes of a pod that was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Recreation {
    /// Its StatefulSet, ReplicaSet or Job makes it again, by the rules of Kubernetes.
    Kubernetes,
    /// Made again under the same name, once the old one is gone, wherever its volumes can go.
    SameName,
    /// The same, after another instance has taken over.
    AfterSwitchover,
    /// Another one takes its place.
    NewName,
    /// Made again on the same node at once, cordoned or not.
    SameNode,
    /// Made again on the same node, after the uncordon.
    AfterUncordon,
    /// Made again together with the whole group that it belongs to, on other nodes too.
    WholeGroup,
    /// Another one takes over on another node first; if that fails, the pod stays.
    Migrates,
    /// Made again only if the resource, or an owner elsewhere, says so.
    Perhaps,
    /// Nothing makes it again.
    Never,
    /// Not known.
    Unknown,
}

impl Recreation {
    /// Whether the operator surely makes a pod in its place, on any node that takes it.
    pub const fn elsewhere(self) -> bool {
        matches!(self, Self::SameName | Self::AfterSwitchover | Self::NewName | Self::WholeGroup)
    }

    /// What the operator does, after its name.
    pub(super) const fn told(self) -> &'static str {
        match self {
            Self::Kubernetes => "recreates it",
            Self::SameName => "recreates it under the same name, once the old pod is deleted",
            Self::AfterSwitchover => {
                "lets another instance take over, and recreates it under the same name"
            }
            Self::NewName => "makes another pod in its place",
            Self::SameNode => "recreates it on the same node immediately, cordoned or not",
            Self::AfterUncordon => "recreates it on the same node, after the uncordon",
            Self::WholeGroup => "makes its whole group again, the pods on other nodes too",
            Self::Migrates => "moves it to another node first. If that fails, it stays",
            Self::Perhaps => "recreates it only if it is set to",
            Self::Never => "does not recreate it",
            Self::Unknown => "may recreate it, or not",
        }
    }
}

/// How there come to be more pods of the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replicas {
    /// By `kubectl scale`: the resource has the subresource, and it counts these pods or their
    /// groups.
    Scale,
    /// By a field of the resource.
    Field(&'static str),
    /// Not at all, or not in a way that helps.
    Fixed,
}

/// Pods of an operator that are alike.
#[derive(Clone, Copy, Debug)]
pub struct Pods {
    /// What their own owner reference names.
    pub maker: Maker,
    /// The custom resources that they belong to, at whatever distance.
    pub resources: &'static [Resource],
    /// Labels that tell them where their owners were not read, or are none; empty where only owners
    /// do.
    pub labels: Labels,
    /// Labels that they have besides, which tell them from the operator's others.
    pub role: Labels,
    /// Label with the name of the resource, or of the release.
    pub named: &'static str,
    /// What a person writes and the label names, where the operator makes the pods' own resource
    /// from that.
    pub written: Option<Resource>,
    /// Label whose value is the same in pods that are lost together.
    pub group: &'static str,
    /// What becomes of one that is lost.
    pub recreation: Recreation,
    /// Labels of the one that leads: another takes over from it.
    pub leader: Labels,
    /// How long it may take until the pod has left, if a figure is known.
    pub takes: &'static str,
    /// What must have happened before its replacement is Ready, if more than a start.
    pub ready_once: &'static str,
    /// What its loss means, beside others.
    pub loss: &'static str,
    /// What its loss means if it is the only one.
    pub alone: &'static str,
    /// Whether it may have work under way that nothing starts again, though another pod takes its
    /// place and the resource's others stay.
    pub loses_work: bool,
    /// How there come to be more.
    pub replicas: Replicas,
    /// What helps, the best first.
    pub advice: &'static [Advice],
}

impl Pods {
    /// Pods of a custom resource, of which nothing else is to be said.
    pub(super) const OWNED: Self = Self {
        maker: Maker::Resource,
        resources: &[],
        labels: &[],
        role: &[],
        named: "",
        written: None,
        group: "",
        recreation: Recreation::SameName,
        leader: &[],
        takes: "",
        ready_once: "",
        loss: "it runs with one pod less until this one is back",
        alone: "it is down until its only pod is back",
        loses_work: false,
        replicas: Replicas::Fixed,
        advice: &[],
    };

    /// The same of a StatefulSet.
    pub(super) const STATEFUL: Self = Self {
        maker: Maker::Kubernetes(&[("apps", "StatefulSet")]),
        recreation: Recreation::Kubernetes,
        ..Self::OWNED
    };

    /// A database: one instance leads, or there is only one.
    pub(super) const DATABASE: Self = Self {
        loss: "the database has one instance less until it is back. If it led, writes wait until \
            another one does",
        alone: "the database is down until its only instance is back",
        ..Self::STATEFUL
    };

    /// The same, where the loss is alike for an only one and for one among others.
    pub(super) const fn losing(mut self, loss: &'static str) -> Self {
        (self.loss, self.alone) = (loss, loss);
        self
    }

    /// Whether a pod with these labels and these owners above it is one.
    pub(super) fn fit(&self, above: &[&OwnerReference], labels: &StringMap) -> bool {
        let resource =
            |owner: &&OwnerReference| self.resources.iter().any(|resource| resource.is(owner));
        let made = match self.maker {
            Maker::Resource => above.first().is_some_and(resource),
            Maker::Kubernetes(kinds) => above.first().is_some_and(|owner| {
                kinds.iter().any(|(group, kind)| owner.kind == *kind && owner.group() == *group)
            }),
            Maker::Nobody => above.is_empty(),
        };
        let belongs =
            above.iter().any(resource) || !self.labels.is_empty() && has(labels, self.labels);
        made && belongs && has(labels, self.role)
    }
}

/// What an operator does about a budget of its own once a node is cordoned, or evictions are
/// refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum During {
    /// Nothing: what the budget allows decides.
    Nothing,
    /// It lifts the budget, or moves the pod, if it can: evictions that are refused may pass later.
    MakesRoom,
    /// The same, if there are others to move to. With labels: if there are several with each of
    /// them set to `true`.
    MakesRoomAmong(&'static [&'static str]),
}

/// A budget that an operator writes.
#[derive(Clone, Copy, Debug)]
pub struct Budget {
    /// The custom resources that own it, or whose pods it selects.
    pub resources: &'static [Resource],
    /// Its name; `*` stands for any text.
    pub name: &'static str,
    /// Labels in its selector.
    pub selects: Labels,
    /// What its operator does about it.
    pub during: During,
    /// The same for people, after the operator's name.
    pub does: &'static str,
    /// When evictions are refused nevertheless.
    pub unless: &'static str,
    /// Whether a change by hand stays.
    pub kept: bool,
    /// What helps, the best first.
    pub advice: &'static [Advice],
}

impl Budget {
    /// A budget that its operator writes and leaves alone.
    pub(super) const PLAIN: Self = Self {
        resources: &[],
        name: "*",
        selects: &[],
        during: During::Nothing,
        does: "does nothing about it during a drain",
        unless: "not all of its pods are Ready, or it never allows one",
        kept: false,
        advice: &[],
    };

    /// Whether a budget of this name is one, with these labels in its selector, these owners above
    /// it, and whether it selects only pods of the resources.
    pub(super) fn fits(
        &self,
        name: &str,
        selects: &StringMap,
        above: &[&OwnerReference],
        only_theirs: bool,
    ) -> bool {
        let owned =
            above.iter().any(|owner| self.resources.iter().any(|resource| resource.is(owner)));
        let nobodys = !above.iter().any(|owner| owners::custom(owner));
        let theirs = owned || nobodys && (only_theirs || !self.selects.is_empty());
        theirs && named(self.name, name) && has(selects, self.selects)
    }
}

/// Whether a name fits a pattern in which `*` stands for any text.
fn named(pattern: &str, name: &str) -> bool {
    let Some((start, rest)) = pattern.split_once('*') else {
        return pattern == name;
    };
    name.strip_prefix(start).is_some_and(|name| {
        name.char_indices()
            .map(|(end, _)| end)
            .chain([name.len()])
            .any(|end| named(rest, &name[end..]))
    })
}

/// A webhook by which an operator answers evictions of its pods.
#[derive(Clone, Copy, Debug)]
pub struct EvictionWebhook {
    /// Its name in the configuration.
    pub name: &'static str,
    /// Labels of the pods that it refuses: it is enough that one list fits.
    pub pods: &'static [Labels],
    /// The status that it refuses with. After 429 alone `kubectl drain` tries again
    /// (`k8s.io/kubectl/pkg/drain/drain.go`); any other ends it with an error.
    pub status: u16,
    /// When it lets an eviction pass instead.
    pub unless: &'static str,
    /// What its operator does then, after its name.
    pub does: &'static str,
}

impl EvictionWebhook {
    /// Whether it refuses the eviction of pods with these labels.
    pub(super) fn refuses(&self, labels: &StringMap) -> bool {
        self.pods.iter().any(|wanted| has(labels, wanted))
    }

    /// Whether kubectl sends the eviction again until it passes.
    pub const fn retried(&self) -> bool {
        self.status == 429
    }
}

/// When an advice helps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    /// In any case.
    Always,
    /// There is no other pod to move to.
    Alone,
    /// There are others.
    Among,
}

/// What a person can do in the operator's own resource.
#[derive(Clone, Copy, Debug)]
pub struct Advice {
    /// When it helps.
    pub when: When,
    /// What to do, in words.
    pub text: &'static str,
    /// The program and its arguments, with a space between them; empty where there is no command.
    pub command: &'static str,
}

impl Advice {
    /// Helps in any case.
    pub(super) const fn always(text: &'static str, command: &'static str) -> Self {
        Self { when: When::Always, text, command }
    }

    /// Helps where there is no other pod to move to.
    pub(super) const fn alone(text: &'static str, command: &'static str) -> Self {
        Self { when: When::Alone, text, command }
    }

    /// Helps where there are others.
    pub(super) const fn among(text: &'static str, command: &'static str) -> Self {
        Self { when: When::Among, text, command }
    }
}

#[cfg(test)]
mod tests {
    use super::named;

    #[test]
    fn names_by_pattern() {
        assert!(
            named("postgres-*-pdb", "postgres-orders-pdb")
                && named("rook-ceph-osd", "rook-ceph-osd")
                && named("*", "")
        );
        assert!(
            named("*-es-default*", "logs-es-default")
                && named("*-es-default*", "logs-es-default-master")
        );
        assert!(
            !named("postgres-*-pdb", "postgres-pdb")
                && !named("*-primary", "orders")
                && !named("rook-ceph-osd", "rook-ceph-osd-host")
        );
    }
}
