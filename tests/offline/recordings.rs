//! Tests on clusters recorded from a real control plane, each with the result of the real drain.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{LazyLock, OnceLock};

use gpustack_ha::cluster::kinds::Kind;
use libtest_mimic::{Failed, Trial};
use serde_json::Value;

use crate::observed::Reality;
use crate::runner::{Formats, Input};
use crate::state::{Drain, State, Step};
use crate::{
    LAWS_SAMPLE_RATIO, compare, default_exit_code, each, fail_on_problems, is_kind, laws, name_of,
    system_classes, wording, yaml_files,
};

/// One in this many recordings and states gets the slower checks.
pub const SAMPLE_RATIO: u32 = 4;

pub fn trials() -> Vec<Trial> {
    let mut trials = Vec::new();
    for file in all() {
        let name = &file.name;
        trials.push(Trial::test(format!("recorded/{name}"), || check_against_reality(file)));
        trials.push(Trial::test(format!("wording/{name}"), || check_wording(file)));
        if file.in_sample(LAWS_SAMPLE_RATIO) {
            trials.push(Trial::test(format!("laws/{name}"), || laws::check(&file.load().input)));
        }
        if file.in_sample(SAMPLE_RATIO) {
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

    /// Returns whether this recording is in a sample of one in `ratio`. That depends only on its
    /// name, so a new recording does not change which others are tested. `ALL=1` selects all.
    pub fn in_sample(&self, ratio: u32) -> bool {
        crate::sample::contains(&self.name, ratio) || crate::sample::is_exhaustive()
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
        let list: Value = serde_saphyr::from_str(&text).expect("YAML");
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

/// The binary's answer must match the real drain, the state's `expect`, and the in-process answer.
fn check_against_reality(file: &RecordingFile) -> Result<(), Failed> {
    let reality = fs::read_to_string(file.path.with_extension("reality.json"))?;
    let reality: Reality = serde_json::from_str(&reality)?;
    let recording = file.load();
    let (arguments, expect) = (recording.complete_arguments(), &recording.state.expect);
    let formats = if file.in_sample(SAMPLE_RATIO) { Formats::JsonAndText } else { Formats::Json };
    let answer = recording.input.run_through_binary(&arguments, formats)?;
    let document = answer.require_document()?;
    let mut problems = compare::check_reality(expect, &reality);
    problems.extend(compare::check_expectations(expect, document));
    problems.extend(compare::compare(document, &reality));
    problems.extend(crate::loads::check_predicted_ranges(document, &reality, &recording.input));
    if answer.exit != default_exit_code(&expect.verdict) {
        problems.push(format!("exit {} with {}", answer.exit, expect.verdict));
    }
    if file.in_sample(SAMPLE_RATIO) {
        let inner = recording.input.run_in_process(&arguments, formats)?;
        if (inner.exit, &inner.document, &inner.page)
            != (answer.exit, &answer.document, &answer.page)
        {
            problems.push(format!("the binary: {answer:?}\nin-process: {inner:?}"));
        }
    }
    fail_on_problems(problems)
}

/// The text of each command must agree with its document. Outside the sample, only the drain's is
/// checked.
fn check_wording(file: &RecordingFile) -> Result<(), Failed> {
    let recording = file.load();
    let others = ["--each", "drain-plan", "audit", "verify", "placement -A", "pdb -A", "leases -A"];
    let others = others.iter().filter(|_| file.in_sample(SAMPLE_RATIO));
    let others = others.map(|words| words.split(' ').map(str::to_owned).collect());
    let mut problems = Vec::new();
    for mut arguments in std::iter::once(recording.arguments()).chain(others) {
        arguments.push("--complete".to_owned());
        let answer = recording.input.run_in_process(&arguments, Formats::JsonAndText)?;
        let found = wording::wording_problems(
            answer.require_document()?,
            &answer.page,
            &recording.input.objects,
        );
        problems.extend(found.iter().map(|problem| format!("{}: {problem}", arguments[0])));
    }
    fail_on_problems(problems)
}
