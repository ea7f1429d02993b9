//! A blocking client for the API server.

use std::cell::RefCell;
use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use futures::TryStreamExt;
use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::core::WatchEvent;
use kube::{Client, Config};
use serde_json::Value;
use tokio::runtime::Runtime;

use crate::watch_cache::WatchCache;

/// An API client for use by a single thread.
pub struct Api {
    runtime: Runtime,
    client: Client,
    /// Discovery cache: maps `apiVersion/kind` to the plural and whether it is namespaced.
    kinds: RefCell<HashMap<String, (String, bool)>>,
    kubeconfig: PathBuf,
    /// Watch caches, by list path.
    caches: RefCell<HashMap<String, WatchCache>>,
}

/// An error from the API server. The code is 0 if there was no response.
#[derive(Debug)]
pub struct ApiError {
    pub code: u16,
    pub message: String,
}

impl Api {
    pub fn new(kubeconfig: &Path) -> Self {
        Self::with_read_timeout(kubeconfig, Duration::from_secs(20))
    }

    pub fn with_read_timeout(kubeconfig: &Path, timeout: Duration) -> Self {
        let runtime =
            tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        let client = runtime.block_on(async {
            let file = Kubeconfig::read_from(kubeconfig).expect("the kubeconfig");
            let mut config = Config::from_custom_kubeconfig(file, &KubeConfigOptions::default())
                .await
                .expect("a client configuration");
            config.read_timeout = Some(timeout);
            config.disable_compression = true;
            // The tests need to see errors, and the default retry would hide a 503.
            config.default_retry = false;
            Client::try_from(config).expect("a client")
        });
        Self {
            runtime,
            client,
            kinds: RefCell::default(),
            kubeconfig: kubeconfig.to_owned(),
            caches: RefCell::default(),
        }
    }

    fn call(
        &self,
        method: &str,
        path: &str,
        content_type: &str,
        body: Option<&Value>,
    ) -> Result<Value, ApiError> {
        let body = body.map(|body| serde_json::to_vec(body).expect("JSON")).unwrap_or_default();
        let request = http::Request::builder()
            .method(method)
            .uri(path)
            .header("Content-Type", content_type)
            .body(body)
            .expect("a request");
        self.runtime.block_on(self.client.request_text(request)).map_err(api_error).map(|text| {
            // Some paths, such as /readyz, respond with plain text.
            serde_json::from_str(&text).unwrap_or(Value::String(text))
        })
    }

    pub fn get(&self, path: &str) -> Result<Value, ApiError> {
        self.call("GET", path, "application/json", None)
    }

    /// Lists objects from the server's cache. Retries for ten seconds, then panics.
    pub fn list(&self, path: &str) -> Vec<Value> {
        let start = Instant::now();
        loop {
            match self.get(&format!("{path}?resourceVersion=0")) {
                Ok(mut list) => {
                    let items = list["items"].as_array_mut();
                    return items.map(std::mem::take).unwrap_or_default();
                }
                Err(error) => assert!(
                    start.elapsed() < Duration::from_secs(10),
                    "cannot list {path}: {error:?}"
                ),
            }
            std::thread::sleep(Duration::from_millis(200));
        }
    }

    /// Lists objects from a local watch cache, which the first call starts. Use this for polling.
    pub fn list_cached(&self, path: &str) -> Vec<Arc<Value>> {
        self.with_cache(path, WatchCache::objects)
    }

    /// Returns when any of these lists last changed.
    pub fn last_changed(&self, paths: &[&str]) -> Instant {
        let times = paths.iter().map(|path| self.with_cache(path, WatchCache::last_changed));
        times.max().expect("a list")
    }

    fn with_cache<T>(&self, path: &str, read: impl Fn(&WatchCache) -> T) -> T {
        let mut caches = self.caches.borrow_mut();
        read(
            caches
                .entry(path.to_owned())
                .or_insert_with(|| WatchCache::start(&self.kubeconfig, path)),
        )
    }

    /// Calls `on_event` for each added, modified or deleted object until the server ends the watch.
    /// Its second argument is true for a deletion.
    pub fn watch(&self, path: &str, mut on_event: impl FnMut(Value, bool)) {
        let request = http::Request::builder().uri(path).body(Vec::new()).expect("a request");
        self.runtime.block_on(async {
            let Ok(events) = self.client.request_events::<Value>(request).await else {
                return;
            };
            let mut events = std::pin::pin!(events);
            while let Ok(Some(event)) = events.try_next().await {
                match event {
                    WatchEvent::Added(object) | WatchEvent::Modified(object) => {
                        on_event(object, false)
                    }
                    WatchEvent::Deleted(object) => on_event(object, true),
                    WatchEvent::Bookmark(_) => {}
                    // The resource version is too old, so the caller has to list again.
                    WatchEvent::Error(_) => return,
                }
            }
        });
    }

    pub fn post(&self, path: &str, body: &Value) -> Result<Value, ApiError> {
        self.call("POST", path, "application/json", Some(body))
    }

    pub fn merge_patch(&self, path: &str, body: &Value) -> Result<Value, ApiError> {
        self.call("PATCH", path, "application/merge-patch+json", Some(body))
    }

    /// Sends a strategic merge patch, as kubelets do. Lists are merged by key, which keeps the
    /// conditions that others have set.
    pub fn strategic_merge(&self, path: &str, body: &Value) -> Result<Value, ApiError> {
        self.call("PATCH", path, "application/strategic-merge-patch+json", Some(body))
    }

    pub fn delete(&self, path: &str, options: &Value) -> Result<Value, ApiError> {
        self.call("DELETE", path, "application/json", Some(options))
    }

    /// Returns the collection path for `object`, using API discovery.
    pub fn collection_path(&self, object: &Value) -> Result<String, ApiError> {
        let (version, kind) = (str_at(object, "/apiVersion"), str_at(object, "/kind"));
        let root = if version.contains('/') {
            format!("/apis/{version}")
        } else {
            format!("/api/{version}")
        };
        let key = format!("{version}/{kind}");
        if !self.kinds.borrow().contains_key(&key) {
            for resource in self.get(&root)?["resources"].as_array().into_iter().flatten() {
                let name = str_at(resource, "/name");
                if !name.contains('/') {
                    let known = (name.to_owned(), resource["namespaced"] == true);
                    self.kinds
                        .borrow_mut()
                        .insert(format!("{version}/{}", str_at(resource, "/kind")), known);
                }
            }
        }
        let kinds = self.kinds.borrow();
        let (plural, namespaced) = kinds.get(&key).ok_or_else(|| ApiError {
            code: 404,
            message: format!("the server does not know {key}"),
        })?;
        Ok(if *namespaced {
            format!("{root}/namespaces/{}/{plural}", namespace(object))
        } else {
            format!("{root}/{plural}")
        })
    }
}

fn api_error(error: kube::Error) -> ApiError {
    match error {
        kube::Error::Api(status) => ApiError { code: status.code, message: status.message.clone() },
        other => ApiError { code: 0, message: other.to_string() },
    }
}

/// Returns the string at `pointer`, or an empty string.
pub fn str_at<'a>(value: &'a Value, pointer: &str) -> &'a str {
    value.pointer(pointer).and_then(Value::as_str).unwrap_or_default()
}

/// Returns the namespace of `object`, or `default` if it has none.
pub fn namespace(object: &Value) -> &str {
    object.pointer("/metadata/namespace").and_then(Value::as_str).unwrap_or("default")
}

/// Returns whether the condition of type `kind` is `True`.
pub fn has_condition(object: &Value, kind: &str) -> bool {
    object["status"]["conditions"]
        .as_array()
        .into_iter()
        .flatten()
        .any(|condition| condition["type"] == kind && condition["status"] == "True")
}
