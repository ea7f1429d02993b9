//! A checksum of the parts of a pod template that snapshots drop, such as `env`. It tells whether
//! a manifest restarts a workload, without keeping those parts.
//!
//! A checksum would confirm a guessed password. So a template with credentials has two,
//! `v2:FULL~MASKED`, and a snapshot keeps only `v2:~MASKED`.

use std::hash::{Hash, Hasher};

use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;

use crate::cluster::listing::{CopyOnWrite, Listing};
use crate::cluster::listings::Listings;
use crate::cluster::shared;
use crate::text::credentials;

use super::slim::Slim;
use super::{Meta, PodSpec, PodTemplate, ReloaderFacts};

/// Placeholder for the digest of a template that was read from a snapshot without digests.
const UNKNOWN: &str = "unknown";

/// Placeholder for a digest that `snapshot --no-digests` has left out.
const OMITTED: &str = "v2:omitted";

/// The prefix of digests of [`Rule::Current`].
const VERSION: &str = "v2:";

/// The start of a digest that does not cover the credentials of its template.
const MASKED_VERSION: &str = "v2:~";

/// The end of a digest that equals that of a snapshot, although its credentials may have changed.
const MAY_DIFFER: char = '?';

pub(crate) const RESTARTED_AT: &str = "kubectl.kubernetes.io/restartedAt";

/// Which fields are hashed. A manifest is hashed by the rule of the digest it is compared with.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Rule {
    /// The rule of older snapshots. It skips fields by their name alone, and so misses some, such
    /// as the `command` of a probe.
    First,
    Current,
}

impl Rule {
    /// Returns whether snapshots keep all of a field of the pod spec.
    fn is_kept(self, field: &str) -> bool {
        let is_partial =
            matches!(field, "containers" | "initContainers" | "securityContext" | "volumes");
        let is_partial = is_partial || self == Self::Current && field == "affinity";
        PodSpec::KEYS.contains(&field) && !is_partial
    }

    /// Returns whether a field is not hashed, because snapshots keep it or no manifest sets it.
    fn skips(self, parent: &str, field: &str) -> bool {
        let owner = match field {
            RESTARTED_AT => return true,
            "args" | "command" | "image" | "ports" => "containers",
            "creationTimestamp" | "labels" => "metadata",
            "serviceAccount" => "spec",
            "resources" if self == Self::First => "",
            "limits" | "requests" => return self == Self::Current && parent == "resources",
            _ => return false,
        };
        match self {
            Self::First => !matches!(parent, "annotations" | "volumeAttributes"),
            Self::Current => parent == owner || (parent, owner) == ("initContainers", "containers"),
        }
    }

    fn hash(self, template: &mut Value) -> String {
        if let Some(spec) = template.get_mut("spec").and_then(Value::as_object_mut) {
            spec.retain(|field, _| !self.is_kept(field));
        }
        let bits = shorten(digest(self, template, "", "").unwrap_or(0));
        format!("{}{bits}", if self == Self::Current { VERSION } else { "" })
    }
}

/// Returns the digest of a template, followed by that without its credentials if it has any.
fn hash_with_masked(mut template: Value) -> String {
    let full = Rule::Current.hash(&mut template);
    if !credentials::mask_object(&mut template) {
        return full;
    }
    format!("{full}~{}", Rule::Current.hash(&mut template).trim_prefix(VERSION))
}

/// Returns a digest, or its JSON, as a snapshot keeps it.
pub(crate) fn without_full_digest(digest: &str) -> String {
    match (digest.split_once(VERSION), digest.split_once('~')) {
        (Some((start, _)), Some((_, masked))) => format!("{start}{MASKED_VERSION}{masked}"),
        _ => digest.to_owned(),
    }
}

pub(super) fn checksum(text: &str) -> String {
    shorten(mix(0, text.as_bytes()))
}

/// Half of the bits are enough to notice a change, and reveal less about the content.
fn shorten(hash: u64) -> String {
    format!("{:08x}", hash >> 32)
}

/// The digest of a workload's pod template.
#[derive(Clone, Debug, Default, Eq)]
pub struct TemplateDigest {
    value: String,
    /// Whether the digest was computed from the input, rather than read from it.
    computed: bool,
    /// The whole template, until the workload's metadata has been read.
    source: Option<Box<Value>>,
}

impl TemplateDigest {
    /// Computes the digest without the fields that were set by hand, because a manifest lacks them
    /// and leaves them as they are.
    fn finish(&mut self, workload: &Meta) {
        if let Some(mut template) = self.source.take() {
            workload.managed_fields.template_edits().for_each(|it| it.remove_from(&mut template));
            (self.value, self.computed) = (hash_with_masked(*template), true);
        }
    }

    /// Returns the digest of a manifest's template, for a comparison with this one.
    pub(crate) fn of_manifest(&self, template: &Value) -> Self {
        let mut template = template.clone();
        let value = if self.value.starts_with(MASKED_VERSION) {
            without_full_digest(&hash_with_masked(template))
        } else if self.value.contains('~') {
            hash_with_masked(template)
        } else if self.is_known() && !self.is_current() {
            Rule::First.hash(&mut template)
        } else {
            Rule::Current.hash(&mut template)
        };
        Self { value, ..Self::default() }
    }

    /// Makes a manifest's digest differ from `old` if only credentials could tell them apart.
    pub(crate) fn doubt_credentials(&mut self, old: &Self) {
        if self == old && self.value.starts_with(MASKED_VERSION) {
            self.value.push(MAY_DIFFER);
        }
    }

    /// Returns whether [`Self::doubt_credentials`] has changed it.
    pub(crate) fn is_doubted(&self) -> bool {
        self.value.ends_with(MAY_DIFFER)
    }

    /// Returns a digest that differs from this one.
    pub(crate) fn changed(&self) -> Self {
        Self { value: format!("{}+", self.value), ..Self::default() }
    }

    /// Returns whether the template was read by a version that hashes all fields.
    pub(crate) fn is_current(&self) -> bool {
        self.value.starts_with(VERSION)
    }

    pub(crate) fn is_known(&self) -> bool {
        !self.value.is_empty() && self.value != UNKNOWN && !self.is_omitted()
    }

    pub(crate) fn is_omitted(&self) -> bool {
        self.value == OMITTED
    }

    fn omit(&mut self) {
        // The prefix also says which fields the template has, so an older one does not get it.
        let value = if self.is_current() { OMITTED } else { UNKNOWN };
        *self = Self { value: value.to_owned(), ..Self::default() };
    }

    /// Returns whether both templates have a digest, and the two are not the same.
    pub(crate) fn differs_from(&self, other: &Self) -> bool {
        !self.value.is_empty() && !other.value.is_empty() && self != other
    }

    /// Discards a digest that was computed from a template which had already lost fields.
    fn forget_if_computed(&mut self) {
        if self.computed {
            *self = Self { value: UNKNOWN.to_owned(), ..Self::default() };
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
        Ok(Self { value: String::deserialize(deserializer)?, ..Self::default() })
    }
}

impl Serialize for TemplateDigest {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.value)
    }
}

impl PodTemplate {
    /// Records what needs both the whole template and the metadata of its workload.
    pub(super) fn finish(&mut self, workload: &Meta) {
        if let Some(template) = &self.metadata.digest.source {
            self.metadata.reloader =
                ReloaderFacts::if_annotated(workload.annotations.retained(), template)
                    .map(Box::new);
            self.metadata.needs = super::template_facts::required_config(template);
        }
        self.metadata.digest.finish(workload);
    }

    pub(crate) fn is_same_but_for_restart(&self, other: &Self) -> bool {
        self.spec == other.spec
            && self.metadata.labels == other.metadata.labels
            && self.metadata.digest == other.metadata.digest
    }
}

impl Listings {
    /// Marks the digests that an older snapshot lacked as unknown.
    pub(crate) fn forget_computed_digests(&mut self) {
        self.edit_digests(TemplateDigest::forget_if_computed);
    }

    pub(crate) fn omit_digests(&mut self) {
        self.edit_digests(TemplateDigest::omit);
    }

    fn edit_digests(&mut self, edit: fn(&mut TemplateDigest)) {
        edit_digests_in(edit, &mut self.deployments, |workload| &mut workload.spec.template);
        edit_digests_in(edit, &mut self.stateful_sets, |workload| &mut workload.spec.template);
        edit_digests_in(edit, &mut self.jobs, |workload| &mut workload.spec.template);
        edit_digests_in(edit, &mut self.daemon_sets, |workload| &mut workload.spec.template);
    }
}

fn edit_digests_in<T: CopyOnWrite>(
    edit: fn(&mut TemplateDigest),
    listing: &mut Listing<T>,
    template: fn(&mut T) -> &mut PodTemplate,
) {
    listing.sort_and_dedup();
    let mut workloads = listing.loaded().to_vec();
    workloads.iter_mut().for_each(|workload| edit(&mut template(workload).metadata.digest));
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
        let json = Value::deserialize(deserializer)?;
        // The library's message quotes the value, which may be a credential.
        let mut template = shared::from_parsed(|| PodTemplate::deserialize(&json))
            .or_else(|_| shared::from_parsed(|| serde_path_to_error::deserialize(&json)))
            .map_err(|error| {
                D::Error::custom(format_args!("{} has the wrong type", error.path()))
            })?;
        if let Some(time) = json["metadata"]["annotations"][RESTARTED_AT].as_str() {
            time.clone_into(&mut template.metadata.restarted_at);
        }
        template.metadata.security = template.metadata.security.with_template(&json);
        if template.metadata.digest.value.is_empty() {
            template.metadata.digest.source = Some(Box::new(json));
        }
        Ok(Self(template))
    }
}

/// Hashes the value of a field, or returns `None` if it is empty or the default. `image` is the
/// image of the enclosing container.
fn digest(rule: Rule, value: &Value, field: &str, image: &str) -> Option<u64> {
    match value {
        Value::Object(fields) => {
            let image = value["image"].as_str().or(value["reference"].as_str()).unwrap_or(image);
            let counted = fields.iter().filter(|(key, _)| !rule.skips(field, key));
            let hashes = counted.filter_map(|(key, value)| {
                Some(mix(digest(rule, value, key, image)?, key.as_bytes()))
            });
            // The sum does not depend on the order of the keys.
            hashes.reduce(u64::wrapping_add)
        }
        Value::Array(items) => {
            let field = if rule == Rule::Current { field } else { "" };
            let hashes = items.iter().filter_map(|item| digest(rule, item, field, image));
            hashes.reduce(|all, next| mix(all, &next.to_le_bytes()))
        }
        _ if is_default(field, value, image) => None,
        _ if rule == Rule::Current && field == "pullPolicy" => {
            (value != default_pull_policy(image)).then(|| mix(0, value.to_string().as_bytes()))
        }
        _ if matches!(field, "sizeLimit" | "divisor") => {
            let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            Some(mix(0, canonical_quantity(&text).unwrap_or(text).as_bytes()))
        }
        Value::String(text) => Some(mix(0, text.as_bytes())),
        other => Some(mix(0, other.to_string().as_bytes())),
    }
}

/// Formats a whole quantity as the API server does, with the largest suffix of its kind that leaves
/// no fraction (`k8s.io/apimachinery/pkg/api/resource/quantity.go`, CanonicalizeBytes).
fn canonical_quantity(text: &str) -> Option<String> {
    let (number, suffix) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let (base, suffixes) = match suffix.ends_with('i') {
        true => (1024_u128, ["", "Ki", "Mi", "Gi", "Ti", "Pi"]),
        false => (1000, ["", "k", "M", "G", "T", "P"]),
    };
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let power = u32::try_from(suffixes.iter().position(|it| *it == suffix)?).ok()?;
    let scaled = format!("{whole}{fraction}").parse::<u128>().ok()?.checked_mul(base.pow(power))?;
    let divisor = 10_u128.checked_pow(u32::try_from(fraction.len()).ok()?)?;
    let amount = Some(scaled / divisor).filter(|it| *it > 0 && scaled % divisor == 0)?;
    let mut units = (0..).zip(suffixes).map(|(power, suffix)| (base.pow(power), suffix));
    let (unit, suffix) = units.by_ref().filter(|(unit, _)| amount % unit == 0).last()?;
    Some(format!("{}{suffix}", amount / unit))
}

/// Continues an FNV-1a hash, which is the same in every release and on every machine.
fn mix(seed: u64, bytes: &[u8]) -> u64 {
    let bytes = seed.to_le_bytes().into_iter().chain(bytes.iter().copied()).chain([0xff; 4]);
    bytes.fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    })
}

/// Returns whether the API server fills in or omits this value (`pkg/apis/core/v1/defaults.go`).
pub(crate) fn is_default(field: &str, value: &Value, image: &str) -> bool {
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

    #[test]
    fn quantities_get_their_largest_suffix() {
        for (text, expected) in
            [("2048Mi", "2Gi"), ("1.5Gi", "1536Mi"), ("1000M", "1G"), ("1", "1")]
        {
            assert_eq!(canonical_quantity(text).as_deref(), Some(expected));
        }
        assert_eq!(canonical_quantity("1m"), None);
    }

    fn digest_of(container: &str, more: &str) -> TemplateDigest {
        let yaml = format!("{{spec: {{containers: [{{name: c, {container}}}], {more}}}}}");
        TemplateDigest::default().of_manifest(&serde_saphyr::from_str(&yaml).unwrap())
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
    fn a_snapshot_confirms_no_credential_but_notices_other_changes() {
        let template = |level, password| {
            let env = [("LEVEL", level), ("DB_PASSWORD", password)];
            let env = env.map(|(name, value)| serde_json::json!({"name": name, "value": value}));
            serde_json::json!({"spec": {"containers": [{"env": env}]}})
        };
        let digest = |value| TemplateDigest { value, ..TemplateDigest::default() };
        let full = digest(hash_with_masked(template("1", "a")));
        assert!(!full.differs_from(&full.of_manifest(&template("1", "a"))));
        assert!(full.differs_from(&full.of_manifest(&template("1", "b"))));

        let saved = digest(without_full_digest(&full.value));
        assert_eq!(saved.value, without_full_digest(&hash_with_masked(template("1", "b"))));
        for (level, is_doubted) in [("1", true), ("2", false)] {
            let mut new = saved.of_manifest(&template(level, "a"));
            new.doubt_credentials(&saved);
            assert!(saved.differs_from(&new) && new.is_doubted() == is_doubted);
        }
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
