//! Checks that the reference and the man pages match the CLI definition, and that the page on
//! drainers matches their table. `BLESS=1 cargo test --test integration reference::` updates them.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};

use clap::{Arg, Command};
use gpustack_ha::catalog::drainers::{
    DRAINERS, Drainer, EvictionOrder, NewNodeTiming, OldNodeFate, PodSelection, TimeoutAction,
    TimeoutSource,
};
use gpustack_ha::cli::help;
use gpustack_ha::document::codes::Code;

use crate::support::switches;

fn docs_path(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("docs").join(name)
}

/// Builds the CLI definition with the names that users type, and without the `help` subcommand.
fn cli_definition() -> Command {
    let mut command = help::build_command().disable_help_subcommand(true);
    command.build();
    command
}

/// Returns the visible leaf commands with their full names, such as `values lint`.
fn leaf_commands(parent: &Command) -> Vec<(String, Command)> {
    let mut leaves = Vec::new();
    for command in parent
        .get_subcommands()
        .filter(|command| !command.is_hide_set() && command.get_name() != "help")
    {
        let name = command.get_name().to_owned();
        if command.has_subcommands() {
            leaves.extend(
                leaf_commands(command).into_iter().map(|(subcommand_name, command)| {
                    (format!("{name} {subcommand_name}"), command)
                }),
            );
        } else {
            leaves.push((name, command.clone()));
        }
    }
    leaves
}

#[test]
fn the_reference_is_current() {
    let files = BTreeMap::from([(docs_path("reference.md"), render_reference().into_bytes())]);
    assert_up_to_date(&files);
}

#[test]
fn the_page_of_drainers_is_current() {
    let files = BTreeMap::from([(docs_path("drainers.md"), render_drainers().into_bytes())]);
    assert_up_to_date(&files);
}

#[test]
fn the_page_of_codes_is_current() {
    let output = crate::snapshot::run_binary(&["explain", "-o", "json"]);
    let document: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    let (mut rows, sources) = (Vec::new(), read_sources(Path::new("src")));
    for entry in document["codes"].as_array().unwrap() {
        let [code, meaning] = ["code", "meaning"].map(|field| entry[field].as_str().unwrap());
        let severities: Vec<String> = serde_json::from_value(entry["severities"].clone()).unwrap();
        rows.push(format!(
            "| [`{code}`](../src/document/explain/{code}.md) | {} | {meaning} | {} |\n",
            severities.join(", "),
            link_sources(code, &sources)
        ));
    }
    rows.sort();

    let head = "# Finding codes\n\nEach code links to its rules, an example and its fix. `kubectl gpustack-ha explain CODE` prints the same text.\n\
        This page is generated from that command. The last column has the files that raise the code.\n\n\
        | code | severity | meaning | source |\n|---|---|---|---|\n";
    assert_up_to_date(&BTreeMap::from([(
        docs_path("codes.md"),
        [head, &rows.concat()].concat().into_bytes(),
    )]));
}

/// Returns the path and the code of each Rust file, without its tests and its whitespace.
fn read_sources(folder: &Path) -> BTreeMap<PathBuf, String> {
    let mut sources = BTreeMap::new();
    for entry in fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)).unwrap() {
        let entry = entry.unwrap();
        let path = folder.join(entry.file_name());
        if path.file_stem().is_some_and(|name| name == "tests") {
            continue;
        }
        if entry.path().is_dir() {
            sources.extend(read_sources(&path));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let text = fs::read_to_string(entry.path()).unwrap();
            let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
            sources.insert(path, code.split_whitespace().collect());
        }
    }
    sources
}

/// Links the files that use a code as a value. A comparison or a pattern only reads it.
fn link_sources(code: &str, sources: &BTreeMap<PathBuf, String>) -> String {
    let variant = format!("Code::{:?}", Code::ALL.iter().find(|own| own.as_str() == code).unwrap());
    let raises = |source: &str| {
        source.match_indices(&variant).any(|(start, _)| {
            let (before, after) = (&source[..start], &source[start + variant.len()..]);
            let is_read = ["==", "!=", "|", "[", "&", ".code,"]
                .iter()
                .any(|mark| before.ends_with(mark))
                || before.rsplit([';', '(', '{']).next().is_some_and(|list| list.contains("=["));
            !is_read && after.starts_with([',', '}', ';', ')']) && !after.starts_with(")=>")
        })
    };
    let mut links = Vec::new();
    // The higher layers raise only a few codes, and name many others.
    for layers in [&["src/checks", "src/values"][..], &["src/maintenance", "src/commands"]] {
        for (path, source) in sources {
            if layers.iter().any(|layer| path.starts_with(layer)) && raises(source) {
                let name = path.strip_prefix("src").unwrap().display();
                links.push(format!("[{name}](../{})", path.display()));
            }
        }
        if !links.is_empty() {
            break;
        }
    }
    assert!(!links.is_empty(), "no file raises {code}");
    links.join(", ")
}

fn add_man_page(pages: &mut BTreeMap<PathBuf, Vec<u8>>, command: Command, name: &str) {
    let mut page = Vec::new();
    let man = clap_mangen::Man::new(command).title(name).manual("kubectl gpustack-ha");
    man.render(&mut page).unwrap();
    pages.insert(docs_path("man").join(format!("{name}.1")), page);
}

#[test]
fn the_man_pages_are_current() {
    let command = cli_definition();
    let mut pages = BTreeMap::new();
    let root = command.get_name().to_owned();
    for (name, subcommand) in leaf_commands(&command) {
        add_man_page(&mut pages, subcommand, &format!("{root}-{}", name.replace(' ', "-")));
    }
    add_man_page(&mut pages, command, &root);
    let stale: Vec<PathBuf> = fs::read_dir(docs_path("man"))
        .map(|entries| entries.map(|entry| entry.unwrap().path()).collect())
        .unwrap_or_default();
    for path in stale.iter().filter(|path| !pages.contains_key(*path)) {
        assert!(is_blessing(), "{} is of no command: BLESS=1 removes it", path.display());
        fs::remove_file(path).unwrap();
    }
    assert_up_to_date(&pages);
}

fn is_blessing() -> bool {
    switches::BLESS.is_on()
}

fn assert_up_to_date(files: &BTreeMap<PathBuf, Vec<u8>>) {
    for (path, content) in files {
        if is_blessing() {
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, content).unwrap();
        }
        let stored = fs::read(path).unwrap_or_default();
        assert!(
            stored == *content,
            "{} is not current: BLESS=1 cargo test --test integration reference::",
            path.display()
        );
    }
}

/// An argument in a table of the reference.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Row {
    heading: String,
    /// The flag without its short form and value.
    name: String,
    usage: String,
    help: String,
}

/// Returns the flags that several commands have with the same help. If a flag has several such
/// helps, the most common one counts.
fn shared_rows(commands: &[(String, Command)]) -> Vec<Row> {
    let all = Vec::from_iter(commands.iter().flat_map(|(_, command)| rows(command, false)));
    let count = |row: &Row| all.iter().filter(|other| *other == row).count();
    let mut shared: Vec<Row> = Vec::new();
    for row in all.iter().filter(|row| row.name.starts_with('-') && count(row) > 1) {
        match shared.iter_mut().find(|other| other.name == row.name) {
            Some(other) if count(row) > count(other) => *other = row.clone(),
            Some(_) => {}
            None => shared.push(row.clone()),
        }
    }
    shared
}

fn render_reference() -> String {
    let command = cli_definition();
    let mut text = String::from(
        "<!-- Written by `BLESS=1 cargo test --test integration reference::`. -->\n\n# Reference\n\n\
         `kubectl gpustack-ha COMMAND`. All flags go after the command. [Shared flags](#shared-flags) and those of \
         [all commands](#all-commands) are described at the end.\n",
    );
    let commands = leaf_commands(&command);
    let shared = shared_rows(&commands);
    for (name, mut subcommand) in commands {
        write!(text, "\n## {name}\n\n").unwrap();
        if let Some(about) = subcommand.get_long_about().or(subcommand.get_about()) {
            write!(text, "{about}.\n\n").unwrap();
        }
        let usage = subcommand.render_usage().to_string();
        write!(text, "```\n{}\n```\n", usage.trim_start_matches("Usage: ")).unwrap();
        let (common, own): (Vec<Row>, Vec<Row>) =
            rows(&subcommand, false).into_iter().partition(|row| shared.contains(row));
        append_tables(&mut text, &own);
        if !common.is_empty() {
            let names = Vec::from_iter(common.iter().map(|row| format!("`{}`", row.name)));
            write!(text, "\nShared flags: {}.\n", names.join(", ")).unwrap();
        }
        if let Some(more) = subcommand.get_after_long_help().or(subcommand.get_after_help()) {
            let more = more.to_string();
            // The help ends with a pointer to all flags, which this page has.
            let more = more.split("All flags, and").next().unwrap().trim_end();
            match more.contains('\n') {
                _ if more.is_empty() => {}
                true => write!(text, "\n```\n{more}\n```\n").unwrap(),
                false => write!(text, "\n{more}\n").unwrap(),
            }
        }
    }
    text.push_str("\n## Shared flags\n");
    append_tables(&mut text, &shared);
    text.push_str("\n## All commands\n");
    append_tables(&mut text, &rows(&command, true));
    text
}

/// Renders `docs/drainers.md`.
fn render_drainers() -> String {
    let mut text = String::from(
        "<!-- Written by `BLESS=1 cargo test --test integration reference::`. -->\n\n# Who drains nodes\n\n\
         What `--by NAME` assumes: the defaults of each drainer, from the sources below. None without public source code was tried. \
         [How to use it](drains.md#other-drainers).\n\n\
         The column `pods` says which pods it evicts. \"All\" excludes DaemonSet pods and static pods. The row for `kubectl` is for `--ignore-daemonsets --delete-emptydir-data`; \
         your own flags change it.\n\n\
         | `--by` | what | waits | then | pods | new node | old node | leaves alone a node with |\n|---|---|---|---|---|---|---|---|\n",
    );
    for drainer in DRAINERS {
        let names = std::iter::once(&drainer.name).chain(drainer.aliases);
        let names: Vec<String> = names.map(|name| format!("`{name}`")).collect();
        let mut waits = drainer.format_timeout().unwrap_or_else(|| "until you act".to_owned());
        waits.push_str(match drainer.timeout_source {
            TimeoutSource::Fixed => "",
            TimeoutSource::NodeClaim => {
                ", or as long as `terminationGracePeriod` in its NodeClaim says"
            }
            TimeoutSource::Machine => ", or as long as `nodeDrainTimeout` in its Machine says",
            TimeoutSource::DaemonSet { .. } => {
                ", or as long as `--drain-timeout` in its DaemonSet says"
            }
        });
        let (then, new) = (describe_timeout_action(drainer), describe_new_node(drainer));
        let old = match drainer.old_node {
            OldNodeFate::Gone => "deleted",
            OldNodeFate::Wiped => "returns with an empty disk",
            OldNodeFate::Returns => "returns as it was",
        };
        let pods = describe_pod_selection(drainer);
        let exclusion =
            drainer.exclusion.map_or("-".to_owned(), |mark| format!("`{}=true`", mark.key));
        let names = names.join(", ");
        writeln!(
            text,
            "| {names} | {} | {waits} | {then} | {pods} | {new} | {old} | {exclusion} |",
            drainer.title
        )
        .unwrap();
    }
    text.push_str(
        "\n## Sources\n| `--by` | read from | assumed where it is not read |\n|---|---|---|\n",
    );
    for drainer in DRAINERS {
        let (sources, assumptions) = (drainer.sources.join("; "), drainer.assumptions().join("; "));
        writeln!(text, "| `{}` | {sources} | {assumptions} |", drainer.name).unwrap();
    }
    text
}

fn describe_timeout_action(drainer: &Drainer) -> &'static str {
    match drainer.on_timeout {
        TimeoutAction::Never => "-",
        TimeoutAction::Fails => "fails, with nodes half done",
        TimeoutAction::ForcesDeletion => "deletes the pod despite its PDB",
        TimeoutAction::Skips => "leaves the node out",
        TimeoutAction::Refuses => "does not begin",
    }
}

fn describe_new_node(drainer: &Drainer) -> &'static str {
    match drainer.new_node {
        NewNodeTiming::None => "none",
        NewNodeTiming::First => "first",
        NewNodeTiming::AllFirst => "first, all of them",
        NewNodeTiming::Last => "last",
        NewNodeTiming::WhenPending => "for Pending pods",
    }
}

fn describe_pod_selection(drainer: &Drainer) -> String {
    let selection = match drainer.pod_selection {
        PodSelection::All => "all",
        PodSelection::Controlled => "all that have a controller",
        PodSelection::ClusterApi => {
            "all, unless the label `cluster.x-k8s.io/drain` says `skip`, or `wait-completed` to let the pod finish"
        }
        PodSelection::Karpenter => {
            "all and those of DaemonSets, except pods with `karpenter.sh/do-not-disrupt`"
        }
        PodSelection::Movable => {
            "all that have a controller and no local data, unless `safe-to-evict` is `false` or `on-completion`"
        }
        PodSelection::Accelerated => {
            "those with a GPU or a resource claim. It stops if a DaemonSet has such a pod"
        }
        PodSelection::Awaited => {
            "none. It waits until the pods outside its system namespaces finish"
        }
        PodSelection::Killed => "all of them together",
    };
    let mut parts = vec![selection.to_owned()];
    match (drainer.pod_selector, drainer.timeout_source) {
        (_, TimeoutSource::DaemonSet { .. }) => {
            parts.push("only those that match its `--drain-pod-selector`".to_owned())
        }
        ("", _) => {}
        (selector, _) => parts.push(format!("only those that match `{selector}`")),
    }
    parts.extend((!drainer.force).then(|| "one without a controller stops it".to_owned()));
    parts.extend((!drainer.deletes_empty_dirs).then(|| "one with an emptyDir stops it".to_owned()));
    parts.extend(drainer.grace_seconds.map(|seconds| format!("each gets {seconds} s to stop")));
    if let EvictionOrder::Groups(order) = drainer.order {
        parts.push(format!("in this order: {order}"));
    }
    parts.join("; ")
}

/// Appends one table for each help heading.
fn append_tables(text: &mut String, rows: &[Row]) {
    let mut headings: Vec<&str> = Vec::new();
    for row in rows {
        if !headings.contains(&row.heading.as_str()) {
            headings.push(&row.heading);
        }
    }
    for heading in headings {
        write!(text, "\n| {heading} | |\n|---|---|\n").unwrap();
        for row in rows.iter().filter(|row| row.heading == heading) {
            writeln!(text, "| `{}` | {} |", row.usage, row.help).unwrap();
        }
    }
}

/// Returns the visible arguments of a command: either the global ones, or the others.
fn rows(command: &Command, global: bool) -> Vec<Row> {
    let shown =
        |arg: &&Arg| arg.is_global_set() == global && !arg.is_hide_set() && arg.get_id() != "help";
    let row = |arg: &Arg| Row {
        heading: arg.get_help_heading().unwrap_or("Arguments").to_owned(),
        name: arg.get_long().map_or_else(|| arg.to_string(), |long| format!("--{long}")),
        usage: format_argument(arg),
        help: format_help(arg),
    };
    command.get_arguments().filter(shown).map(row).collect()
}

fn format_help(arg: &Arg) -> String {
    let long = arg.get_long_help().or(arg.get_help()).map(ToString::to_string).unwrap_or_default();
    // A table row has room only for the names of the values, not their descriptions.
    let (help, listed) = long.split_once("\n\n- ").unwrap_or((&long, ""));
    let mut help = help.replace("\n\n", ". ").trim_end_matches('.').to_owned();
    let values = arg.get_possible_values().into_iter().filter(|it| !it.is_hide_set());
    let values: Vec<String> = values.map(|value| value.get_name().to_owned()).collect();
    let unnamed = values.iter().filter(|value| !help.contains(value.as_str())).count();
    if help.starts_with("Print as ") {
        // The short help has room only for the common formats.
        help = format!("Print as {}", values.join(", "));
    } else if unnamed > 0 && (!listed.is_empty() || !arg.is_hide_possible_values_set()) {
        assert_eq!(unnamed, values.len(), "`{help}` names only some of {values:?}");
        write!(help, " ({})", values.join(", ")).unwrap();
    }
    let defaults = arg.get_default_values();
    if !defaults.is_empty() && arg.get_action().takes_values() && !arg.is_hide_default_value_set() {
        write!(help, "; default {}", defaults[0].to_string_lossy()).unwrap();
    }
    help.replace('|', "\\|").replace('\n', " ")
}

/// Formats an argument as the help does: `-o, --output <FORMAT>`.
fn format_argument(arg: &Arg) -> String {
    match (arg.get_short(), arg.get_long()) {
        (Some(short), Some(_)) => format!("-{short}, {arg}"),
        _ => arg.to_string(),
    }
    .replace('|', "\\|")
}
