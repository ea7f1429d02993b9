//! Watch caches. The simulated kubelets check all pods ten times a second, and listing hundreds of
//! pods that often would saturate the API server.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::api::{Api, str_at};

/// The time without an event after which a watch lists again. Kueue's CRDs have several megabytes.
const IDLE_TIMEOUT: Duration = Duration::from_hours(1);

/// A cached list, which a background thread updates until the process exits.
pub struct WatchCache(Arc<Mutex<Option<CachedList>>>);

struct CachedList {
    /// By namespace and name.
    objects: BTreeMap<(String, String), Arc<Value>>,
    changed: Instant,
}

impl WatchCache {
    /// Starts the watch and waits for the initial list.
    pub fn start(kubeconfig: &Path, path: &str) -> Self {
        let cache = Arc::<Mutex<Option<CachedList>>>::default();
        std::thread::spawn({
            let (kubeconfig, path, cache) =
                (kubeconfig.to_owned(), path.to_owned(), Arc::clone(&cache));
            move || {
                list_and_watch(&Api::with_read_timeout(&kubeconfig, IDLE_TIMEOUT), &path, &cache)
            }
        });
        let start = Instant::now();
        while cache.lock().expect("a mirror").is_none() {
            assert!(start.elapsed() < Duration::from_secs(20), "cannot list {path}");
            std::thread::sleep(Duration::from_millis(10));
        }
        Self(cache)
    }

    pub fn objects(&self) -> Vec<Arc<Value>> {
        let cache = self.0.lock().expect("a mirror");
        cache.iter().flat_map(|cache| cache.objects.values().cloned()).collect()
    }

    /// Returns when an object was last added, modified or deleted.
    pub fn last_changed(&self) -> Instant {
        let cache = self.0.lock().expect("a mirror");
        cache.as_ref().expect("a list that was read").changed
    }
}

fn list_and_watch(api: &Api, path: &str, cache: &Mutex<Option<CachedList>>) {
    loop {
        if let Ok(mut list) = api.get(&format!("{path}?resourceVersion=0")) {
            let items = list["items"].as_array_mut().map(std::mem::take).unwrap_or_default();
            let objects = items
                .into_iter()
                .map(|object| (key(&object), Arc::new(strip_managed_fields(object))))
                .collect();
            let mut guard = cache.lock().expect("a mirror");
            let same = |before: &CachedList| {
                resource_versions(&before.objects).eq(resource_versions(&objects))
            };
            let changed = guard
                .as_ref()
                .filter(|before| same(before))
                .map_or_else(Instant::now, |before| before.changed);
            *guard = Some(CachedList { objects, changed });
            drop(guard);
            let from = str_at(&list, "/metadata/resourceVersion");
            api.watch(&format!("{path}?watch=true&resourceVersion={from}"), |object, deleted| {
                if let Some(cache) = cache.lock().expect("a mirror").as_mut() {
                    cache.changed = Instant::now();
                    match deleted {
                        true => cache.objects.remove(&key(&object)),
                        false => cache
                            .objects
                            .insert(key(&object), Arc::new(strip_managed_fields(object))),
                    };
                }
            });
        }
        std::thread::sleep(Duration::from_millis(50));
    }
}

fn key(object: &Value) -> (String, String) {
    (str_at(object, "/metadata/namespace").to_owned(), str_at(object, "/metadata/name").to_owned())
}

fn resource_versions(
    objects: &BTreeMap<(String, String), Arc<Value>>,
) -> impl Iterator<Item = &str> {
    objects.values().map(|object| str_at(object, "/metadata/resourceVersion"))
}

/// Removes `managedFields`, which are unused and make up half of an object.
fn strip_managed_fields(mut object: Value) -> Value {
    object["metadata"].as_object_mut().map(|metadata| metadata.remove("managedFields"));
    object
}
