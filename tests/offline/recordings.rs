//! Tests on clusters recorded from a real control plane, each with the result of the real drain.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{LazyLock, OnceLock};

use gpustack_ha::cluster::kinds::Kind;
use libtest_mimic::{Failed, Trial};
use serde_json::Value;

use crate::observed::Reality;
use crate::runner::{Formats, Input};
use crate::sample::{Extent, OneIn};
use crate::state::{Drain, State, Step};
use crate::{
    compare, default_exit_code, each, fail_on_problems, is_kind, laws, name_of,
    state_files::yaml_files, system_classes, wording,
};

/// GPUStack with the values of its chart, which has risks that need a second replica.
const DEFAULT_CHART: &str = "default-worker-node";

/// The recordings on which the laws are checked. Those of GPUStack's chart take longest.
const LAWS_SAMPLE: OneIn = OneIn { quick: 128, ci: 8 };

/// The recordings on which the text of every command is checked.
const WORDING_SAMPLE: OneIn = OneIn { quick: 64, ci: 4 };

/// The recordings on which the binary is compared with the library.
const BINARY_SAMPLE: OneIn = OneIn { quick: 32, ci: 4 };

pub fn trials(extent: Extent) -> Vec<Trial> {
    // The comparison with the real drain needs neither the advice nor the text.
    let formats = if extent == Extent::Quick { Formats::Verdicts } else { Formats::JsonAndText };
    let mut trials = Vec::new();
    for file in all() {
        let name = &file.name;
        trials.push(Trial::test(format!("recorded/{name}"), move || {
            check_against_reality(file, formats)
        }));
        if extent.includes(name, BINARY_SAMPLE) {
            trials.push(Trial::test(format!("binary/{name}"), || check_binary(file.load())));
        }
        if extent.includes(name, WORDING_SAMPLE) {
            trials.push(Trial::test(format!("wording/{name}"), || check_wording(file.load())));
        }
        if extent.includes(name, LAWS_SAMPLE) {
            trials.push(Trial::test(format!("laws/{name}"), || laws::check(&file.load().input)));
            trials.push(Trial::test(format!("costs/{name}"), || {
                crate::costs::check(&file.load().input)
            }));
        }
        if extent.includes(name, crate::invented::SAMPLE) {
            trials.push(Trial::test(format!("invented/{name}"), || {
                crate::invented::check(&file.load().input)
            }));
        }
        if name == DEFAULT_CHART || extent.includes(name, crate::invented::VIEWS_SAMPLE) {
            trials.push(Trial::test(format!("invented/views/{name}"), || {
                crate::invented::check_views(&file.load().input)
            }));
        }
        if extent.includes(name, each::SAMPLE) {
            trials.push(Trial::test(format!("each/{name}"), || {
                let recording = file.load();
                let mut flags = recording.arguments();
                flags.retain(|word| word.starts_with("--"));
                each::compare_with_single_preflights(&flags, &recording.input)
            }));
        }
    }
    trials
}

/// A file in `clusters/recorded/`. It is parsed once, when a test first needs it.
pub struct RecordingFile {
    pub name: String,
    path: PathBuf,
    parsed: OnceLock<Recording>,
}

pub fn all() -> &'static [RecordingFile] {
    static FILES: LazyLock<Vec<RecordingFile>> = LazyLock::new(|| {
        let file =
            |path: PathBuf| RecordingFile { name: name_of(&path), path, parsed: OnceLock::new() };
        yaml_files("tests/clusters/recorded").into_iter().map(file).collect()
    });
    &FILES
}

pub fn find_by_name(name: &str) -> &'static RecordingFile {
    let file = all().iter().find(|file| file.name == name);
    file.unwrap_or_else(|| panic!("there is no recording named {name}"))
}

impl RecordingFile {
    pub fn load(&self) -> &Recording {
        self.parsed.get_or_init(|| Recording::read(&self.path))
    }
}

/// A cluster captured before a real drain, and the state that it was built from.
pub struct Recording {
    pub input: Input,
    pub state: State,
}

impl Recording {
    fn read(file: &Path) -> Self {
        let text = fs::read_to_string(file).expect("the recording");
        let list: Value = serde_yaml::from_str(&text).expect("YAML");
        let mut objects = list["items"].as_array().expect("a list").clone();
        if !objects.iter().any(|object| is_kind(object, Kind::PriorityClass)) {
            objects.extend(system_classes());
        }
        let states = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/control_plane/states");
        let state = State::read(&states.join(file.file_name().unwrap_or_default()));
        Self { input: Input::new(objects), state }
    }

    /// Returns the nodes and flags of the drain. The preflight turns on two flags by default that
    /// kubectl does not, so these are set to false unless the drain used them.
    pub fn arguments(&self) -> Vec<String> {
        let Some(Step::Drain(Drain { nodes, flags })) = self.state.steps.last() else {
            panic!("{}: the last step is not a drain", self.state.title);
        };
        let mut arguments: Vec<String> = nodes.iter().chain(flags).cloned().collect();
        for assumed in ["--ignore-daemonsets", "--delete-emptydir-data"] {
            if !flags.iter().any(|flag| flag.starts_with(assumed)) {
                arguments.push(format!("{assumed}=false"));
            }
        }
        arguments
    }

    /// Returns `arguments` plus `--complete`.
    pub fn complete_arguments(&self) -> Vec<String> {
        [self.arguments(), vec!["--complete".to_owned()]].concat()
    }
}

/// The answer must match the real drain and the state's `expect`.
fn check_against_reality(file: &RecordingFile, formats: Formats) -> Result<(), Failed> {
    let reality = fs::read_to_string(file.path.with_extension("reality.json"))?;
    let reality: Reality = serde_json::from_str(&reality)?;
    let recording = file.load();
    let (arguments, expect) = (recording.complete_arguments(), &recording.state.expect);
    let answer = recording.input.run_in_process(&arguments, formats)?;
    let document = answer.require_document()?;
    let mut problems = compare::check_reality(expect, &reality);
    problems.extend(compare::check_expectations(expect, document));
    problems.extend(compare::compare(document, &reality));
    problems.extend(crate::loads::check_predicted_ranges(document, &reality, &recording.input));
    if answer.exit != default_exit_code(&expect.verdict) {
        problems.push(format!("exit {} with {}", answer.exit, expect.verdict));
    }
    for page in answer.pages() {
        problems.extend(wording::wording_problems(document, page, &recording.input.objects));
    }
    fail_on_problems(problems)
}

/// The binary must print what the library returns.
fn check_binary(recording: &Recording) -> Result<(), Failed> {
    let arguments = recording.complete_arguments();
    let outer = recording.input.run_through_binary(&arguments, Formats::JsonAndText)?;
    let inner = recording.input.run_in_process(&arguments, Formats::JsonAndText)?;
    if (inner.exit, &inner.document, &inner.page) != (outer.exit, &outer.document, &outer.page) {
        return Err(format!("the binary: {outer:?}\nin-process: {inner:?}").into());
    }
    Ok(())
}

/// The text of each command must agree with its document.
fn check_wording(recording: &Recording) -> Result<(), Failed> {
    let mut problems = Vec::new();
    for line in ["--each", "drain-plan", "audit", "verify", "placement -A", "pdb -A", "leases -A"] {
        let arguments: Vec<_> = line.split(' ').chain(["--complete"]).map(str::to_owned).collect();
        let answer = recording.input.run_in_process(&arguments, Formats::JsonAndText)?;
        for page in answer.pages() {
            let objects = &recording.input.objects;
            let found = wording::wording_problems(answer.require_document()?, page, objects);
            problems.extend(found.iter().map(|problem| format!("{}: {problem}", arguments[0])));
        }
    }
    fail_on_problems(problems)
}
