//! A checksum of the parts of a pod template that snapshots drop, such as `env`. It tells whether
//! a manifest restarts a workload, without keeping those parts.

use std::hash::{Hash, Hasher};

use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;

use crate::cluster::listing::{CopyOnWrite, Listing};
use crate::cluster::listings::Listings;
use crate::cluster::shared;

use super::slim::Slim;
use super::{PodSpec, PodTemplate};

/// Placeholder for the digest of a template that was read from a snapshot without digests.
const UNKNOWN: &str = "unknown";

/// Fields of a pod spec that are kept only in part.
const PARTLY_KEPT: [&str; 4] = ["containers", "initContainers", "securityContext", "volumes"];

/// Fields that are not hashed, because snapshots keep them or no manifest sets them.
const SKIPPED: [&str; 9] = [
    "args",
    "command",
    "creationTimestamp",
    "image",
    "kubectl.kubernetes.io/restartedAt",
    "labels",
    "ports",
    "resources",
    "serviceAccount",
];

/// The digest of a workload's pod template.
#[derive(Clone, Debug, Default, Eq)]
pub struct TemplateDigest {
    value: String,
    /// Whether the digest was computed from the input, rather than read from it.
    computed: bool,
}

impl TemplateDigest {
    pub(crate) fn is_known(&self) -> bool {
        !self.value.is_empty() && self.value != UNKNOWN
    }

    /// Returns whether both templates have a digest, and the two are not the same.
    pub(crate) fn differs_from(&self, other: &Self) -> bool {
        !self.value.is_empty() && !other.value.is_empty() && self != other
    }

    /// Discards a digest that was computed from a template which had already lost fields.
    fn forget_if_computed(&mut self) {
        if self.computed {
            *self = Self { value: UNKNOWN.to_owned(), computed: false };
        }
    }
}

impl PartialEq for TemplateDigest {
    fn eq(&self, other: &Self) -> bool {
        self.value == other.value
    }
}

impl Hash for TemplateDigest {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.value.hash(state);
    }
}

impl<'de> Deserialize<'de> for TemplateDigest {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Self { value: String::deserialize(deserializer)?, computed: false })
    }
}

impl Serialize for TemplateDigest {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.value)
    }
}

impl Listings {
    /// Marks the digests that an older snapshot lacked as unknown.
    pub(crate) fn forget_computed_digests(&mut self) {
        forget_computed(&mut self.deployments, |workload| &mut workload.spec.template);
        forget_computed(&mut self.stateful_sets, |workload| &mut workload.spec.template);
        forget_computed(&mut self.daemon_sets, |workload| &mut workload.spec.template);
    }
}

fn forget_computed<T: CopyOnWrite>(
    listing: &mut Listing<T>,
    template: fn(&mut T) -> &mut PodTemplate,
) {
    listing.sort_and_dedup();
    let mut workloads = listing.loaded().to_vec();
    workloads
        .iter_mut()
        .for_each(|workload| template(workload).metadata.digest.forget_if_computed());
    listing.upsert_all(workloads);
}

/// A pod template that gets a digest while it is read, unless it has one.
#[derive(Debug)]
pub struct DigestedTemplate(PodTemplate);

impl From<DigestedTemplate> for PodTemplate {
    fn from(digested: DigestedTemplate) -> Self {
        digested.0
    }
}

impl<'de> Deserialize<'de> for DigestedTemplate {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut json = Value::deserialize(deserializer)?;
        let mut template =
            shared::from_parsed(|| PodTemplate::deserialize(&json)).map_err(D::Error::custom)?;
        if template.metadata.digest.value.is_empty() {
            if let Some(spec) = json.get_mut("spec").and_then(Value::as_object_mut) {
                let is_kept =
                    |key: &str| PodSpec::KEYS.contains(&key) && !PARTLY_KEPT.contains(&key);
                spec.retain(|key, _| !is_kept(key));
            }
            // Half of the bits are enough to notice a change, and reveal less about the content.
            let value = format!("{:08x}", digest(&json, "", "").unwrap_or(0) >> 32);
            template.metadata.digest = TemplateDigest { value, computed: true };
        }
        Ok(Self(template))
    }
}

/// Hashes the value of a field, or returns `None` if it is empty or the default. `image` is the
/// image of the enclosing container.
fn digest(value: &Value, field: &str, image: &str) -> Option<u64> {
    match value {
        Value::Object(fields) => {
            let image = value["image"].as_str().unwrap_or(image);
            let is_free_form = matches!(field, "annotations" | "volumeAttributes");
            let counted = fields.iter().filter(|(key, _)| {
                !SKIPPED.contains(&key.as_str()) || is_free_form && !key.contains('/')
            });
            let hashes = counted
                .filter_map(|(key, value)| Some(mix(digest(value, key, image)?, key.as_bytes())));
            // The sum does not depend on the order of the keys.
            hashes.reduce(u64::wrapping_add)
        }
        Value::Array(items) => {
            let hashes = items.iter().filter_map(|item| digest(item, "", image));
            hashes.reduce(|all, next| mix(all, &next.to_le_bytes()))
        }
        _ if is_default(field, value, image) => None,
        Value::String(text) => Some(mix(0, text.as_bytes())),
        other => Some(mix(0, other.to_string().as_bytes())),
    }
}

/// Continues an FNV-1a hash, which is the same in every release and on every machine.
fn mix(seed: u64, bytes: &[u8]) -> u64 {
    let bytes = seed.to_le_bytes().into_iter().chain(bytes.iter().copied()).chain([0xff; 4]);
    bytes.fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    })
}

/// Returns whether the API server fills in or omits this value (`pkg/apis/core/v1/defaults.go`).
fn is_default(field: &str, value: &Value, image: &str) -> bool {
    match field {
        _ if value.is_null() || value == "" => true,
        "apiVersion" => value == "v1",
        "defaultMode" => value == 420,
        "divisor" => value == "0",
        "dnsPolicy" => value == "ClusterFirst",
        "expirationSeconds" => value == 3600,
        "failureThreshold" => value == 3,
        "imagePullPolicy" => value == default_pull_policy(image),
        "initialDelaySeconds" => value == 0,
        "path" => value == "/",
        "periodSeconds" => value == 10,
        "readOnly" | "stdin" | "stdinOnce" | "tty" => value == false,
        "scheme" => value == "HTTP",
        "successThreshold" | "timeoutSeconds" => value == 1,
        "terminationMessagePath" => value == "/dev/termination-log",
        "terminationMessagePolicy" => value == "File",
        "volumeMode" => value == "Filesystem",
        _ => false,
    }
}

fn default_pull_policy(image: &str) -> &'static str {
    let name = image.rsplit('/').next().unwrap_or(image);
    if name.ends_with(":latest") || !name.contains(':') { "Always" } else { "IfNotPresent" }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn digest_of(container: &str, more: &str) -> TemplateDigest {
        let yaml = format!("{{spec: {{containers: [{{name: c, {container}}}], {more}}}}}");
        serde_saphyr::from_str::<DigestedTemplate>(&yaml).unwrap().0.metadata.digest
    }

    #[test]
    fn defaults_and_key_order_do_not_change_the_digest() {
        let manifest = digest_of(
            "image: 'a:1', env: [{name: A, value: x}], readinessProbe: {httpGet: {port: 80}}",
            "",
        );
        let stored = digest_of(
            "env: [{value: x, name: A}], image: 'a:2', imagePullPolicy: IfNotPresent, resources: {}, \
                terminationMessagePolicy: File, readinessProbe: {periodSeconds: 10, httpGet: \
                {port: 80, path: /, scheme: HTTP}}",
            "dnsPolicy: ClusterFirst, securityContext: {}, restartPolicy: Always",
        );
        assert!(manifest.is_known() && !manifest.differs_from(&stored));
    }

    #[test]
    fn dropped_fields_change_the_digest() {
        let plain = digest_of("image: 'a:1', env: [{name: A, value: x}]", "");
        for (container, more) in [
            ("image: 'a:1', env: [{name: A, value: z}]", ""),
            ("image: 'a:1'", ""),
            ("image: 'a:1', env: [{name: A, value: x}], imagePullPolicy: Always", ""),
            (
                "image: 'a:1', env: [{name: A, value: x}]",
                "volumes: [{name: v, configMap: {name: c}}]",
            ),
        ] {
            assert!(plain.differs_from(&digest_of(container, more)), "{container} {more}");
        }
    }
}
