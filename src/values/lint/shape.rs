//! Lints unknown or ignored keys, and values of the wrong type.

use crate::document::codes::Code;
use crate::document::helm_values::quote_if_needed;
use crate::gpustack::components::ComponentId;
use crate::text::suggest::closest_name;
use crate::values::reader::{MapEntry, YamlData, YamlMap, YamlNode};
use crate::values::schema::{self, KEYS, KeyType};
use crate::values::source::Span;

use super::indentation::{self, UnderIndentedBlock};
use super::switches::{is_in_disabled_component, would_disable};
use super::{ConfiguredChart, Fault, TextEdit, dotted_keys, join_path};

/// The header lines that `helm get values` prints above the values.
const HELM_GET_HEADERS: [&str; 2] = ["USER-SUPPLIED VALUES", "COMPUTED VALUES"];

/// Keys that only occur together in a full copy of the chart's default values.
const FULL_DUMP_KEYS: [&str; 6] = [
    "cleanupOnUninstall",
    "commonAnnotations",
    "csi-driver-nfs.image.nfs.tag",
    "csi-driver-s3.images.s3",
    "kueue.controllerManager.manager.image.tag",
    "node-feature-discovery.image.tag",
];

/// The valid fields of structures that are passed to the API server unchanged. It drops all others.
const API_FIELDS: &[(&str, &[&str])] = &[
    (
        "topologySpreadConstraints",
        &[
            "labelSelector",
            "matchLabelKeys",
            "maxSkew",
            "minDomains",
            "nodeAffinityPolicy",
            "nodeTaintsPolicy",
            "topologyKey",
            "whenUnsatisfiable",
        ],
    ),
    ("labelSelector", &["matchExpressions", "matchLabels"]),
    ("tolerations", &["effect", "key", "operator", "tolerationSeconds", "value"]),
    ("affinity", &["nodeAffinity", "podAffinity", "podAntiAffinity"]),
];

/// Appends the key and type faults to `faults`. Returns whether the input is a values file at all.
pub(super) fn check(chart: &ConfiguredChart<'_>, faults: &mut Vec<Fault>) -> bool {
    let root = &chart.values.root;
    if let (Some(first), Some(kind)) = (root.get("apiVersion"), root.get("kind")) {
        faults.push(manifest_fault(first, kind));
        return false;
    }
    let mut shape = ShapeChecker { chart, faults };
    shape.check_map("", root);
    for (key, at) in &chart.values.unread {
        let fault = Fault::at(
            Code::ValuesIgnoredKey,
            *at,
            key,
            "helm reads only the first document of a file, and this is another",
        );
        let fault = fault.with_consequence("nothing from here on has an effect");
        shape.faults.push(
            fault.with_advice("remove the `---` above, or give helm a file of its own with -f"),
        );
    }
    shape.report_full_dump();
    true
}

/// Reports a Kubernetes manifest that was passed in place of a values file.
fn manifest_fault(first: &MapEntry, kind: &MapEntry) -> Fault {
    // Manifests that declare a GPUStack release were already unpacked, so this one has none.
    let kind = kind.value.as_str().unwrap_or("Kubernetes object");
    let fault = Fault::at(
        Code::ValuesUnknownKey,
        first.span,
        &first.key,
        format!("this is a {kind}, and nothing in the file installs a chart of GPUStack's"),
    );
    let fault = fault
        .with_rendered("the chart's defaults")
        .with_consequence("as a values file no key of it has an effect");
    fault.with_advice("name the values file, or the one that holds GPUStack's release")
}

struct ShapeChecker<'a> {
    chart: &'a ConfiguredChart<'a>,
    faults: &'a mut Vec<Fault>,
}

impl ShapeChecker<'_> {
    fn check_map(&mut self, path: &str, map: &YamlMap) {
        self.report_duplicates(path, map);
        // A parent chart's `global` is shared with other subcharts, so it cannot be checked.
        let shared =
            path.is_empty() && self.chart.values.release.parent_values.get("global").is_some();
        let mut rest = map.entries.as_slice();
        while let Some(entry) = rest.first() {
            let below = join_path(path, &entry.key);
            let under_indented = UnderIndentedBlock::find_after(self.chart, path, rest)
                .filter(|_| !is_in_disabled_component(self.chart, &below));
            rest = &rest[1 + under_indented.as_ref().map_or(0, UnderIndentedBlock::entry_count)..];
            match (under_indented, schema::key_type(&below).filter(|_| !entry.key.contains('.'))) {
                _ if shared && entry.key == "global" => {}
                (Some(under_indented), _) => {
                    let empty_parent = null_map_fault(self.chart, &below, entry);
                    self.faults.push(under_indented.explain(self.chart, empty_parent));
                }
                (None, Some(key_type)) => self.check_entry(&below, key_type, entry, map),
                (None, None) => self.report_unknown(path, entry, map),
            }
        }
    }

    /// Reports keys that are overridden by a later duplicate in the same map.
    fn report_duplicates(&mut self, path: &str, map: &YamlMap) {
        for (entry, by) in &map.overridden {
            let line = self.chart.values.sources[by.file].excerpt(by.start, by.end).line;
            let key = &entry.key;
            let fault = Fault::at(
                Code::ValuesIgnoredKey,
                entry.span,
                join_path(path, key),
                format!("`{key}` is given again in line {line}, and only that one counts"),
            );
            let fault = fault.with_consequence("nothing that stands below this one has an effect");
            self.faults.push(fault.with_advice("put both into one"));
        }
    }

    fn check_entry(&mut self, path: &str, key_type: KeyType, entry: &MapEntry, map: &YamlMap) {
        let value = &entry.value;
        if let Some((minor, patch)) = self.chart.values.release.location.required_version(path) {
            let key = self.chart.full_key(path);
            let message = format!("charts before 0.{minor}.{patch} do not read `{key}`");
            let fault = Fault::at(Code::ValuesIgnoredKey, entry.span, path, message);
            let fault = fault
                .with_rendered(describe_default(path, path))
                .with_consequence(consequence_if_unset(path));
            return self.faults.push(fault.with_advice("upgrade the chart, or leave it out"));
        }
        match (key_type, &value.data) {
            (KeyType::Misspelled(intended), _) => self.report_misplaced(path, intended, entry, map),
            (KeyType::Ignored(instead), _) => self.report_ignored(path, instead, entry, map),
            (KeyType::Replaced(keys, effect), _) => {
                let keys = Vec::from_iter(keys.iter().map(|it| self.chart.full_key(it)));
                self.report_ignored(path, &format!("{} {effect}", keys.join(" and ")), entry, map);
            }
            (KeyType::Section(_), YamlData::Map(map)) => self.check_map(path, map),
            // A disabled component is not rendered, so its null maps do no harm.
            (KeyType::Section(_), YamlData::Null) if is_in_disabled_component(self.chart, path) => {
            }
            (KeyType::Section(_), YamlData::Null) => {
                self.faults.push(null_map_fault(self.chart, path, entry))
            }
            // Null removes the default, which is valid for any type.
            (KeyType::Any, _) | (_, YamlData::Null) => {}
            (KeyType::Bool, YamlData::Bool(_)) | (KeyType::Integer, YamlData::Number(_)) => {}
            (KeyType::IntOrPercent, YamlData::Number(_) | YamlData::Text(_)) => {}
            (KeyType::Choice(words), YamlData::Text(text)) if words.contains(&text.as_str()) => {}
            (KeyType::Labels, YamlData::Map(labels)) => self.check_labels(path, labels),
            (KeyType::Object, YamlData::Map(map)) => self.check_api_fields(path, map),
            (KeyType::MapList, YamlData::List(items)) => {
                items.iter().for_each(|item| self.check_list_item(path, item, entry))
            }
            (KeyType::StringList, YamlData::List(_)) => {}
            _ => self.faults.push(self.wrong_type_fault(path, key_type, entry)),
        }
    }

    /// Reports a key that is a known misspelling or is in the wrong place.
    fn report_misplaced(&mut self, path: &str, intended: &str, entry: &MapEntry, map: &YamlMap) {
        let (map_path, correct) = intended.rsplit_once('.').unwrap_or(("", intended));
        let here = path.rsplit_once('.').map_or("", |(map_path, _)| map_path);
        let fault =
            Fault::at(code_for_path(path, Code::ValuesWrongKey), entry.span, path, String::new());
        let fault = fault
            .meant_as(intended)
            .with_rendered(describe_default(path, intended))
            .with_consequence(consequence_if_unset(intended));
        let [path, target] = [path, intended].map(|it| self.chart.full_key(it));
        self.faults.push(if map_path == here && map.get(correct).is_some() {
            Fault {
                message: format!(
                    "the chart reads `{correct}`, which is here too, and not `{}`",
                    entry.key
                ),
                consequence: "what reads manifests strictly rejects the field".to_owned(),
                renders: "a field that the API server does not know".to_owned(),
                ..fault.with_advice(format!("remove `{}`", entry.key))
            }
        } else if map_path == here && would_disable(intended, &entry.value) {
            Fault {
                message: format!("the chart does not read `{}` here, but `{correct}`", entry.key),
                consequence: "it has no effect, so the component is there".to_owned(),
                ..fault.with_advice(format!(
                    "remove it: with `{correct}` the next upgrade would delete the component"
                ))
            }
        } else if map_path == here && self.is_single_replica_pdb(map_path) {
            Fault {
                message: format!("the chart does not read `{}` here, but `{correct}`", entry.key),
                consequence: "a PDB over one replica would stop every drain".to_owned(),
                ..fault
                    .with_advice(format!(
                        "run two replicas or more and write `{correct}`, or remove it"
                    ))
                    .with_edit(self.rename_edit(here, entry, correct))
            }
        } else if map_path == here {
            Fault {
                message: format!("the chart does not read `{}` here, but `{correct}`", entry.key),
                ..fault
                    .with_advice(format!("write `{correct}`"))
                    .with_edit(self.rename_edit(here, entry, correct))
            }
        } else if let Some(advice) = indentation::indent_advice(self.chart, here, entry, map) {
            Fault { message: format!("nothing reads `{path}`"), ..fault.with_advice(advice) }
        } else {
            Fault {
                message: format!("nothing reads `{path}`; the key is `{target}`"),
                ..fault.with_advice(format!("move it to `{target}`"))
            }
        });
    }

    /// Returns whether `path` is the PDB of a component with a single replica.
    fn is_single_replica_pdb(&self, path: &str) -> bool {
        let mut ids = ComponentId::ALL.iter();
        let id = ids.find(|id| id.info().budget.is_some_and(|(budget, _)| budget == path));
        id.is_some_and(|id| self.chart.replicas(*id) < 2)
    }

    fn report_ignored(&mut self, path: &str, instead: &str, entry: &MapEntry, map: &YamlMap) {
        let message = format!("nothing reads `{}`: {instead}", self.chart.full_key(path));
        let fault =
            Fault::at(code_for_path(path, Code::ValuesIgnoredKey), entry.span, path, message);
        let fault = fault
            .with_rendered(describe_default(path, path))
            .with_consequence(consequence_if_unset(path));
        let fix = match path.ends_with(MAX_UNAVAILABLE) {
            true => {
                "write minAvailable in its place, with one less than there are replicas".to_owned()
            }
            false => format!("remove it: {instead}"),
        };
        let map_path = path.rsplit_once('.').map_or("", |(map_path, _)| map_path);
        let fix = indentation::indent_advice(self.chart, map_path, entry, map).unwrap_or(fix);
        self.faults.push(fault.with_advice(fix));
    }

    /// Reports a key that the chart does not have.
    fn report_unknown(&mut self, map_path: &str, entry: &MapEntry, map: &YamlMap) {
        let key = &entry.key;
        let path = join_path(map_path, key);
        if is_helper(self.chart, map_path, entry) {
            return;
        }
        let fault = |message: String| {
            Fault::at(Code::ValuesUnknownKey, entry.span, &path, message).with_rendered("nothing")
        };
        if dotted_keys::is_path(map_path, key) {
            let fault = dotted_keys::fault(self.chart, &path, entry);
            return self.faults.push(fault.with_consequence(consequence_if_unset(&path)));
        }
        if let Some(odd) = key.chars().find(|character| !character.is_ascii_graphic()) {
            let plain: String = key.chars().filter(char::is_ascii_graphic).collect();
            let known = schema::key_type(&join_path(map_path, &plain)).is_some();
            let fault = fault(format!(
                "the key has the character U+{:04X} in it, which nothing reads",
                u32::from(odd)
            ));
            let rename = known.then(|| self.rename_edit(map_path, entry, &plain)).flatten();
            self.faults.push(
                fault
                    .with_consequence(consequence_if_unset(&path))
                    .with_advice(format!("write `{plain}`"))
                    .with_edit(rename),
            );
            return;
        }
        let parent = if map_path.is_empty() {
            "the chart".to_owned()
        } else {
            self.chart.full_key(map_path)
        };
        let unknown =
            fault(format!("{parent} has no key `{key}`")).with_consequence("it has no effect");
        // A near miss in the same map is more likely than a lost indentation, unless the key above
        // has exactly this child.
        let is_typo = nearest_name(key, &schema::child_keys(map_path)).is_some()
            && valid_paths_for_key(key).is_empty();
        if let Some(advice) =
            indentation::indent_advice(self.chart, map_path, entry, map).filter(|_| !is_typo)
        {
            return self.faults.push(unknown.with_advice(advice));
        }
        let Some(intended) = suggest_key(map_path, key) else {
            // The Topograph subchart, whose keys are not checked, may read further global keys.
            if map_path != "global" || !self.chart.bool_or("topograph.enabled", false) {
                self.faults.push(unknown.with_advice(move_or_remove(self.chart, map_path, key)));
            }
            return;
        };
        let (intended_parent, correct) = intended.rsplit_once('.').unwrap_or(("", &intended));
        let rename = (intended_parent == map_path && map.get(correct).is_none())
            .then(|| self.rename_edit(map_path, entry, correct));
        let [written, target] = [&path, &intended].map(|it| self.chart.full_key(it));
        let fault = fault(format!("nothing reads `{written}`; did you mean `{target}`?"));
        let fix = if intended_parent == map_path {
            format!("write `{correct}`")
        } else {
            format!("move it to `{target}`")
        };
        self.faults.push(
            fault
                .meant_as(&intended)
                .with_consequence(consequence_if_unset(&intended))
                .with_advice(fix)
                .with_edit(rename.flatten()),
        );
    }

    /// Returns the edit that renames a key. Returns `None` if the key comes from an alias, or if
    /// the rename would disable a component.
    fn rename_edit(&self, map_path: &str, entry: &MapEntry, name: &str) -> Option<TextEdit> {
        if would_disable(&join_path(map_path, name), &entry.value) {
            return None;
        }
        let written = self.chart.values.sources[entry.span.file].slice(entry.span);
        let text = name.to_owned();
        (written.trim_matches(['"', '\'']) == entry.key)
            .then_some(TextEdit { span: entry.span, text })
    }

    /// Checks that node or pod label values are strings.
    fn check_labels(&mut self, path: &str, labels: &YamlMap) {
        for entry in &labels.entries {
            let written = self.chart.values.sources[entry.span.file].slice(entry.value.span);
            let text = match &entry.value.data {
                YamlData::Text(_) | YamlData::Null => continue,
                YamlData::Bool(flag) => flag.to_string(),
                _ => written.to_owned(),
            };
            let fault = Fault::at(
                Code::ValuesType,
                entry.span,
                join_path(path, &entry.key),
                format!("a label is text, and this is {}", entry.value.data.type_name()),
            );
            let fault = fault.with_rendered(format!("`{text}` without quotes")).with_consequence(
                "the API server rejects the object, and the install or upgrade fails",
            );
            let edit = (written == text)
                .then(|| TextEdit { span: entry.value.span, text: format!("\"{text}\"") });
            self.faults.push(if entry.key.starts_with("node-role.kubernetes.io/") {
                fault.with_advice(format!(
                    "write \"{text}\", or \"\", as your nodes have it: kubectl get nodes \
                        --show-labels"
                ))
            } else {
                fault.with_advice(format!("write \"{text}\"")).with_edit(edit)
            });
        }
    }

    /// Checks an item in a list of maps.
    fn check_list_item(&mut self, path: &str, item: &YamlNode, entry: &MapEntry) {
        if let Some(map) = item.as_map() {
            return self.check_api_fields(path, map);
        }
        let fault = Fault::at(
            Code::ValuesType,
            item.span,
            path,
            format!("`{}` is a list of maps, and this is {}", entry.key, item.data.type_name()),
        );
        let fault = fault.with_consequence("helm stops: nothing is installed");
        let edit = item.as_str().filter(|_| entry.key == "imagePullSecrets").map(|name| TextEdit {
            span: item.span,
            text: format!("{{name: {}}}", quote_if_needed(name)),
        });
        let fix = match &edit {
            Some(edit) => format!("write `{}`", edit.text),
            None => "write a map".to_owned(),
        };
        self.faults.push(fault.with_advice(fix).with_edit(edit));
    }

    /// Checks the field names of a structure that is passed to the API server unchanged.
    fn check_api_fields(&mut self, path: &str, map: &YamlMap) {
        self.report_duplicates(path, map);
        let name = path.rsplit('.').next().unwrap_or(path);
        let Some((_, fields)) = API_FIELDS.iter().find(|(known, _)| *known == name) else {
            return;
        };
        for entry in &map.entries {
            let below = join_path(path, &entry.key);
            if fields.contains(&entry.key.as_str()) {
                if let (Some(map), "labelSelector") = (entry.value.as_map(), entry.key.as_str()) {
                    self.check_api_fields(&below, map);
                }
                continue;
            }
            let correct = nearest_name(&entry.key, fields);
            let fault = Fault::at(
                Code::ValuesWrongKey,
                entry.span,
                &below,
                match correct {
                    Some(correct) => {
                        format!("the API server knows no `{}` here, but `{correct}`", entry.key)
                    }
                    None => format!("the API server knows no `{}` here", entry.key),
                },
            );
            let fault = fault.with_rendered("a field that the API server drops").with_consequence(
                match correct {
                    Some("labelSelector") => {
                        "the constraint counts no pod, and spreads nothing".to_owned()
                    }
                    _ => "it has no effect".to_owned(),
                },
            );
            let rename = correct
                .filter(|correct| map.get(correct).is_none())
                .and_then(|correct| self.rename_edit(path, entry, correct));
            let fix = correct
                .map(|correct| format!("write `{correct}`"))
                .or_else(|| indentation::advice_after_blank(self.chart, entry, map))
                .unwrap_or_else(|| "remove it".to_owned());
            self.faults.push(fault.with_advice(fix).with_edit(rename));
        }
    }

    fn wrong_type_fault(&self, path: &str, key_type: KeyType, entry: &MapEntry) -> Fault {
        let (wanted, correct) = match (key_type, entry.value.as_str()) {
            (KeyType::Bool, text) => {
                ("true or false", text.filter(|text| ["true", "false"].contains(text)))
            }
            (KeyType::Integer, text) => {
                ("a whole number", text.filter(|text| text.parse::<u32>().is_ok()))
            }
            (KeyType::IntOrPercent, _) => ("a whole number or a percentage", None),
            (KeyType::Choice(words), Some(text)) => {
                let same = |word: &&&str| word.eq_ignore_ascii_case(text);
                ("Recreate or RollingUpdate", words.iter().find(same).copied())
            }
            (KeyType::Choice(_), None) => ("Recreate or RollingUpdate", None),
            (KeyType::MapList | KeyType::StringList, _) => ("a list", None),
            _ => ("a map", None),
        };
        let kind = match (&entry.value.data, key_type) {
            (YamlData::Text(text), _) if text.len() < 30 => format!("the text \"{text}\""),
            (data, _) => data.type_name().to_owned(),
        };
        let fault = Fault::at(
            Code::ValuesType,
            entry.span,
            path,
            format!("`{}` takes {wanted}, and this is {kind}", entry.key),
        );
        let fault = fault.with_consequence("helm stops: nothing is installed");
        let edit =
            correct.map(|correct| TextEdit { span: entry.value.span, text: correct.to_owned() });
        let written = self.chart.values.sources[entry.span.file].slice(entry.value.span);
        fault
            .with_advice(correct.map_or_else(
                || format!("write {wanted}"),
                |correct| format!("write `{}: {correct}`", entry.key),
            ))
            .with_edit(
                edit.filter(|_| !written.starts_with('*') && !would_disable(path, &entry.value)),
            )
    }

    /// Reports a file that is a full dump of a release's or the chart's values.
    fn report_full_dump(&mut self) {
        let root = &self.chart.values.root;
        let whole = FULL_DUMP_KEYS.iter().all(|path| self.chart.get(path).is_some());
        let Some(first) =
            root.get(HELM_GET_HEADERS[1]).or_else(|| root.entries.first().filter(|_| whole))
        else {
            return;
        };
        let fault = Fault::at(
            Code::ValuesReplacesDefault,
            first.span,
            &first.key,
            "this states the chart's defaults too, as `helm get values -a` prints them",
        );
        let fault = fault
            .with_rendered(
                "images, tolerations and configuration of the chart that they were copied from",
            )
            .with_consequence("after an upgrade the new chart runs the old images");
        self.faults.push(fault.with_advice(
            "keep what is your own: `helm get values RELEASE`, without -a, prints that",
        ));
    }
}

/// Reports a map that is set to null, which removes all of its defaults.
fn null_map_fault(chart: &ConfiguredChart<'_>, path: &str, entry: &MapEntry) -> Fault {
    let fault = Fault::at(
        Code::ValuesType,
        entry.span,
        path,
        format!("`{}` is empty, which takes all of its defaults away", entry.key),
    );
    let fault = match path {
        "kueue" => fault
            .with_rendered(
                "Kueue as its own project ships it: other names, image and configuration, no \
                tolerations",
            )
            .with_consequence("GPUStack does not find it"),
        "csi-driver-nfs" | "csi-driver-s3" => {
            fault.with_rendered("the driver under its own project's name").with_consequence(
                "no storage class of GPUStack asks for it, so no volume is provisioned",
            )
        }
        _ => fault.with_consequence("helm stops: nothing is installed"),
    };
    let source = &chart.values.sources[entry.span.file];
    let colon = source.text[entry.span.end..].find(':').map(|colon| entry.span.end + colon + 1);
    let written = source.slice(entry.value.span);
    let edit = match (written, colon) {
        ("", Some(colon)) => Some(TextEdit {
            span: Span { start: colon, end: colon, ..entry.span },
            text: " {}".to_owned(),
        }),
        ("null" | "~", _) => Some(TextEdit { span: entry.value.span, text: "{}".to_owned() }),
        _ => None,
    };
    fault.with_advice(format!("write `{}: {{}}`, or remove the line", entry.key)).with_edit(edit)
}

/// Returns the unknown-key code for keys at the top level or under `global`, and `within` for all
/// others.
fn code_for_path(path: &str, within: Code) -> Code {
    match path.split_once('.') {
        None | Some(("global", _)) => Code::ValuesUnknownKey,
        Some(_) => within,
    }
}

/// Returns whether a key is not meant for the chart.
pub(super) fn is_helper(chart: &ConfiguredChart<'_>, map_path: &str, entry: &MapEntry) -> bool {
    let key = &entry.key;
    // Keys with these prefixes, and keys that hold an anchor, are the user's own YAML helpers.
    let has_prefix = key.starts_with("x-") || key.starts_with(['_', '.']);
    let is_in_entry = |at: &Span| {
        at.file == entry.span.file && (entry.span.start..=entry.value.span.end).contains(&at.start)
    };
    // SOPS stores its decryption metadata under this key.
    let is_sops_metadata = key == "sops" && entry.value.find(&["mac"]).is_some();
    has_prefix
        || is_sops_metadata
        || chart.values.anchors.iter().any(is_in_entry)
        || map_path.is_empty() && HELM_GET_HEADERS.contains(&key.as_str())
}

/// Returns whether a top-level key is neither a misspelled nor a misplaced key of the chart.
pub(super) fn is_unrelated(key: &str) -> bool {
    schema::key_type(key).is_none()
        && nearest_name(key, &schema::child_keys("")).is_none()
        && valid_paths_for_key(key).is_empty()
}

/// Suggests the path of the intended key: a similar key in the same map, or else the only key with
/// that name elsewhere.
fn suggest_key(map_path: &str, key: &str) -> Option<String> {
    let here = schema::child_keys(map_path);
    if let Some(correct) = nearest_name(key, &here) {
        return Some(join_path(map_path, correct));
    }
    let all = valid_paths_for_key(key);
    let below: Vec<&str> = all
        .iter()
        .copied()
        .filter(|path| !map_path.is_empty() && path.starts_with(&format!("{map_path}.")))
        .collect();
    match (below.as_slice(), all.as_slice()) {
        ([one], _) | ([], [one]) => Some((*one).to_owned()),
        _ => None,
    }
}

/// Returns the paths at which the chart reads a key of this name.
fn valid_paths_for_key(key: &str) -> Vec<&'static str> {
    let live = KEYS.iter().filter(|(_, key_type)| {
        !matches!(key_type, KeyType::Misspelled(_) | KeyType::Ignored(_) | KeyType::Replaced(..))
    });
    let named =
        |path: &&str| path.rsplit('.').next().is_some_and(|name| same_normalized(name, key));
    live.map(|(path, _)| *path).filter(named).collect()
}

/// Advises on a key that has no single correct place.
fn move_or_remove(chart: &ConfiguredChart<'_>, map_path: &str, key: &str) -> String {
    let valid_paths = valid_paths_for_key(key);
    let below = valid_paths.iter().find(|path| path.starts_with(&format!("{map_path}.")));
    match below.or(valid_paths.first()).map(|it| chart.full_key(it)) {
        Some(example) => format!("move it below the component that it is for, such as `{example}`"),
        None => "remove it".to_owned(),
    }
}

/// Returns the known name that differs from `key` only in case, separators or a typo.
fn nearest_name<'a>(key: &str, known: &[&'a str]) -> Option<&'a str> {
    let spelled = known.iter().copied().find(|name| same_normalized(name, key));
    spelled.or_else(|| closest_name(key, known.iter().copied()).filter(|_| key.len() > 3))
}

/// Compares two names, ignoring case, dashes and underscores.
fn same_normalized(a: &str, b: &str) -> bool {
    normalized_bytes(a).eq(normalized_bytes(b))
}

fn normalized_bytes(text: &str) -> impl Iterator<Item = u8> {
    let letters = text.bytes().filter(|byte| !b"-_".contains(byte));
    letters.map(|byte| byte.to_ascii_lowercase())
}

/// A key that the worker's and Kueue's PDB templates ignore.
const MAX_UNAVAILABLE: &str = "podDisruptionBudget.maxUnavailable";

/// Describes what the chart renders when the intended key is not set.
fn describe_default(path: &str, intended: &str) -> &'static str {
    match intended {
        _ if intended.ends_with(MAX_UNAVAILABLE) => "the PDB by its minAvailable",
        _ if intended.contains("podDisruptionBudget") => "no PDB for it",
        _ if intended.ends_with("replicas") || intended.ends_with("replicaCount") => "one replica",
        _ if intended.contains("ffinity") || intended.contains("topologySpread") => {
            "no such constraint"
        }
        _ if path.contains("olerations") => "the default tolerations",
        _ => "the chart's default",
    }
}

/// Describes the consequence of the intended key not being set.
fn consequence_if_unset(intended: &str) -> &'static str {
    match intended {
        _ if intended.ends_with(MAX_UNAVAILABLE) => {
            "a drain may take as many replicas together as minAvailable leaves"
        }
        _ if intended.contains("podDisruptionBudget") && intended.starts_with("kueue") => {
            "a drain may take every replica together, and then no pod can be created"
        }
        _ if intended.contains("podDisruptionBudget") => "a drain may take every replica together",
        _ if intended.ends_with("replicas") || intended.ends_with("replicaCount") => {
            "no other replica takes over when its node is lost"
        }
        _ if intended.contains("ffinity") || intended.contains("topologySpread") => {
            "replicas may share a node, and be lost with it"
        }
        _ => "it has no effect",
    }
}
