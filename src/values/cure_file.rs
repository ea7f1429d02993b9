//! Adds the keys of cures to a values file, and keeps all that the file has.
//!
//! The file is edited line by line, so that the user's comments and layout stay. Prose starts with
//! `##`, and a key that is commented out with `# ` at its own indentation. Such a key is still a part
//! of the tree, so a later round never writes it a second time.

use serde_json::{Value, json};

use crate::document::helm_values::{
    HelmSetting, HelmValue, ReleaseRef, overlay, quote_if_needed, render_value,
};
use crate::document::phrasing::with_period;
use crate::document::values_file::{KeyStatus, ValuesCure};
use crate::text::{escape, wrap};

const COMMENTED_OUT: &str = "# ";
const COMMENT_WIDTH: usize = 96;

/// The reason why the keys cannot be added to a file. It continues a sentence about that file.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum Refusal {
    #[error("was not written by `audit` for this release. Move it, or name another directory")]
    Foreign,
    #[error("is not valid YAML. Correct it, and run this again")]
    Malformed,
    #[error("has {0} in a form that cannot be extended. Write it as a block, one key on each line")]
    Layout(String),
}

/// The text of a values file, and the values that it sets.
#[derive(Debug)]
pub(crate) struct CureFile {
    pub text: String,
    pub values: Value,
}

fn first_line(release: &ReleaseRef) -> String {
    let ReleaseRef { name, namespace } = release;
    format!(
        "## Cures from `kubectl gpustack-ha audit` for release {name} in namespace {namespace}."
    )
}

/// Adds cures to an existing file or to a new one. A cure whose key has another value in the file
/// becomes one to make by hand.
///
/// # Errors
/// Fails if the existing file is not one of ours, or if its layout hides where a key belongs.
pub(crate) fn extend(
    existing: Option<&str>,
    release: &ReleaseRef,
    cures: &mut [ValuesCure],
) -> Result<CureFile, Refusal> {
    let header = first_line(release);
    let new = format!(
        "{header}\n## To use a key that is commented out, remove \"# \" from it and from its parents.\n"
    );
    let text = existing.unwrap_or(&new).trim_start_matches('\u{feff}');
    if !text.lines().any(|line| line == header) {
        return Err(Refusal::Foreign);
    }
    let mut values = parse(text).ok_or(Refusal::Malformed)?;
    let mut lines = Lines(text.lines().map(str::to_owned).collect());

    for cure in cures {
        if cure.status == KeyStatus::Set
            && let Some(path) = conflicting_key(&values, &cure.values)
        {
            cure.status = KeyStatus::ByHand;
            cure.condition =
                Some(format!("This file has another value for {path}, so change that by hand"));
        }
        lines.add(cure);
        if cure.status == KeyStatus::Set {
            cure.values.iter().for_each(|setting| overlay(&mut values, &json!(setting.nested())));
        }
        if parse(&lines.0.join("\n")).as_ref() != Some(&values) {
            let path = cure.values.first().map(|setting| setting.path.clone());
            return Err(Refusal::Layout(path.unwrap_or_default()));
        }
    }

    let end = if text.contains("\r\n") { "\r\n" } else { "\n" };
    Ok(CureFile { text: lines.0.join(end) + end, values })
}

fn parse(text: &str) -> Option<Value> {
    match serde_saphyr::from_multiple::<Value>(text).ok()?.as_slice() {
        [] | [Value::Null] => Some(json!({})),
        [values @ Value::Object(_)] => Some(values.clone()),
        _ => None,
    }
}

/// Returns the path of a setting that would replace a value of the file. Only a number may grow, as
/// when a third replica follows the second.
fn conflicting_key<'a>(values: &Value, settings: &'a [HelmSetting]) -> Option<&'a str> {
    fn replaces(old: &Value, new: &Value) -> bool {
        match (old, new) {
            (Value::Object(old), Value::Object(new)) => {
                new.iter().any(|(key, new)| old.get(key).is_some_and(|old| replaces(old, new)))
            }
            (Value::Number(old), Value::Number(new)) => {
                old.as_u64().is_none_or(|old| Some(old) > new.as_u64())
            }
            _ => old != new,
        }
    }
    let setting = settings.iter().find(|setting| replaces(values, &json!(setting.nested())))?;
    Some(&setting.path)
}

/// A line with a key or with a part of a value, even if it is commented out.
struct Entry<'a> {
    indent: usize,
    is_commented_out: bool,
    text: &'a str,
}

impl<'a> Entry<'a> {
    fn parse(line: &'a str) -> Option<Self> {
        let trimmed = line.trim_start_matches(' ');
        let text = trimmed.strip_prefix(COMMENTED_OUT).unwrap_or(trimmed);
        let is_commented_out = text.len() < trimmed.len();
        // The user's own comments also start with one `#`.
        let first_word = text.split(' ').next()?;
        let is_yaml = first_word.ends_with(':') || first_word == "-";
        let is_entry = !text.is_empty() && !text.starts_with('#') && (is_yaml || !is_commented_out);
        is_entry.then_some(Self { indent: line.len() - trimmed.len(), is_commented_out, text })
    }

    fn has_key(&self, key: &str) -> bool {
        let rest =
            self.text.strip_prefix(&quote_if_needed(key)).and_then(|rest| rest.strip_prefix(':'));
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
    }
}

/// The lines below a key, or those of the whole file.
#[derive(Clone, Copy)]
struct Block {
    start: usize,
    end: usize,
    /// The indentation of its keys.
    indent: usize,
}

struct Lines(Vec<String>);

impl Lines {
    fn add(&mut self, cure: &ValuesCure) {
        let mut prose = vec![format!("Cures: {}", with_period(&cure.risk))];
        prose.extend(cure.condition.as_deref().map(with_period));
        match cure.status {
            KeyStatus::NotFound => {}
            KeyStatus::ByHand => {
                let mut comment = comment_lines(&prose, 0);
                let keys = cure
                    .values
                    .iter()
                    .map(|setting| escape(&setting.to_string(), false).into_owned());
                comment.extend(keys.map(|key| format!("##   {key}")));
                if !self.0.windows(comment.len()).any(|lines| lines == comment) {
                    // Without the empty line, it would seem to be about the next key.
                    self.0.extend(comment.into_iter().chain([String::new()]));
                }
            }
            KeyStatus::Set | KeyStatus::CommentedOut => {
                for HelmSetting { path, value, .. } in &cure.values {
                    let path: Vec<&str> = path.split('.').collect();
                    self.set(&path, value, &prose, cure.status == KeyStatus::Set);
                }
            }
        }
    }

    fn set(&mut self, path: &[&str], value: &HelmValue, prose: &[String], is_active: bool) {
        let Some((last, parents)) = path.split_last() else { return };
        let mut block = Block { start: 0, end: self.0.len(), indent: 0 };
        for key in parents {
            let line = self.find(block, key).unwrap_or_else(|| {
                let text =
                    format!("{:1$}{COMMENTED_OUT}{2}:", "", block.indent, quote_if_needed(key));
                self.0.insert(block.end, text);
                block.end
            });
            if is_active {
                self.uncomment(line);
            }
            block = self.block_below(line);
        }

        let new = key_lines(last, value, block.indent, is_active);
        let Some(line) = self.find(block, last) else {
            let lines = comment_lines(prose, block.indent).into_iter().chain(new);
            self.0.splice(block.end..block.end, lines);
            return;
        };
        match value {
            HelmValue::Map(entries) if !entries.is_empty() => {
                for (key, value) in entries {
                    self.set(&[path, &[key.as_str()]].concat(), value, prose, is_active);
                }
            }
            _ if is_active => self.replace(line, new, prose, block.indent),
            _ => {}
        }
    }

    /// Replaces the value of a key and our comment above it, unless the key has that value.
    fn replace(&mut self, line: usize, mut new: Vec<String>, prose: &[String], indent: usize) {
        let end = self.block_below(line).end;
        let (code, remark) =
            self.0[line].split_at(self.0[line].find(": ").map_or(self.0[line].len(), |colon| {
                self.0[line][colon..].find(" #").map_or(self.0[line].len(), |at| colon + at)
            }));
        if code.trim_end() == new[0] && (new.len() > 1 || end == line + 1) {
            return;
        }
        new[0].push_str(remark);
        let is_ours = |text: &&String| text.trim_start().starts_with("## ");
        let above = self.0[..line].iter().rev().take_while(is_ours).count();
        let own =
            (line - above..line).rfind(|at| self.0[*at].trim_start().starts_with("## Cures: "));
        self.0
            .splice(own.unwrap_or(line)..end, comment_lines(prose, indent).into_iter().chain(new));
    }

    /// Finds a key of a block. One that is set comes before one that is commented out.
    fn find(&self, block: Block, key: &str) -> Option<usize> {
        let entries =
            (block.start..block.end).filter_map(|at| Some((at, Entry::parse(&self.0[at])?)));
        let own = entries.filter(|(_, entry)| entry.indent == block.indent && entry.has_key(key));
        own.min_by_key(|(_, entry)| entry.is_commented_out).map(|(at, _)| at)
    }

    fn block_below(&self, line: usize) -> Block {
        let parent = Entry::parse(&self.0[line]).map_or(0, |entry| entry.indent);
        let mut block = Block { start: line + 1, end: line + 1, indent: parent + 2 };
        for (at, text) in self.0.iter().enumerate().skip(line + 1) {
            let Some(entry) = Entry::parse(text) else { continue };
            // YAML allows the items of a list at the indentation of its key.
            if entry.indent < parent || entry.indent == parent && !entry.text.starts_with("- ") {
                break;
            }
            if block.end == block.start {
                block.indent = entry.indent;
            }
            block.end = at + 1;
        }
        block
    }

    fn uncomment(&mut self, line: usize) {
        if let Some(Entry { indent, is_commented_out: true, text }) = Entry::parse(&self.0[line]) {
            self.0[line] = format!("{:indent$}{text}", "");
        }
    }
}

fn comment_lines(prose: &[String], indent: usize) -> Vec<String> {
    let lines = prose.iter().flat_map(|sentence| wrap(&escape(sentence, false), COMMENT_WIDTH));
    lines.map(|line| format!("{:indent$}## {line}", "")).collect()
}

fn key_lines(key: &str, value: &HelmValue, indent: usize, is_active: bool) -> Vec<String> {
    let spaces = " ".repeat(indent);
    let text = format!("{spaces}{}:{}", quote_if_needed(key), render_value(value, &spaces));
    let mark = if is_active { "" } else { COMMENTED_OUT };
    let mark_line = |line: &str| {
        let (spaces, rest) = line.split_at(line.len() - line.trim_start().len());
        format!("{spaces}{mark}{rest}")
    };
    text.lines().map(mark_line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::document::fix::Fix;

    fn release() -> ReleaseRef {
        ReleaseRef { name: "shop".to_owned(), namespace: "app".to_owned() }
    }

    fn cure(path: &str, value: &Value, status: KeyStatus) -> ValuesCure {
        ValuesCure {
            text: String::new(),
            workload: None,
            risk: "It stops".to_owned(),
            status,
            values: vec![HelmSetting::new(path, value)],
            condition: (status != KeyStatus::Set).then(|| "If it may".to_owned()),
            fix: Fix::default(),
            problems: Vec::new(),
        }
    }

    /// Returns the file without its header.
    fn extended(body: &str, cures: &mut [ValuesCure]) -> Result<String, Refusal> {
        let header = format!("{}\n", first_line(&release()));
        let file = extend(Some(&format!("{header}{body}")), &release(), cures)?;
        Ok(file.text.replace(&header, ""))
    }

    #[test]
    fn the_parent_of_a_conditional_key_is_commented_out_until_it_has_another_key() {
        let conditional = || cure("web.replicas", &json!(2), KeyStatus::CommentedOut);
        let first = extended("", &mut [conditional()]).unwrap();
        assert_eq!(first, "# web:\n  ## Cures: It stops.\n  ## If it may.\n  # replicas: 2\n");

        let budget = cure("web.pdb", &json!({"create": true}), KeyStatus::Set);
        let second = extended(&first, &mut [conditional(), budget]).unwrap();
        assert_eq!(
            second,
            format!("{}  ## Cures: It stops.\n  pdb:\n    create: true\n", &first[2..])
        );

        let proven = extended(&first, &mut [cure("web.replicas", &json!(2), KeyStatus::Set)]);
        assert_eq!(proven.unwrap(), "web:\n  ## Cures: It stops.\n  replicas: 2\n");
    }

    #[test]
    fn the_users_keys_and_comments_stay() {
        let body = "# mine, too\nweb:\n    image: a # pinned\n    args:\n    - x\n\n# about db\ndb: {size: 1}\n";
        let text = extended(body, &mut [cure("web.replicas", &json!(2), KeyStatus::Set)]).unwrap();
        assert_eq!(text, body.replace("- x\n", "- x\n    ## Cures: It stops.\n    replicas: 2\n"));
        assert_eq!(
            extended(&text, &mut [cure("web.replicas", &json!(2), KeyStatus::Set)]),
            Ok(text)
        );
    }

    #[test]
    fn a_number_grows_but_no_other_value_is_replaced() {
        let three = || [cure("replicas", &json!(3), KeyStatus::Set)];
        assert_eq!(
            extended("replicas: 2 # hi\n", &mut three()).unwrap(),
            "## Cures: It stops.\nreplicas: 3 # hi\n"
        );

        let mut cures = three();
        let text = extended("replicas: 5\n", &mut cures).unwrap();
        assert!(
            text.starts_with("replicas: 5\n") && text.ends_with("##   replicas: 3\n\n"),
            "{text}"
        );
        assert_eq!(cures[0].status, KeyStatus::ByHand);
    }

    #[test]
    fn a_file_that_cannot_be_extended_is_refused() {
        let web = || [cure("web.replicas", &json!(2), KeyStatus::Set)];
        assert_eq!(extend(Some("a: 1\n"), &release(), &mut web()).unwrap_err(), Refusal::Foreign);
        assert_eq!(extended("a: [\n", &mut web()), Err(Refusal::Malformed));
        assert_eq!(
            extended("web: {a: 1}\n", &mut web()),
            Err(Refusal::Layout("web.replicas".into()))
        );
    }

    #[test]
    fn the_text_of_a_risk_adds_no_key() {
        let mut cures = [cure("a", &json!(1), KeyStatus::Set)];
        cures[0].risk = "x\nb: 2\u{2028}c: 3\u{85}d: 4".to_owned();
        let file = extend(None, &release(), &mut cures).unwrap();
        assert_eq!((file.values, file.text.lines().count()), (json!({"a": 1}), 4));
        assert!(file.text.is_ascii(), "{}", file.text);
    }
}
