//! The objects of one kind, with a record of which parts of the kind were read.

use std::collections::BTreeMap;
use std::hash::BuildHasher;
use std::ops::Range;
use std::sync::{Arc, OnceLock};

use foldhash::HashMap;

use super::coverage::{NotRead, NotReadReason, Scope};
use super::derived_cache::DerivedCache;
use super::kinds::Kind;
use super::objects::{
    ApiService, Condition, CsiDriver, CsiNode, CustomResourceDefinition, DaemonSet, Deployment,
    DeviceClass, EndpointSlice, EtcdMember, GatewayRoute, HorizontalPodAutoscaler, Ingress, Job,
    Lease, LimitRange, LonghornReplica, LonghornSetting, Machine, Meta, Namespace, Node, NodeClaim,
    NodePool, PersistentVolume, PersistentVolumeClaim, Pod, PodDisruptionBudget, PriorityClass,
    ReplicaSet, ResourceClaim, ResourceQuota, RuntimeClass, Service, ServiceAccount, StatefulSet,
    StorageClass, ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding, VolumeAttachment,
    WebhookConfiguration,
};
use super::objects::{InferencePool, LeaderWorkerSet, PostgresCluster, RayService};
use super::pod_overlay::PodOverlay;
use super::shared::Shared;

/// A Kubernetes object that can be stored in a [`Listing`].
pub trait Object: Clone + PartialEq {
    fn meta(&self) -> &Meta;
    fn meta_mut(&mut self) -> &mut Meta;
}

/// An object that simulations rarely change, so a change may copy the whole listing. This is every
/// kind except pods, which use an overlay: see `PodRange` in `pods.rs`.
pub trait CopyOnWrite: Object {}

macro_rules! objects {
    ($($object:ty),* $(,)?) => {$(
        impl Object for $object {
            fn meta(&self) -> &Meta { &self.metadata }
            fn meta_mut(&mut self) -> &mut Meta { &mut self.metadata }
        }

        impl CopyOnWrite for $object {}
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
    GatewayRoute,
    HorizontalPodAutoscaler,
    InferencePool,
    Ingress,
    Job,
    LeaderWorkerSet,
    Lease,
    LimitRange,
    LonghornReplica,
    LonghornSetting,
    Machine,
    Namespace,
    Node,
    NodeClaim,
    NodePool,
    PersistentVolume,
    PersistentVolumeClaim,
    PodDisruptionBudget,
    PostgresCluster,
    PriorityClass,
    RayService,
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

/// The objects of one kind, sorted by namespace and name, and the scopes that were read.
///
/// An unread scope never looks like an empty list. Accessors such as `all` and `in_namespace`
/// return [`NotRead`] for it. The `loaded*` accessors skip that check.
#[derive(Clone, Debug)]
pub struct Listing<T> {
    kind: Kind,
    /// Copy-on-write, so cloning a snapshot is cheap.
    pub(super) storage: Arc<ListingStorage<T>>,
    /// Pods that a simulation has replaced. Empty for other kinds.
    pub(super) overlay: PodOverlay,
}

/// The part of a listing that its clones share: objects, coverage and lookup indexes.
#[derive(Clone, Debug)]
pub(super) struct ListingStorage<T> {
    pub(super) items: Vec<T>,
    coverage: BTreeMap<Scope, Result<(), NotRead>>,
    /// Indexes of bound pods by node name. Built on first use, and only for pods.
    pub(super) by_node: OnceLock<HashMap<Shared<String>, Vec<u32>>>,
    /// Indexes by the hash of namespace and name. Built on first use.
    by_key: OnceLock<HashMap<u64, u32>>,
    /// The index range of each namespace. Built on first use.
    by_namespace: OnceLock<HashMap<Shared<String>, Range<usize>>>,
    /// Indexes of controlled objects, sorted by namespace and controller name. Built on first use.
    by_controller: OnceLock<Vec<u32>>,
    pub(super) derived: DerivedCache,
}

impl<T> ListingStorage<T> {
    fn new(items: Vec<T>, coverage: BTreeMap<Scope, Result<(), NotRead>>) -> Self {
        let (by_node, by_key, by_namespace, by_controller, derived) = Default::default();
        Self { items, coverage, by_node, by_key, by_namespace, by_controller, derived }
    }
}

impl<T: Object> Listing<T> {
    /// Creates an empty listing in which no scope is covered.
    pub fn new(kind: Kind) -> Self {
        Self {
            kind,
            storage: Arc::new(ListingStorage::new(Vec::new(), BTreeMap::new())),
            overlay: PodOverlay::default(),
        }
    }

    /// Returns the objects for modification, and invalidates the lookup indexes.
    fn items_mut(&mut self) -> &mut Vec<T> {
        let storage = Arc::make_mut(&mut self.storage);
        storage.by_node.take();
        storage.by_key.take();
        storage.by_namespace.take();
        storage.derived = DerivedCache::default();
        storage.by_controller.take();
        &mut storage.items
    }

    /// Replaces all objects and keeps the coverage.
    pub(super) fn replace_all(&mut self, items: Vec<T>) {
        self.storage = Arc::new(ListingStorage::new(items, self.storage.coverage.clone()));
        self.overlay = PodOverlay::default();
        self.sort_and_dedup();
    }

    /// Appends an object. Call [`Self::sort_and_dedup`] before the next lookup.
    pub fn insert(&mut self, object: T) {
        self.items_mut().push(object);
    }

    /// Merges the result of another read. A cluster-wide list replaces all earlier objects.
    pub fn merge(&mut self, other: Self) {
        let mut other = Arc::unwrap_or_clone(other.storage);
        let items = self.items_mut();
        if matches!(other.coverage.get(&Scope::Cluster), Some(Ok(()))) {
            items.clear();
        }
        // Reuse the larger allocation, to limit peak memory.
        if items.len() < other.items.len() {
            other.items.splice(0..0, std::mem::take(items));
            *items = other.items;
        } else {
            items.append(&mut other.items);
        }
        for (scope, outcome) in other.coverage {
            self.record_coverage(scope, outcome);
        }
    }

    /// Records the result of reading a scope. A success is never overwritten.
    pub fn record_coverage(&mut self, scope: Scope, outcome: Result<(), NotRead>) {
        let coverage = &mut Arc::make_mut(&mut self.storage).coverage;
        match coverage.get(&scope) {
            Some(Ok(())) => {}
            _ => {
                coverage.insert(scope, outcome);
            }
        }
    }

    /// Sets the namespace of namespaced objects that have none to `default`, as the API server
    /// would.
    pub(crate) fn default_namespace(&mut self) {
        if self.kind.info().namespaced {
            for meta in self
                .items_mut()
                .iter_mut()
                .map(Object::meta_mut)
                .filter(|meta| meta.namespace.is_empty())
            {
                "default".clone_into(&mut meta.namespace);
            }
        }
    }

    /// Sorts by namespace and name, and keeps the last of any duplicates. Also clears the namespace
    /// of cluster-scoped objects, which would otherwise break lookups by name.
    ///
    /// Returns the names of the objects whose copies differ.
    pub fn sort_and_dedup(&mut self) -> Vec<String> {
        let mut conflicts = Vec::new();
        let namespaced = self.kind.info().namespaced;
        let items = self.items_mut();
        if !namespaced {
            items.iter_mut().for_each(|item| item.meta_mut().namespace.clear());
        }
        // Lists from an API server are usually sorted already.
        if items.is_sorted_by(|a, b| sort_key(a) < sort_key(b)) {
            return conflicts;
        }
        let swaps = sorting_swaps(&|index| sort_key(&items[index]), items.len());
        for (index, other) in swaps.into_iter().enumerate() {
            items.swap(index, other);
        }
        items.dedup_by(|dropped, kept| {
            let is_copy = sort_key(dropped) == sort_key(kept);
            conflicts.extend((is_copy && dropped != kept).then(|| kept.meta().name.clone()));
            is_copy
        });
        conflicts.dedup();
        conflicts
    }

    /// Returns the result of each attempted read, by scope.
    pub fn coverage(&self) -> std::collections::btree_map::Iter<'_, Scope, Result<(), NotRead>> {
        self.storage.coverage.iter()
    }

    /// Returns whether any read was attempted, successful or not.
    pub(crate) fn was_attempted(&self) -> bool {
        !self.storage.coverage.is_empty()
    }

    /// Checks that `scope` was read, on its own or as part of a cluster-wide list.
    ///
    /// # Errors
    /// Returns the reason if it was not.
    pub fn covered(&self, scope: &Scope) -> Result<(), NotRead> {
        let cluster_error = match self.storage.coverage.get(&Scope::Cluster) {
            Some(Ok(())) => return Ok(()),
            Some(Err(missing)) => Some(missing),
            None => None,
        };
        match (cluster_error, self.storage.coverage.get(scope)) {
            (_, Some(result)) => result.clone(),
            // Listing the pods of one node needs the same permission as listing all pods.
            (Some(missing), None)
                if missing.reason == NotReadReason::Forbidden
                    && matches!(scope, Scope::Node(_)) =>
            {
                Err(NotRead { scope: scope.clone(), ..missing.clone() })
            }
            (Some(missing), None) => Err(missing.clone()),
            (None, None) => Err(NotRead {
                kind: self.kind,
                scope: scope.clone(),
                reason: NotReadReason::NotRequested,
            }),
        }
    }

    /// Returns the index range of a namespace's objects in [`Listing::loaded`].
    pub(crate) fn namespace_range(&self, namespace: &str) -> Range<usize> {
        let by_namespace = self.storage.by_namespace.get_or_init(|| {
            let (items, mut ranges, mut start) = (&self.storage.items, HashMap::default(), 0);
            while let Some(name) = items.get(start).map(|item| &item.meta().namespace) {
                let count = items[start..].partition_point(|item| item.meta().namespace <= *name);
                let end = start + count.max(1);
                ranges.insert(name.clone(), start..end);
                start = end;
            }
            ranges
        });
        by_namespace.get(namespace).cloned().unwrap_or_default()
    }

    /// Returns the indexes of the stored objects whose controller is called `name`, or has a name
    /// that starts with `name` and a hyphen, like the ReplicaSets of a Deployment.
    pub(super) fn indexes_by_controller(
        &self,
        namespace: &str,
        name: &str,
    ) -> impl Iterator<Item = usize> + use<'_, T> {
        let key = |index: &u32| controller_key(&self.storage.items[*index as usize]);
        let sorted = self.storage.by_controller.get_or_init(|| {
            let all = (0..).take(self.storage.items.len());
            let mut controlled = Vec::from_iter(all.filter(|it| key(it).is_some()));
            controlled.sort_by_cached_key(key);
            controlled
        });
        // The objects are sorted by namespace too, so these two searches read none of them.
        let range = self.namespace_range(namespace);
        let position = |bound| sorted.partition_point(|index| (*index as usize) < bound);
        let sorted = &sorted[position(range.start)..position(range.end)];
        let start = sorted.partition_point(|index| key(index).is_some_and(|(_, own)| own < name));
        // The byte that follows `name` in each controller's name. Hyphens sort before letters.
        let next_bytes = sorted[start..].iter().map_while(|index| {
            let (_, controller) = key(index)?;
            let next = controller.strip_prefix(name)?.bytes().next();
            (next <= Some(b'-')).then_some((*index as usize, next))
        });
        let matching = next_bytes.filter(|(_, next)| next.is_none_or(|it| it == b'-'));
        Vec::from_iter(matching.map(|(index, _)| index)).into_iter()
    }
}

impl Listing<Pod> {
    /// Returns a cached summary of the stored pods, without the changes of a simulation.
    pub(crate) fn summary_of_stored<F: Fn(&[Pod]) -> V + 'static, V: Send + Sync + 'static>(
        &self,
        summarize: F,
    ) -> Arc<V> {
        self.storage.derived.get_or_compute::<F, _>(|| summarize(&self.storage.items))
    }

    /// Returns a fact that depends only on the pod. For a stored pod, it is computed once.
    pub(crate) fn fact_about<F: Fn(&Pod) -> V + 'static, V: Copy + Send + Sync + 'static>(
        &self,
        pod: &Pod,
        derive: F,
    ) -> V {
        let items = &self.storage.items;
        let Some(index) = items.element_offset(pod) else { return derive(pod) };
        let facts =
            self.storage.derived.get_or_compute::<F, _>(|| vec![OnceLock::new(); items.len()]);
        *facts[index].get_or_init(|| derive(pod))
    }
}

fn controller_key<T: Object>(object: &T) -> Option<(&str, &str)> {
    Some((&object.meta().namespace, &object.meta().controller()?.name))
}

impl<T: CopyOnWrite> Listing<T> {
    /// Inserts objects, replacing any with the same namespace and name.
    pub(crate) fn upsert_all(&mut self, new: Vec<T>) {
        let mut added = Vec::new();
        for object in new {
            match self.storage.items.binary_search_by(|item| sort_key(item).cmp(&sort_key(&object)))
            {
                // The key is unchanged, so the order and the index by key stay valid.
                Ok(index) => {
                    let storage = Arc::make_mut(&mut self.storage);
                    if controller_key(&storage.items[index]) != controller_key(&object) {
                        storage.by_controller.take();
                    }
                    storage.derived = DerivedCache::default();
                    storage.items[index] = object;
                }
                Err(_) => added.push(object),
            }
        }
        if !added.is_empty() {
            self.items_mut().extend(added);
            self.sort_and_dedup();
        }
    }

    /// Returns the objects that match a filter, which runs only once for the listing and its clones.
    pub(crate) fn cached_filter<F: Fn(&T) -> bool + 'static>(
        &self,
        filter: F,
    ) -> impl Iterator<Item = &T> + use<'_, T, F> {
        let indexes = self.storage.derived.get(&self.storage.items, filter);
        (0..indexes.len()).map(move |at| &self.storage.items[indexes[at]])
    }

    /// Returns a summary of all objects, which is computed only once for the listing and its clones.
    pub(crate) fn cached_summary<F: Fn(&[T]) -> V + 'static, V: Send + Sync + 'static>(
        &self,
        summarize: F,
    ) -> Arc<V> {
        self.storage.derived.get_or_compute::<F, _>(|| summarize(&self.storage.items))
    }

    /// Returns a superset of the objects whose controller has this name.
    pub(crate) fn maybe_controlled_by(
        &self,
        namespace: &str,
        name: &str,
    ) -> impl Iterator<Item = &T> + use<'_, T> {
        self.indexes_by_controller(namespace, name).map(|index| &self.storage.items[index])
    }

    /// Inserts an object, replacing any with the same namespace and name.
    pub(crate) fn upsert(&mut self, object: T) {
        self.upsert_all(vec![object]);
    }

    pub fn remove(&mut self, namespace: &str, name: &str) {
        self.items_mut().retain(|item| sort_key(item) != (namespace, name));
    }

    /// Returns all objects that were read, without checking coverage. Never use the result to
    /// conclude that an object does not exist.
    pub fn loaded(&self) -> &[T] {
        &self.storage.items
    }

    /// Looks up an object without checking coverage.
    pub fn find(&self, namespace: &str, name: &str) -> Option<&T> {
        self.position(namespace, name).map(|index| &self.storage.items[index])
    }

    /// Returns the index of an object in [`Listing::loaded`].
    pub fn position(&self, namespace: &str, name: &str) -> Option<usize> {
        let items = &self.storage.items;
        let by_key = self.storage.by_key.get_or_init(|| {
            let hashes = items.iter().map(|item| hash_key(self.lookup_key(item)));
            hashes.zip(0..).collect()
        });
        let index = *by_key.get(&hash_key((namespace, name)))? as usize;
        let matches_key = |item: &T| self.lookup_key(item) == (namespace, name);
        // Fall back to a linear search on a hash collision.
        Some(index)
            .filter(|index| matches_key(&items[*index]))
            .or_else(|| items.iter().position(matches_key))
    }

    /// Returns an object's lookup key. Ignores a namespace that a file set on a cluster-scoped
    /// object.
    fn lookup_key<'i>(&self, item: &'i T) -> (&'i str, &'i str) {
        let (namespace, name) = sort_key(item);
        (if self.kind.info().namespaced { namespace } else { "" }, name)
    }

    /// Returns all objects of the kind.
    ///
    /// # Errors
    /// Fails unless the kind was read cluster-wide.
    pub fn all(&self) -> Result<&[T], NotRead> {
        self.covered(&Scope::Cluster).map(|()| self.storage.items.as_slice())
    }

    /// Returns the objects in a namespace.
    ///
    /// # Errors
    /// Fails unless the namespace or the whole cluster was read.
    pub(crate) fn in_namespace(&self, namespace: &str) -> Result<&[T], NotRead> {
        self.covered(&Scope::Namespace(namespace.to_owned()))
            .map(|()| self.loaded_in_namespace(namespace))
    }

    /// Returns the objects in a namespace, without checking coverage.
    pub(crate) fn loaded_in_namespace(&self, namespace: &str) -> &[T] {
        &self.storage.items[self.namespace_range(namespace)]
    }

    /// Looks up an object. `Ok(None)` means that it is known not to exist.
    ///
    /// # Errors
    /// Fails if the object is missing and its scope was not read.
    pub fn get(&self, namespace: &str, name: &str) -> Result<Option<&T>, NotRead> {
        match self.find(namespace, name) {
            Some(object) => Ok(Some(object)),
            None if namespace.is_empty() => self.all().map(|_| None),
            None => self.in_namespace(namespace).map(|_| None),
        }
    }
}

impl Listing<Pod> {
    /// Marks bound pods that have no status as Running and Ready, and returns whether there were
    /// any.
    ///
    /// Backup tools strip the status. An empty phase reveals this, because the API server sets a
    /// phase on every pod (`pkg/registry/core/pod/strategy.go`, PrepareForCreate).
    pub(crate) fn presume_ready(&mut self) -> bool {
        let lacks_status = |pod: &&mut Pod| pod.node().is_some() && pod.status.phase.is_empty();
        let mut any = false;
        for pod in self.items_mut().iter_mut().filter(lacks_status) {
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
    /// Converts all PDBs to `policy/v1` semantics.
    pub(crate) fn upgrade_to_v1(&mut self) {
        self.items_mut().iter_mut().for_each(PodDisruptionBudget::upgrade_to_v1);
    }
}

/// Returns the swaps that sort a list by key: swap element `i` with element `result[i]`, for
/// ascending `i`. Among equal keys the last comes first, so that `dedup` keeps it.
///
/// The function is not generic, so the sort is compiled once for all kinds.
fn sorting_swaps<'k>(key: &dyn Fn(usize) -> (&'k str, &'k str), count: usize) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).rev().collect();
    order.sort_by_cached_key(|index| key(*index));
    for index in 0..count {
        // An earlier swap moved this element, so follow it to its current index.
        while order[index] < index {
            order[index] = order[order[index]];
        }
    }
    order
}

fn hash_key(key: (&str, &str)) -> u64 {
    foldhash::quality::FixedState::default().hash_one(key)
}

/// Returns the sort key of an object: its namespace and name.
pub(crate) fn sort_key<T: Object>(object: &T) -> (&str, &str) {
    (&object.meta().namespace, &object.meta().name)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn service(namespace: &str, name: &str) -> Service {
        let mut service = Service::default();
        service.metadata.namespace = namespace.to_owned().into();
        name.clone_into(&mut service.metadata.name);
        service
    }

    #[test]
    fn a_fact_follows_the_changes_of_a_pod() {
        let pod = |phase: &str| {
            let mut pod = Pod::default();
            pod.status.phase = phase.into();
            pod
        };
        let is_running = |pods: &Listing<Pod>, pod: &Pod| {
            pods.fact_about(pod, |pod| pod.status.phase == "Running")
        };
        let mut pods = Listing::new(Kind::Pod);
        pods.replace_all(vec![pod("Running")]);
        assert!(is_running(&pods, &pods.storage.items[0]));
        assert!(!is_running(&pods, &pod("Pending")));

        pods.items_mut()[0] = pod("Pending");
        assert!(!is_running(&pods, &pods.storage.items[0]));
    }

    fn ranges(listing: &Listing<Service>) -> [Range<usize>; 4] {
        ["a", "a-b", "b", "c"].map(|namespace| listing.namespace_range(namespace))
    }

    #[test]
    fn a_lookup_by_controller_stays_in_its_namespace() {
        let controlled = |(namespace, name, controller): (&str, &str, &str)| {
            let owner =
                serde_json::json!({"kind": "Deployment", "name": controller, "controller": true});
            let object = serde_json::json!({
                "metadata": {"namespace": namespace, "name": name, "ownerReferences": [owner]}
            });
            serde_json::from_value(object).unwrap()
        };
        let objects = [
            ("a", "before", "web"),
            ("b", "exact", "web"),
            ("b", "hashed", "web-5d4f"),
            ("b", "other", "api"),
            ("c", "after", "web"),
            ("c", "longer", "website"),
        ];
        let mut listing: Listing<Service> = Listing::new(Kind::Service);
        listing.upsert_all(objects.map(controlled).into());
        listing.upsert(service("b", "bare"));
        let names = |namespace| -> Vec<&str> {
            let found = listing.maybe_controlled_by(namespace, "web");
            found.map(|service| service.metadata.name.as_str()).collect()
        };
        assert_eq!(names("a"), ["before"]);
        assert_eq!(names("b"), ["exact", "hashed"]);
        assert_eq!(names("c"), ["after"]);
        assert!(names("d").is_empty());
    }

    #[test]
    fn namespace_ranges_follow_changes_to_the_listing() {
        let mut listing = Listing::new(Kind::Service);
        assert_eq!(ranges(&listing), [0..0, 0..0, 0..0, 0..0]);

        let keys = [("c", "x"), ("a", "y"), ("a-b", "x"), ("a", "x")];
        listing.upsert_all(keys.map(|(namespace, name)| service(namespace, name)).into());
        assert_eq!(ranges(&listing), [0..2, 2..3, 0..0, 3..4]);

        let before = listing.clone();
        listing.upsert(service("b", "x"));
        assert_eq!(ranges(&listing), [0..2, 2..3, 3..4, 4..5]);
        assert_eq!(ranges(&before), [0..2, 2..3, 0..0, 3..4]);
    }
}
