//! Checks that the reference and the man pages match the CLI definition, and that the page on
//! drainers matches their table. `BLESS=1 cargo test --test integration reference::` updates them.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::path::PathBuf;

use clap::{Arg, Command};
use gpustack_ha::catalog::drainers::{
    DRAINERS, Drainer, End, Limit, NewNode, OldNode, Order, Pods,
};
use gpustack_ha::cli::help;

fn folder(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("docs").join(name)
}

/// Builds the CLI definition with the names that users type, and without the `help` subcommand.
fn command() -> Command {
    let mut command = help::command().disable_help_subcommand(true);
    command.build();
    command
}

/// Returns the visible leaf commands with their full names, such as `values lint`.
fn commands(parent: &Command) -> Vec<(String, Command)> {
    let mut found = Vec::new();
    for command in parent
        .get_subcommands()
        .filter(|command| !command.is_hide_set() && command.get_name() != "help")
    {
        let name = command.get_name().to_owned();
        if command.has_subcommands() {
            found.extend(
                commands(command)
                    .into_iter()
                    .map(|(below, command)| (format!("{name} {below}"), command)),
            );
        } else {
            found.push((name, command.clone()));
        }
    }
    found
}

#[test]
fn the_reference_is_current() {
    let files = BTreeMap::from([(folder("reference.md"), reference().into_bytes())]);
    current(&files);
}

#[test]
fn the_page_of_drainers_is_current() {
    let files = BTreeMap::from([(folder("drainers.md"), drainers().into_bytes())]);
    current(&files);
}

#[test]
fn the_man_pages_are_current() {
    let command = command();
    let mut pages = BTreeMap::new();
    let mut add = |command: Command, name: String| {
        let mut page = Vec::new();
        let man = clap_mangen::Man::new(command).title(&name).manual("kubectl gpustack-ha");
        man.render(&mut page).unwrap();
        pages.insert(folder("man").join(format!("{name}.1")), page);
    };
    let root = command.get_name().to_owned();
    for (name, subcommand) in commands(&command) {
        add(subcommand, format!("{root}-{}", name.replace(' ', "-")));
    }
    add(command, root);
    let stale: Vec<PathBuf> = fs::read_dir(folder("man"))
        .map(|entries| entries.map(|entry| entry.unwrap().path()).collect())
        .unwrap_or_default();
    for path in stale.iter().filter(|path| !pages.contains_key(*path)) {
        assert!(blessed(), "{} is of no command: BLESS=1 removes it", path.display());
        fs::remove_file(path).unwrap();
    }
    current(&pages);
}

fn blessed() -> bool {
    std::env::var_os("BLESS").is_some()
}

fn current(files: &BTreeMap<PathBuf, Vec<u8>>) {
    for (path, content) in files {
        if blessed() {
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, content).unwrap();
        }
        let found = fs::read(path).unwrap_or_default();
        assert!(
            found == *content,
            "{} is not current: BLESS=1 cargo test --test integration reference::",
            path.display()
        );
    }
}

fn reference() -> String {
    let command = command();
    let mut text = String::from(
        "<!-- Written by `BLESS=1 cargo test --test integration reference::`. -->\n\n# Reference\n\n\
         `kubectl gpustack-ha COMMAND`; the flags at the end belong to all commands and go after the command.\n",
    );
    for (name, mut subcommand) in commands(&command) {
        write!(text, "\n## {name}\n\n").unwrap();
        if let Some(about) = subcommand.get_long_about().or(subcommand.get_about()) {
            write!(text, "{about}.\n\n").unwrap();
        }
        let usage = subcommand.render_usage().to_string();
        write!(text, "```\n{}\n```\n", usage.trim_start_matches("Usage: ")).unwrap();
        arguments(&mut text, &subcommand, false);
        if let Some(more) = subcommand.get_after_long_help().or(subcommand.get_after_help()) {
            let more = more.to_string();
            match more.contains('\n') {
                true => write!(text, "\n```\n{more}\n```\n").unwrap(),
                false => write!(text, "\n{more}\n").unwrap(),
            }
        }
    }
    text.push_str("\n## All commands\n");
    arguments(&mut text, &command, true);
    text
}

/// Renders `docs/drainers.md`.
fn drainers() -> String {
    let mut text = String::from(
        "<!-- Written by `BLESS=1 cargo test --test integration reference::`. -->\n\n# Who drains nodes\n\n\
         What `--by NAME` assumes: the defaults of each drainer, from the sources below. None without public source code was tried. \
         [How to use it](manual.md#other-drainers).\n\n\
         \"All\" excludes DaemonSet pods and static pods. The row for `kubectl` is for `--ignore-daemonsets --delete-emptydir-data`; \
         your own flags change it.\n\n\
         | `--by` | what | waits | then | pods | new node | old node | leaves alone a node with |\n|---|---|---|---|---|---|---|---|\n",
    );
    for drainer in DRAINERS {
        let names = std::iter::once(&drainer.name).chain(drainer.also);
        let names: Vec<String> = names.map(|name| format!("`{name}`")).collect();
        let mut waits = drainer.waits().unwrap_or_else(|| "until you act".to_owned());
        waits.push_str(match drainer.limit {
            Limit::Fixed => "",
            Limit::NodeClaim => ", or as long as `terminationGracePeriod` in its NodeClaim says",
            Limit::Machine => ", or as long as `nodeDrainTimeout` in its Machine says",
            Limit::DaemonSet { .. } => ", or as long as `--drain-timeout` in its DaemonSet says",
        });
        let (then, new) = (end(drainer), new_node(drainer));
        let old = match drainer.old_node {
            OldNode::Gone => "deleted",
            OldNode::Wiped => "returns with an empty disk",
            OldNode::Returns => "returns as it was",
        };
        let pods = pods(drainer);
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
        let (sources, open) = (drainer.sources.join("; "), drainer.assumptions().join("; "));
        writeln!(text, "| `{}` | {sources} | {open} |", drainer.name).unwrap();
    }
    text
}

fn end(drainer: &Drainer) -> &'static str {
    match drainer.end {
        End::Never => "-",
        End::Fails => "fails, with nodes half done",
        End::Breaks => "deletes the pod despite its PDB",
        End::Skips => "leaves the node out",
        End::Refuses => "does not begin",
    }
}

fn new_node(drainer: &Drainer) -> &'static str {
    match drainer.new_node {
        NewNode::None => "none",
        NewNode::First => "first",
        NewNode::AllFirst => "first, all of them",
        NewNode::Last => "last",
        NewNode::WhenPending => "for Pending pods",
    }
}

fn pods(drainer: &Drainer) -> String {
    let which = match drainer.pods {
        Pods::All => "all",
        Pods::Controlled => "all that have a controller",
        Pods::ClusterApi => {
            "all without the label `cluster.x-k8s.io/drain`: `skip` ends with the machine, `wait-completed` is waited for"
        }
        Pods::Karpenter => "those of DaemonSets, too; none with `karpenter.sh/do-not-disrupt`",
        Pods::Movable => {
            "none without a controller, with local data, or `safe-to-evict` set to `false` or `on-completion`"
        }
        Pods::Accelerated => "those with a GPU or a resource claim; one of a DaemonSet stops it",
        Pods::Awaited => "none: waits until those outside its system namespaces finish",
        Pods::Killed => "all of them together",
    };
    let mut parts = vec![which.to_owned()];
    match (drainer.pod_selector, drainer.limit) {
        (_, Limit::DaemonSet { .. }) => {
            parts.push("only those that match its `--drain-pod-selector`".to_owned())
        }
        ("", _) => {}
        (selector, _) => parts.push(format!("only those that match `{selector}`")),
    }
    parts.extend((!drainer.force).then(|| "one without a controller stops it".to_owned()));
    parts.extend((!drainer.deletes_empty_dirs).then(|| "one with an emptyDir stops it".to_owned()));
    parts.extend(drainer.grace_seconds.map(|seconds| format!("each gets {seconds} s to stop")));
    if let Order::Groups(order) = drainer.order {
        parts.push(format!("in this order: {order}"));
    }
    parts.join("; ")
}

/// Appends one table of arguments for each help heading.
fn arguments(text: &mut String, command: &Command, global: bool) {
    let shown =
        |arg: &&Arg| arg.is_global_set() == global && !arg.is_hide_set() && arg.get_id() != "help";
    let mut headings: Vec<Option<&str>> = Vec::new();
    for arg in command.get_arguments().filter(shown) {
        if !headings.contains(&arg.get_help_heading()) {
            headings.push(arg.get_help_heading());
        }
    }
    for heading in headings {
        write!(text, "\n| {} | |\n|---|---|\n", heading.unwrap_or("Arguments")).unwrap();
        for arg in
            command.get_arguments().filter(shown).filter(|arg| arg.get_help_heading() == heading)
        {
            let long =
                arg.get_long_help().or(arg.get_help()).map(ToString::to_string).unwrap_or_default();
            // A table row has room only for the names of the values, not their descriptions.
            let (help, listed) = long.split_once("\n\n- ").unwrap_or((&long, ""));
            let mut help = help.replace("\n\n", ". ").trim_end_matches('.').to_owned();
            let values = arg.get_possible_values().into_iter().filter(|it| !it.is_hide_set());
            let values: Vec<String> = values.map(|value| value.get_name().to_owned()).collect();
            if !listed.is_empty() || !values.is_empty() && !arg.is_hide_possible_values_set() {
                write!(help, " ({})", values.join(", ")).unwrap();
            }
            let defaults = arg.get_default_values();
            if !defaults.is_empty()
                && arg.get_action().takes_values()
                && !arg.is_hide_default_value_set()
            {
                write!(help, "; default {}", defaults[0].to_string_lossy()).unwrap();
            }
            writeln!(
                text,
                "| `{}` | {} |",
                spelled(arg),
                help.replace('|', "\\|").replace('\n', " ")
            )
            .unwrap();
        }
    }
}

/// Formats an argument as the help does: `-o, --output <FORMAT>`.
fn spelled(arg: &Arg) -> String {
    match (arg.get_short(), arg.get_long()) {
        (Some(short), Some(_)) => format!("-{short}, {arg}"),
        _ => arg.to_string(),
    }
    .replace('|', "\\|")
}
