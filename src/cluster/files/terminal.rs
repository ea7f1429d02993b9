//! Recognizes lines that a terminal shows around kubectl's output: prompts, warnings and errors.
//! They get into files through copy and paste, or through `2>&1`.

/// How kubectl's error lines begin (`staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go`,
/// StandardErrorMessage).
const ERROR_PREFIXES: [&str; 4] = [
    "Error from server",
    "error: ",
    "Unable to connect to the server",
    "The connection to the server",
];

/// How lines begin that do not affect the objects.
const NOTICE_PREFIXES: [&str; 4] =
    ["Warning: ", "WARNING: ", "No resources found", "Cluster info dumped to "];

/// The last character of common shell prompts.
const PROMPT_ENDS: [char; 7] = ['$', '#', '%', '>', '❯', '»', 'λ'];

/// Maximum number of words in a prompt, such as `(venv) [user@host dir]$`.
const MAX_PROMPT_WORDS: usize = 5;

/// A line that is not part of any object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TerminalLine<'a> {
    /// A shell prompt, with or without a command.
    Prompt(&'a str),
    /// A warning or a log line.
    Notice,
    /// An error of kubectl.
    Error(&'a str),
}

impl<'a> TerminalLine<'a> {
    /// Classifies a line. Returns `None` for anything that may be YAML or JSON.
    pub(super) fn parse(line: &'a str) -> Option<Self> {
        let line = line.trim_end();
        if line.starts_with([' ', '\t', '-', '#', '{', '}', '"', '\'']) {
            return None;
        }
        if ERROR_PREFIXES.iter().any(|prefix| line.starts_with(prefix)) {
            return Some(Self::Error(line));
        }
        if NOTICE_PREFIXES.iter().any(|prefix| line.starts_with(prefix))
            || is_klog(line)
            || is_ssh_farewell(line)
        {
            return Some(Self::Notice);
        }
        is_prompt(line).then_some(Self::Prompt(line))
    }
}

/// Returns whether a line is what `ssh -t` prints when the command has ended. A broken connection
/// has another message.
fn is_ssh_farewell(line: &str) -> bool {
    ["Connection to ", "Shared connection to "].iter().any(|start| line.starts_with(start))
        && line.ends_with(" closed.")
}

/// Returns whether a line has klog's header, such as `W0102 15:04:05.000000`.
fn is_klog(line: &str) -> bool {
    matches!(
        line.as_bytes(),
        [
            b'I' | b'W' | b'E',
            b'0' | b'1',
            b'0'..=b'9',
            b'0'..=b'3',
            b'0'..=b'9',
            b' ',
            _,
            _,
            b':',
            ..
        ]
    )
}

fn is_prompt(line: &str) -> bool {
    let words = || line.split_whitespace().take(MAX_PROMPT_WORDS);
    // Rule out `key: >` and a JSON array, which can have such words, too.
    let is_key = words().next().is_some_and(|word| word.ends_with(':'));
    if is_key || line.starts_with('[') && !["]$", "]#", "]%"].iter().any(|end| line.contains(end)) {
        return false;
    }
    // `k` and `oc` count only with their verb, because they may be words of any text.
    if ["k get ", "oc get "].iter().any(|command| line.starts_with(command)) {
        return true;
    }
    words().take_while(|word| !word.contains(['"', '{'])).any(|word| {
        // cmd.exe prints no space after its prompt.
        word.ends_with(PROMPT_ENDS) || word.rsplit('>').next() == Some("kubectl")
    })
}

/// Returns the text from its first line that is not blank, a comment or a [`TerminalLine`].
pub(super) fn skip_preamble(text: &str) -> &str {
    let preamble = text.split_inclusive('\n').take_while(|line| {
        let bare = line.trim_start();
        bare.is_empty() || bare.starts_with(['#', '/']) || TerminalLine::parse(line).is_some()
    });
    &text[preamble.map(str::len).sum()..]
}
