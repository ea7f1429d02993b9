//! The objects of one kind, with a record of which parts of the kind were read.

use std::collections::BTreeMap;
use std::hash::BuildHasher;
use std::ops::Range;
use std::sync::{Arc, OnceLock};

use foldhash::HashMap;

use super::coverage::{NotRead, Reason, Scope};
use super::kinds::Kind;
use super::objects::{
    ApiService, Condition, CsiDriver, CsiNode, CustomResourceDefinition, DaemonSet, Deployment,
    DeviceClass, EndpointSlice, EtcdMember, HorizontalPodAutoscaler, Job, Lease, LimitRange,
    Machine, Meta, Namespace, Node, NodeClaim, PersistentVolume, PersistentVolumeClaim, Pod,
    PodDisruptionBudget, PriorityClass, ReplicaSet, ResourceClaim, ResourceQuota, RuntimeClass,
    Service, ServiceAccount, StatefulSet, StorageClass, ValidatingAdmissionPolicy,
    ValidatingAdmissionPolicyBinding, VolumeAttachment, WebhookConfiguration,
};
use super::pod_overlay::Later;
use super::shared::Shared;

/// An object that a listing holds.
pub trait Object: Clone {
    /// Its metadata.
    fn meta(&self) -> &Meta;
    /// Its metadata, to complete it.
    fn meta_mut(&mut self) -> &mut Meta;
}

/// An object that stays as it was read, or changes so seldom that all of its kind may be copied for
/// that. Pods do not: see [`Pods`](super::pods::Pods).
pub trait Steady: Object {}

macro_rules! objects {
    ($($object:ty),* $(,)?) => {$(
        impl Object for $object {
            fn meta(&self) -> &Meta { &self.metadata }
            fn meta_mut(&mut self) -> &mut Meta { &mut self.metadata }
        }

        impl Steady for $object {}
    )*};
}

objects!(
    ApiService,
    CsiDriver,
    CsiNode,
    CustomResourceDefinition,
    DaemonSet,
    Deployment,
    DeviceClass,
    EndpointSlice,
    EtcdMember,
    HorizontalPodAutoscaler,
    Job,
    Lease,
    LimitRange,
    Machine,
    Namespace,
    Node,
    NodeClaim,
    PersistentVolume,
    PersistentVolumeClaim,
    PodDisruptionBudget,
    PriorityClass,
    ReplicaSet,
    ResourceClaim,
    ResourceQuota,
    RuntimeClass,
    Service,
    ServiceAccount,
    StatefulSet,
    ValidatingAdmissionPolicy,
    ValidatingAdmissionPolicyBinding,
    StorageClass,
    VolumeAttachment,
    WebhookConfiguration,
);

impl Object for Pod {
    fn meta(&self) -> &Meta {
        &self.metadata
    }

    fn meta_mut(&mut self) -> &mut Meta {
        &mut self.metadata
    }
}

/// What was read of one kind.
///
/// Objects that were not read are never an empty list: a caller says which part it needs, and gets
/// either the objects or what was not read.
#[derive(Clone, Debug)]
pub struct Listing<T> {
    kind: Kind,
    /// Clones of a snapshot have in common what none of them changes.
    pub(super) read: Arc<Read<T>>,
    /// Of pods: those that have taken the place of others since.
    pub(super) later: Later,
}

/// What was read of one kind, and where it is.
#[derive(Clone, Debug)]
pub(super) struct Read<T> {
    pub(super) items: Vec<T>,
    coverage: BTreeMap<Scope, Result<(), NotRead>>,
    /// Of pods: the indexes of those that are bound, by node; made when it is first asked for.
    pub(super) by_node: OnceLock<HashMap<Shared<String>, Vec<u32>>>,
    /// The indexes by a hash of namespace and name; made when it is first asked for.
    by_key: OnceLock<HashMap<u64, u32>>,
}

impl<T> Read<T> {
    fn new(items: Vec<T>, coverage: BTreeMap<Scope, Result<(), NotRead>>) -> Self {
        Self { items, coverage, by_node: OnceLock::new(), by_key: OnceLock::new() }
    }
}

impl<T: Object> Listing<T> {
    /// An empty listing, of which no part was read.
    pub fn new(kind: Kind) -> Self {
        Self {
            kind,
            read: Arc::new(Read::new(Vec::new(), BTreeMap::new())),
            later: Later::default(),
        }
    }

    /// The objects, to change them.
    fn items(&mut self) -> &mut Vec<T> {
        let read = Arc::make_mut(&mut self.read);
        read.by_node.take();
        read.by_key.take();
        &mut read.items
    }

    /// Puts other objects in the place of all.
    pub(super) fn put(&mut self, items: Vec<T>) {
        self.read = Arc::new(Read::new(items, self.read.coverage.clone()));
        self.later = Later::default();
        self.settle();
    }

    /// Adds an object.
    pub fn insert(&mut self, object: T) {
        self.items().push(object);
    }

    /// Adds what another reading gave. What was read of a part before gives way to a newer list of
    /// everything.
    pub fn absorb(&mut self, other: Self) {
        let mut other = Arc::unwrap_or_clone(other.read);
        let items = self.items();
        if matches!(other.coverage.get(&Scope::Cluster), Some(Ok(()))) {
            items.clear();
        }
        // The larger part stays where it is in memory.
        if items.len() < other.items.len() {
            other.items.splice(0..0, std::mem::take(items));
            *items = other.items;
        } else {
            items.append(&mut other.items);
        }
        for (scope, outcome) in other.coverage {
            self.cover(scope, outcome);
        }
    }

    /// Records what came of reading a part. A part read twice keeps the better outcome.
    pub fn cover(&mut self, scope: Scope, outcome: Result<(), NotRead>) {
        let coverage = &mut Arc::make_mut(&mut self.read).coverage;
        match coverage.get(&scope) {
            Some(Ok(())) => {}
            _ => {
                coverage.insert(scope, outcome);
            }
        }
    }

    /// Puts namespaced objects that name no namespace into `default`, as the API server would.
    pub fn default_namespace(&mut self) {
        if self.kind.info().namespaced {
            for meta in self
                .items()
                .iter_mut()
                .map(Object::meta_mut)
                .filter(|meta| meta.namespace.is_empty())
            {
                "default".clone_into(&mut meta.namespace);
            }
        }
    }

    /// Sorts by namespace and name; of objects given twice the last stays. A namespace on an object
    /// that lives in none is dropped: it would not be found by its name.
    pub fn settle(&mut self) {
        let namespaced = self.kind.info().namespaced;
        let items = self.items();
        if !namespaced {
            items.iter_mut().for_each(|item| item.meta_mut().namespace.clear());
        }
        // As lists of a server are.
        if items.is_sorted_by(|a, b| key(a) < key(b)) {
            return;
        }
        let swaps = sorting_swaps(&|place| key(&items[place]), items.len());
        for (place, other) in swaps.into_iter().enumerate() {
            items.swap(place, other);
        }
        items.dedup_by(|a, b| key(a) == key(b));
    }

    /// What came of reading each part.
    pub fn coverage(&self) -> std::collections::btree_map::Iter<'_, Scope, Result<(), NotRead>> {
        self.read.coverage.iter()
    }

    /// Whether any part was read or tried.
    pub fn tried(&self) -> bool {
        !self.read.coverage.is_empty()
    }

    /// Whether a part was read.
    ///
    /// # Errors
    /// What was not read.
    pub fn covered(&self, scope: &Scope) -> Result<(), NotRead> {
        match (self.read.coverage.get(&Scope::Cluster), self.read.coverage.get(scope)) {
            (Some(Ok(())), _) | (_, Some(Ok(()))) => Ok(()),
            (_, Some(Err(missing))) => Err(missing.clone()),
            // The pods of a node need the same right as all pods.
            (Some(Err(missing)), None)
                if missing.reason == Reason::Forbidden && matches!(scope, Scope::Node(_)) =>
            {
                Err(NotRead { scope: scope.clone(), ..missing.clone() })
            }
            (Some(Err(missing)), None) => Err(missing.clone()),
            (None, None) => {
                Err(NotRead { kind: self.kind, scope: scope.clone(), reason: Reason::NotAsked })
            }
        }
    }

    /// The indexes of a namespace's objects in [`Listing::seen`].
    pub fn range(&self, namespace: &str) -> Range<usize> {
        let start =
            self.read.items.partition_point(|item| item.meta().namespace.as_str() < namespace);
        let end =
            self.read.items.partition_point(|item| item.meta().namespace.as_str() <= namespace);
        start..end
    }
}

impl<T: Steady> Listing<T> {
    /// Puts objects in; one that has the name of another takes its place.
    pub fn exchange(&mut self, new: Vec<T>) {
        let mut added = Vec::new();
        for object in new {
            match self.read.items.binary_search_by(|item| key(item).cmp(&key(&object))) {
                // The order and the indexes stay as they are.
                Ok(place) => Arc::make_mut(&mut self.read).items[place] = object,
                Err(_) => added.push(object),
            }
        }
        if !added.is_empty() {
            self.items().extend(added);
            self.settle();
        }
    }

    /// Puts an object in the place of the one of its name, if there is one.
    pub fn store(&mut self, object: T) {
        self.exchange(vec![object]);
    }

    /// Takes an object out.
    pub fn remove(&mut self, namespace: &str, name: &str) {
        self.items().retain(|item| key(item) != (namespace, name));
    }

    /// What happens to have been read, as evidence; never a basis for saying that something is not
    /// there.
    pub fn seen(&self) -> &[T] {
        &self.read.items
    }

    /// An object by namespace and name among what was read.
    pub fn find(&self, namespace: &str, name: &str) -> Option<&T> {
        self.position(namespace, name).map(|index| &self.read.items[index])
    }

    /// The index of an object in [`Listing::seen`].
    pub fn position(&self, namespace: &str, name: &str) -> Option<usize> {
        let items = &self.read.items;
        let by_key = self.read.by_key.get_or_init(|| {
            let hashes = items.iter().map(|item| hashed(self.address(item)));
            hashes.zip(0..).collect()
        });
        let index = *by_key.get(&hashed((namespace, name)))? as usize;
        let is_it = |item: &T| self.address(item) == (namespace, name);
        // Two may have one hash.
        Some(index).filter(|index| is_it(&items[*index])).or_else(|| items.iter().position(is_it))
    }

    /// By which an object is found: a file may give a namespace to what lives in none.
    fn address<'i>(&self, item: &'i T) -> (&'i str, &'i str) {
        let (namespace, name) = key(item);
        (if self.kind.info().namespaced { namespace } else { "" }, name)
    }

    /// All objects of the kind.
    ///
    /// # Errors
    /// What was not read, unless the whole kind was.
    pub fn all(&self) -> Result<&[T], NotRead> {
        self.covered(&Scope::Cluster).map(|()| self.read.items.as_slice())
    }

    /// The objects of a namespace.
    ///
    /// # Errors
    /// What was not read, unless the namespace or the whole kind was.
    pub fn in_namespace(&self, namespace: &str) -> Result<&[T], NotRead> {
        self.covered(&Scope::Namespace(namespace.to_owned())).map(|()| self.seen_in(namespace))
    }

    /// The objects of a namespace among what was read.
    pub fn seen_in(&self, namespace: &str) -> &[T] {
        &self.read.items[self.range(namespace)]
    }

    /// An object by name: `Ok(None)` only where its absence is known.
    ///
    /// # Errors
    /// What was not read, where the object is not among what was.
    pub fn get(&self, namespace: &str, name: &str) -> Result<Option<&T>, NotRead> {
        match self.find(namespace, name) {
            Some(object) => Ok(Some(object)),
            None if namespace.is_empty() => self.all().map(|_| None),
            None => self.in_namespace(namespace).map(|_| None),
        }
    }
}

impl Listing<Pod> {
    /// Takes pods for Ready that have a node and no status, as backups leave it out; whether there
    /// were any. The API server gives each pod a phase (`pkg/registry/core/pod/strategy.go`,
    /// PrepareForCreate).
    pub fn presume_ready(&mut self) -> bool {
        let without = |pod: &&mut Pod| pod.node().is_some() && pod.status.phase.is_empty();
        let mut any = false;
        for pod in self.items().iter_mut().filter(without) {
            pod.status.phase = "Running".into();
            let ready =
                Condition { kind: "Ready".into(), status: "True".into(), ..Condition::default() };
            pod.status.conditions = vec![ready].into();
            any = true;
        }
        any
    }
}

impl Listing<PodDisruptionBudget> {
    /// Says all of them in `policy/v1`.
    pub fn upgrade(&mut self) {
        self.items().iter_mut().for_each(PodDisruptionBudget::upgrade);
    }
}

/// For each place in turn, the place to swap it with, so that a list is sorted by its keys. Of equal
/// keys the last comes first. It is not generic, so that one sort is compiled for all kinds.
fn sorting_swaps<'k>(key: &dyn Fn(usize) -> (&'k str, &'k str), count: usize) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).rev().collect();
    order.sort_by_key(|place| key(*place));
    for place in 0..count {
        // An earlier swap has moved it on.
        while order[place] < place {
            order[place] = order[order[place]];
        }
    }
    order
}

fn hashed(key: (&str, &str)) -> u64 {
    foldhash::quality::FixedState::default().hash_one(key)
}

/// By which objects are in order: namespace and name.
pub fn key<T: Object>(object: &T) -> (&str, &str) {
    (&object.meta().namespace, &object.meta().name)
}
