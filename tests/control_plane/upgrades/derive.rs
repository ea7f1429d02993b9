//! Derives upgrades mechanically from the objects of `chart.yaml`.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use fastrand::Rng;
use gpustack_ha::what_if::HELM_FLAGS;
use serde_json::{Value, json};

/// Helm spends most of its time on the OpenAPI documents, only to learn that the server validates
/// fields itself. The upgrades with flags of their own run without this one.
pub const SKIP_OPENAPI: &str = "--disable-openapi-validation";

/// An install, and the upgrade that follows it.
#[derive(Clone, Default)]
pub struct Upgrade {
    pub title: String,
    pub before: Vec<Value>,
    pub install_flags: Vec<String>,
    /// An object, and the JSON patch with which it is edited by hand after the install.
    pub edit: Option<(Value, Value)>,
    pub after: Vec<Value>,
    pub flags: Vec<String>,
    /// Whether its rollouts are known to finish, so that a busy machine may take longer for them.
    pub finishes: bool,
}

/// The kinds whose fields decide what clients can use.
const CLIENT_KINDS: [&str; 8] = [
    "DaemonSet",
    "Ingress",
    "NetworkPolicy",
    "PodDisruptionBudget",
    "Role",
    "Secret",
    "Service",
    "StatefulSet",
];

/// The upgrades of each family, such as `misspell`.
type Families = BTreeMap<&'static str, Vec<Upgrade>>;

pub fn chart() -> Vec<Value> {
    static OBJECTS: LazyLock<Vec<Value>> = LazyLock::new(|| {
        serde_saphyr::from_multiple(include_str!("chart.yaml")).expect("the chart's objects")
    });
    OBJECTS.clone()
}

/// Returns the object with this name.
pub fn named<'a>(objects: &'a mut [Value], name: &str) -> &'a mut Value {
    objects.iter_mut().find(|it| it["metadata"]["name"] == name).expect("an object of the chart")
}

impl Upgrade {
    pub fn unchanged(title: impl Into<String>) -> Self {
        let flags = vec![SKIP_OPENAPI.to_owned()];
        Self { title: title.into(), before: chart(), after: chart(), flags, ..Self::default() }
    }

    pub fn with_new_image(mut self) -> Self {
        for object in self.after.iter_mut().filter(|it| it["kind"] == "Deployment") {
            object["spec"]["template"]["spec"]["containers"][0]["image"] = json!("example:2");
        }
        self
    }

    /// Replaces the flags, including [`SKIP_OPENAPI`].
    pub fn with_flags(self, flags: &str) -> Self {
        Self { flags: flags.split_whitespace().map(str::to_owned).collect(), ..self }
    }
}

/// Returns all upgrades, in an order in which every prefix has all families alike.
pub fn all(seed: u64, help: &str) -> Vec<Upgrade> {
    let mut families = Families::from([("flag", flag_upgrades(help))]);
    for (index, object) in chart().iter().enumerate() {
        let deriver = Deriver { index, object };
        deriver.add_whole_object(&mut families);
        deriver.add_fields(&mut families, String::new());
    }
    let mut rng = Rng::with_seed(seed);
    let mut ranked = Vec::new();
    for mut family in families.into_values() {
        rng.shuffle(&mut family);
        ranked.extend(family.into_iter().enumerate());
    }
    ranked.sort_by_key(|(rank, _)| *rank);
    ranked.into_iter().map(|(_, upgrade)| upgrade).collect()
}

/// Returns an image bump for each switch that this Helm has, and for some flags with a value.
fn flag_upgrades(help: &str) -> Vec<Upgrade> {
    let deprecated = ["--atomic", "--force", "--recreate-pods"];
    let switches =
        HELM_FLAGS.iter().filter(|it| !it.takes_value).map(|it| format!("--{}", it.name));
    let valued = [
        "--description=new",
        "--history-max=1",
        "--labels=team=a",
        "--labels=team=a/b",
        "--output=yaml",
        "--server-side=false",
        "--server-side=true",
        "--server-side=false --force-replace",
        "--server-side=false --force-conflicts",
        "--wait=legacy",
        "--wait --timeout=1s",
    ];
    let flags = switches.chain(valued.map(str::to_owned)).filter(|flag| {
        let name = flag.split(['=', ' ']).next().unwrap_or_default();
        // These two upgrade nothing.
        !["--dry-run", "--help"].contains(&name)
            && (help.contains(&format!("{name} ")) || deprecated.contains(&name))
    });
    flags.map(|it| Upgrade::unchanged(&it).with_new_image().with_flags(&it)).collect()
}

struct Deriver<'a> {
    index: usize,
    object: &'a Value,
}

impl Deriver<'_> {
    fn upgrade(&self, family: &str, detail: &str) -> Upgrade {
        let [kind, name] =
            [&self.object["kind"], &self.object["metadata"]["name"]].map(|it| it.as_str().unwrap());
        Upgrade::unchanged(format!("{family} {kind} {name} {detail}"))
    }

    fn add_whole_object(&self, families: &mut Families) {
        let mut deleted = self.upgrade("delete", "");
        deleted.after.remove(self.index);
        let bumped =
            Upgrade { title: format!("{}with a new image", deleted.title), ..deleted.clone() };
        families.entry("delete").or_default().extend([deleted, bumped.with_new_image()]);
        let mut copied = self.upgrade("copy", "");
        copied.after.push(self.object.clone());
        let name = format!("{}2", self.object["metadata"]["name"].as_str().unwrap());
        copied.after.last_mut().unwrap()["metadata"]["name"] = name.into();
        families.entry("copy").or_default().push(copied);
        for (events, policy) in [
            ("pre-upgrade", None),
            ("post-upgrade", None),
            ("pre-install", None),
            ("post-install,post-upgrade", None),
            ("post-install,pre-upgrade", Some("hook-failed")),
            ("pre-upgrade", Some("before-hook-creation,hook-succeeded")),
        ] {
            let mut upgrade =
                self.upgrade("hook", &format!("{events} {}", policy.unwrap_or_default()));
            let annotations = json!({"helm.sh/hook": events, "helm.sh/hook-delete-policy": policy});
            json_patch::merge(
                &mut upgrade.after[self.index],
                &json!({"metadata": {"annotations": annotations}}),
            );
            if events.starts_with("post-install") {
                upgrade.before.clone_from(&upgrade.after);
            }
            families.entry("hook").or_default().push(upgrade);
        }
    }

    /// Adds an upgrade in which `change` has changed the value at `pointer`.
    fn add(
        &self,
        families: &mut Families,
        family: &'static str,
        (pointer, detail): (&str, &str),
        change: impl FnOnce(&mut Value),
    ) {
        let mut upgrade = self.upgrade(family, detail);
        change(upgrade.after[self.index].pointer_mut(pointer).unwrap());
        // The server accepts most of these, so they get families of their own.
        let is_for_clients = CLIENT_KINDS.iter().any(|kind| self.object["kind"] == *kind)
            && !["/apiVersion", "/kind", "/metadata"].iter().any(|start| detail.starts_with(start));
        let family = match family {
            "change" if is_for_clients => "change for clients",
            "drop" if is_for_clients => "drop for clients",
            other => other,
        };
        families.entry(family).or_default().push(upgrade);
    }

    fn add_fields(&self, families: &mut Families, pointer: String) {
        match self.object.pointer(&pointer).unwrap() {
            Value::Object(fields) => {
                for key in fields.keys() {
                    let child = format!("{pointer}/{}", key.replace('/', "~1"));
                    self.add(families, "misspell", (&pointer, &child), |it| {
                        let value = it.as_object_mut().unwrap().remove(key).unwrap();
                        it[format!("{key}x")] = value;
                    });
                    self.add(families, "drop", (&pointer, &child), |parent| {
                        parent.as_object_mut().unwrap().remove(key);
                    });
                    self.add_fields(families, child);
                }
            }
            Value::Array(items) => {
                for (at, item) in items.iter().enumerate() {
                    let child = format!("{pointer}/{at}");
                    self.add(families, "duplicate", (&pointer, &child), |it| {
                        it.as_array_mut().unwrap().push(item.clone())
                    });
                    self.add(families, "drop", (&pointer, &child), |list| {
                        list.as_array_mut().unwrap().remove(at);
                    });
                    self.add_fields(families, child);
                }
            }
            scalar => self.add_scalar(families, &pointer, scalar),
        }
    }

    fn add_scalar(&self, families: &mut Families, pointer: &str, scalar: &Value) {
        let (other, retyped) = match scalar {
            Value::Bool(it) => (json!(!it), json!(it.to_string())),
            Value::Number(it) => (json!(it.as_i64().unwrap() + 1), json!(it.to_string())),
            text => {
                let text = text.as_str().unwrap();
                let is_amount = text.starts_with(|it: char| it.is_ascii_digit());
                (json!(if is_amount { format!("1{text}") } else { format!("{text}2") }), json!(7))
            }
        };
        self.add(families, "change", (pointer, pointer), |it| *it = other.clone());
        self.add(families, "retype", (pointer, pointer), |it| *it = retyped);
        if scalar.is_number() {
            self.add(families, "change", (pointer, &format!("{pointer} to 0")), |it| {
                *it = json!(0)
            });
        }
        // An edit of a name or a reference would break the release before its upgrade.
        if scalar.is_number()
            || ["/image", "/value", "/level", "/checksum", "/tier", "/cpu"]
                .iter()
                .any(|it| pointer.ends_with(it))
        {
            let patch = json!([{"op": "replace", "path": pointer, "value": other}]);
            let upgrade = Upgrade {
                edit: Some((self.object.clone(), patch)),
                ..self.upgrade("edit by hand", pointer)
            };
            families.entry("edit by hand").or_default().push(upgrade.with_new_image());
        }
    }
}
