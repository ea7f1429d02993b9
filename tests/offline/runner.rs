//! Runs a command on a list of objects, in this process or through the binary.
//!
//! Starting the binary and parsing its input take longer than most answers, so most tests call the
//! library. The `binary/` tests check that both give the same output.

use std::cell::RefCell;
use std::io::Write;
use std::process::{Command, Output, Stdio};
use std::sync::OnceLock;

use clap::{CommandFactory, FromArgMatches};
use futures::FutureExt;
use gpustack_ha::cli::{self, Cli};
use gpustack_ha::cluster::change_lookups::NamesByKind;
use gpustack_ha::cluster::connect::flags::ConnectionFlags;
use gpustack_ha::cluster::files;
use gpustack_ha::cluster::kinds::Kind;
use gpustack_ha::cluster::snapshot::Snapshot;
use gpustack_ha::commands::ReadOnlySubcommand;
use gpustack_ha::commands::common::output;
use gpustack_ha::commands::common::pipeline::{self, ReadOnlyCommand};
use gpustack_ha::render::options::PageOptions;
use gpustack_ha::render::page::Report;
use gpustack_ha::render::style::Style;
use gpustack_ha::render::terminal;
use gpustack_ha::what_if;
use libtest_mimic::Failed;
use serde_json::{Value, json};
use tempfile::NamedTempFile;

use crate::{laws, schema};
use gpustack_ha::commands::common::flags::{Format, OutputFlags};

/// The terminal width for text output.
const COLUMNS: usize = 100;

/// The commands that a test can run. Each has a schema of the same name.
const COMMANDS: &[&str] = &[
    "drain-preflight",
    "placement",
    "leases",
    "pdb",
    "control-plane",
    "gpu",
    "verify",
    "drain-plan",
    "stuck",
    "node-failure",
    "rollout-preflight",
    "audit",
];

/// The formats whose advice must be that of the default text.
const OTHER_FORMATS: [(&str, Format); 4] = [
    ("wide", Format::Wide),
    ("markdown", Format::Markdown),
    ("html", Format::Html),
    ("github", Format::Github),
];

thread_local! {
    /// Building the parser takes longer than most answers.
    static PARSER: RefCell<clap::Command> = RefCell::new(Cli::command());
}

/// The result of a command.
#[derive(Debug)]
pub struct CommandResult {
    pub exit: i32,
    /// The JSON output, or `None` if there was none.
    pub document: Option<Value>,
    /// The text output, if it was requested. It is that for objects on standard input.
    pub page: String,
    /// The text output for objects in a file, if it differs. Only that can offer `values generate`.
    pub file_page: Option<String>,
    /// Standard error. In-process it holds only the error that ended the command.
    pub errors: String,
}

impl CommandResult {
    /// Returns the verdict, or `none` if there is no document.
    pub fn verdict(&self) -> &str {
        self.document.as_ref().and_then(|document| document["verdict"].as_str()).unwrap_or("none")
    }

    /// Returns each text that a user can get for this answer.
    pub fn pages(&self) -> impl Iterator<Item = &str> {
        let pages = std::iter::once(&self.page).chain(&self.file_page);
        pages.map(String::as_str).filter(|page| !page.is_empty())
    }

    /// Returns the document, or an error if there is none.
    pub fn require_document(&self) -> Result<&Value, Failed> {
        let missing = || format!("no document, exit {}: {}", self.exit, self.errors).into();
        self.document.as_ref().ok_or_else(missing)
    }
}

/// Which outputs a test needs.
#[derive(Clone, Copy, PartialEq)]
pub enum Formats {
    Json,
    JsonAndText,
    /// JSON without plans and cures, and not validated. It is much faster.
    Verdicts,
}

/// The objects of a cluster, parsed once however many commands run on them.
///
/// Arguments are those of `drain-preflight`, unless the first one names another command. Every
/// document is validated against its schema.
pub struct Input {
    pub objects: Vec<Value>,
    /// Without and with `--complete`. `None` if reading gives an error or a warning.
    snapshots: [OnceLock<Option<Snapshot>>; 2],
}

impl Input {
    pub fn new(objects: Vec<Value>) -> Self {
        Self { objects, snapshots: Default::default() }
    }

    /// Wraps a simulated cluster. It answers only in this process, and only with `--complete`.
    pub fn from_snapshot(snapshot: Snapshot) -> Self {
        Self { objects: Vec::new(), snapshots: [OnceLock::new(), Some(snapshot).into()] }
    }

    /// Removes the objects of `kinds`. Adds an empty typed list for every other kind that has no
    /// objects, so that it counts as read.
    pub fn without_kinds(&self, kinds: &[Kind]) -> Self {
        let is_kept = |object: &&Value| kind_of(object).is_none_or(|it| !kinds.contains(&it));
        let mut left = Vec::from_iter(self.objects.iter().filter(is_kept).cloned());
        for kind in Kind::ALL.iter().filter(|kind| !kinds.contains(kind)) {
            if !left.iter().any(|object| kind_of(object) == Some(*kind)) {
                let list = format!("{}List", kind.info().kind);
                left.push(json!({"apiVersion": kind.api_version(), "kind": list, "items": []}));
            }
        }
        Self::new(left)
    }

    /// Returns the file that `snapshot` writes for these objects.
    pub fn saved(&self) -> Self {
        Self::saved_from(self.snapshot(true).expect("a whole cluster"))
    }

    pub fn saved_from(snapshot: &Snapshot) -> Self {
        let mut bytes = Vec::new();
        files::write(snapshot, files::Digests::Kept, &mut bytes).expect("a snapshot");
        Self::new(vec![serde_json::from_slice(&bytes).expect("JSON")])
    }

    /// Runs the command in this process.
    pub fn run_in_process(
        &self,
        arguments: &[String],
        formats: Formats,
    ) -> Result<CommandResult, Failed> {
        let complete = arguments.iter().any(|argument| argument == "--complete");
        let changes = arguments.windows(2).filter(|pair| pair[0] == "--with");
        let changes: Vec<String> = changes.map(|pair| pair[1].clone()).collect();
        let wanted = what_if::named_objects(&changes);
        let with_whole_objects =
            if wanted.is_empty() { None } else { self.read_snapshot(complete, &wanted) };
        // Only the binary lets a test capture a message about the input.
        let Some(snapshot) = with_whole_objects.as_ref().or_else(|| self.snapshot(complete)) else {
            return self.run_through_binary(arguments, formats);
        };
        // With `-o name`, a command skips its search for plans and cures.
        let format = if formats == Formats::Verdicts { "name" } else { "json" };
        let words = std::iter::once("kubectl-gpustack_ha").chain(command_line(arguments, format));
        let matches = PARSER.with_borrow_mut(|parser| parser.try_get_matches_from_mut(words))?;
        let Cli { command: cli::Command::ReadOnly(subcommand), connection } =
            Cli::from_arg_matches(&matches)?
        else {
            return Err(format!("not a read-only command: {arguments:?}").into());
        };
        let answer = match &subcommand {
            ReadOnlySubcommand::DrainPreflight(command) => {
                evaluate(command, &connection, snapshot, formats)
            }
            ReadOnlySubcommand::DrainPlan(command) => {
                evaluate(command, &connection, snapshot, formats)
            }
            ReadOnlySubcommand::RolloutPreflight(command) => {
                evaluate(command, &connection, snapshot, formats)
            }
            ReadOnlySubcommand::Audit(command) => evaluate(command, &connection, snapshot, formats),
            ReadOnlySubcommand::Stuck(command) => evaluate(command, &connection, snapshot, formats),
            ReadOnlySubcommand::NodeFailure(command) => {
                evaluate(command, &connection, snapshot, formats)
            }
            ReadOnlySubcommand::Verify(command) => {
                evaluate(command, &connection, snapshot, formats)
            }
            ReadOnlySubcommand::Placement(command) => {
                evaluate(command, &connection, snapshot, formats)
            }
            ReadOnlySubcommand::Pdb(command) => evaluate(command, &connection, snapshot, formats),
            ReadOnlySubcommand::Leases(command) => {
                evaluate(command, &connection, snapshot, formats)
            }
            ReadOnlySubcommand::ControlPlane(command) => {
                evaluate(command, &connection, snapshot, formats)
            }
            ReadOnlySubcommand::Gpu(command) => evaluate(command, &connection, snapshot, formats),
        };
        if formats == Formats::Verdicts { answer } else { check_invariants(arguments, answer?) }
    }

    /// Runs the command through the binary, with the objects on standard input.
    pub fn run_through_binary(
        &self,
        arguments: &[String],
        formats: Formats,
    ) -> Result<CommandResult, Failed> {
        let output = self.run_binary(arguments, "json", None)?;
        let errors = String::from_utf8_lossy(&output.stderr).into_owned();
        let exit = output.status.code().ok_or_else(|| format!("no exit code: {errors}"))?;
        let document = match output.stdout.is_empty() {
            true => None,
            false => Some(serde_json::from_slice(&output.stdout)?),
        };
        let page = match formats == Formats::JsonAndText && document.is_some() {
            true => String::from_utf8(self.run_binary(arguments, "table", Some(COLUMNS))?.stdout)?,
            false => String::new(),
        };
        check_invariants(arguments, CommandResult { exit, document, page, file_page: None, errors })
    }

    /// Runs the binary with `-o format`, as on a terminal of this width.
    pub fn run_binary(
        &self,
        arguments: &[String],
        format: &str,
        columns: Option<usize>,
    ) -> Result<Output, Failed> {
        let mut child = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
            .args(command_line(arguments, format))
            .env_remove("COLUMNS")
            .envs(columns.map(|columns| ("COLUMNS", columns.to_string())))
            .env("KUBERC", "off")
            .env("NO_COLOR", "1")
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()?;
        // A usage error ends the binary before it reads its input.
        let _ = child.stdin.take().expect("a pipe").write_all(self.to_json_list().as_bytes());
        Ok(child.wait_with_output()?)
    }

    pub fn to_json_list(&self) -> String {
        if let [only] = self.objects.as_slice()
            && only["kind"] == "Snapshot"
        {
            return only.to_string();
        }
        let items = serde_json::to_string(&self.objects).expect("JSON");
        format!(r#"{{"apiVersion":"v1","items":{items},"kind":"List"}}"#)
    }

    /// Returns the parsed objects, unless reading them gives an error or a warning.
    pub fn snapshot(&self, complete: bool) -> Option<&Snapshot> {
        let read = || self.read_snapshot(complete, &NamesByKind::new());
        self.snapshots[usize::from(complete)].get_or_init(read).as_ref()
    }

    fn read_snapshot(&self, complete: bool, wanted: &NamesByKind) -> Option<Snapshot> {
        let mut file = NamedTempFile::with_suffix(".json").expect("a temporary file");
        file.write_all(self.to_json_list().as_bytes()).expect("a writable file");
        let snapshot = files::read_keeping(&[file.path().to_owned()], complete, wanted).ok();
        snapshot.filter(|snapshot| snapshot.contradiction.is_none())
    }
}

pub fn kind_of(object: &Value) -> Option<Kind> {
    let version = object["apiVersion"].as_str().unwrap_or_default();
    Kind::from_type_meta(version, object["kind"].as_str().unwrap_or_default())
}

/// Splits the arguments into the command and the rest.
fn split_command(arguments: &[String]) -> (&str, &[String]) {
    match arguments {
        [first, rest @ ..] if COMMANDS.contains(&first.as_str()) => (first.as_str(), rest),
        _ => ("drain-preflight", arguments),
    }
}

fn command_line<'a>(arguments: &'a [String], format: &'a str) -> impl Iterator<Item = &'a str> {
    let (command, rest) = split_command(arguments);
    let words = match arguments {
        // It has no formats.
        [values, ..] if values == "values" => arguments.iter().map(String::as_str).collect(),
        _ => [command, "-o", format]
            .into_iter()
            .chain(rest.iter().map(String::as_str))
            .collect::<Vec<_>>(),
    };
    words.into_iter().chain(["-f", "-"])
}

/// Does what `pipeline::run` does, on a snapshot that is already read.
fn evaluate<Q: ReadOnlyCommand>(
    command: &Q,
    connection: &ConnectionFlags,
    snapshot: &Snapshot,
    formats: Formats,
) -> Result<CommandResult, Failed> {
    let flags = command.common_flags();
    let request = pipeline::view_options(command, connection);
    let validated =
        command.validate(connection).now_or_never().ok_or("the command tried to connect")?;
    let assessed = validated.and_then(|()| {
        pipeline::assess_with_changes(
            command,
            snapshot.clone(),
            flags.with,
            connection,
            &request,
            &mut None,
        )
    });
    let (document, verdict) = match assessed {
        Ok(assessed) => assessed,
        Err(failure) => {
            let (exit, errors) = (failure.exit_code.into(), failure.format_error());
            let (document, page, file_page) = Default::default();
            return Ok(CommandResult { exit, document, page, file_page, errors });
        }
    };
    let mut json = Vec::new();
    match formats {
        Formats::Verdicts => serde_json::to_writer(&mut json, &document)?,
        _ => output::write(&document, flags.output, &PageOptions::default(), &mut json)?,
    }
    let json: Value = serde_json::from_slice(&json)?;
    let (mut page, mut file_page) = (String::new(), None);
    if formats == Formats::JsonAndText {
        page = render(&document, &json, flags.output, &PageOptions::default())?;
        // `values generate` has no `--with`.
        if flags.with.is_empty() {
            let generate_args = Some(vec!["-f cluster.json".to_owned()]);
            let options = PageOptions { generate_args, ..PageOptions::default() };
            if default_text(&document, &options)? != page {
                file_page = Some(render(&document, &json, flags.output, &options)?);
            }
        }
    }
    Ok(CommandResult {
        exit: pipeline::exit_code(command, &document, verdict).into(),
        document: Some(json),
        page,
        file_page,
        errors: String::new(),
    })
}

/// Returns the default text, and checks that the other formats agree with it.
fn render(
    document: &impl Report,
    json: &Value,
    flags: &OutputFlags,
    options: &PageOptions,
) -> Result<String, Failed> {
    let page = default_text(document, options)?;
    let mut others = Vec::new();
    for (name, output) in OTHER_FORMATS {
        let mut text = Vec::new();
        output::write(document, &OutputFlags { output, ..flags.clone() }, options, &mut text)?;
        others.push((name, String::from_utf8(text)?));
    }
    crate::fail_on_problems(crate::screen_laws::format_violations(&page, &others))?;
    others.push(("table", page.clone()));
    crate::fail_on_problems(crate::costs::violations(json, &others))?;
    Ok(page)
}

fn default_text(document: &impl Report, options: &PageOptions) -> Result<String, Failed> {
    let style = Style { color: false, width: COLUMNS, ascii: false, headers: true };
    let mut text = Vec::new();
    terminal::write(&document.page(options), &style, &mut text)?;
    Ok(String::from_utf8(text)?)
}

/// Checks what must hold for every document.
fn check_invariants(arguments: &[String], answer: CommandResult) -> Result<CommandResult, Failed> {
    let Some(document) = &answer.document else { return Ok(answer) };
    let (command, arguments) = split_command(arguments);
    let schema = match arguments.iter().any(|argument| argument.starts_with("--each")) {
        true if command == "node-failure" => "node-failures",
        true => "drain-preflights",
        false if arguments.iter().any(|argument| argument == "--by") => "drainer-run",
        false => command,
    };
    let problems = schema::validation_errors(schema, document);
    if !problems.is_empty() {
        return Err(format!("not a valid document: {}", problems.join("\n")).into());
    }
    let is_one_answer = ["audit", "drain-preflight", "node-failure", "rollout-preflight"]
        .contains(&schema)
        && !arguments.iter().any(|it| it == "--by-namespace");
    if let Some(violation) = is_one_answer.then(|| laws::check_risks(document).pop()).flatten() {
        return Err(violation.into());
    }
    for page in answer.pages() {
        if !arguments.iter().any(|argument| argument == "--by-namespace") {
            crate::fail_on_problems(crate::screen_laws::violations(document, page))?;
        }
        if is_one_answer {
            crate::fail_on_problems(laws::check_nothing_hidden(document, page))?;
        }
    }
    let mut findings = document["findings"].as_array().into_iter().flatten();
    if schema == "drain-preflight"
        && document["verdict"] == "safe"
        && document["drain"]["outcome"] != "finishes"
        && !findings.any(|finding| finding["accepted"] == true)
    {
        return Err(format!("safe, but the drain does not finish: {}", document["drain"]).into());
    }
    Ok(answer)
}
