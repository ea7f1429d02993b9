//! Walks through directories and archives, and decides by content which files hold objects.
//!
//! A file that `-f` names must be readable. Directories and archives also hold logs, metrics and
//! settings, which are skipped. A skipped file that could hold objects becomes an [`Omission`].

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use flate2::bufread::GzDecoder;
use serde::Deserialize;

use super::archive::{self, ArchiveFormat, UnpackBudget};
use super::omissions::{self, Omission, OmissionEffect};
use super::sink::Sink;
use super::terminal::{self, TerminalLine};
use super::{SNIFF_BYTES, SizeLimits, encoding, input_name, io_error};
use crate::cluster::input_error::InputError;
use crate::cluster::kinds::Kind;

/// Maximum number of nested containers. A `.tar.gz` counts as two.
const MAX_CONTAINER_DEPTH: u32 = 5;

/// Reads one argument of `-f`.
pub(super) fn read(
    input: &Path,
    limits: SizeLimits,
    sink: &mut Sink<'_>,
) -> Result<(), InputError> {
    let budget = UnpackBudget::new(limits);
    let mut walker = Walker { limits, budget: &budget, sink, files: 0, depth: 0 };
    let name = input_name(input);
    let outcome = if input.as_os_str() == "-" {
        walker.read(&name, &mut budget.count_packed(io::stdin().lock()))
    } else if input.is_dir() {
        walker.read_directory(input)
    } else {
        let file = File::open(input).map_err(|error| io_error(&error));
        file.and_then(|file| walker.read(&name, &mut budget.count_packed(file)))
    };
    // An exceeded budget shows as a read error in whichever file was open.
    budget.check().and(outcome).map_err(|error| error.or_input(&name))
}

struct Walker<'a, 'l> {
    limits: SizeLimits,
    budget: &'a UnpackBudget,
    sink: &'a mut Sink<'l>,
    /// Number of files found so far.
    files: usize,
    /// Number of containers around the current file.
    depth: u32,
}

impl Walker<'_, '_> {
    fn read_directory(&mut self, root: &Path) -> Result<(), InputError> {
        self.sink.is_directory = true;
        for path in self.files_below(root)? {
            let name = input_name(&path);
            match File::open(&path) {
                Ok(file) => self.read(&name, &mut self.budget.count_packed(file))?,
                Err(error) if is_manifest_name(&name) => {
                    return Err(io_error(&error).with_input(&name));
                }
                Err(error) => self.skip_unknown(&name, &io_error(&error).message),
            }
        }
        Ok(())
    }

    /// Returns the paths of all files below a directory. Follows symlinks to files, but not to
    /// directories.
    fn files_below(&mut self, root: &Path) -> Result<Vec<PathBuf>, InputError> {
        let mut paths = Vec::new();
        let mut pending = vec![root.to_owned()];
        while let Some(directory) = pending.pop() {
            let failed = |error: io::Error| io_error(&error).with_input(&input_name(&directory));
            for entry in fs::read_dir(&directory).map_err(failed)? {
                let entry = entry.map_err(failed)?;
                let path = entry.path();
                self.count_file()?;
                if entry.file_type().map_err(failed)?.is_dir() {
                    pending.extend((entry.file_name() != ".git").then_some(path));
                } else if path.is_file() {
                    paths.push(path);
                } else if path.is_dir() && !resolves_below(&path, root) {
                    self.skip_unknown(&input_name(&path), "a link to a directory");
                } else if !path.exists() && is_manifest_name(&input_name(&path)) {
                    self.skip_unknown(&input_name(&path), "a broken link");
                }
            }
        }
        // The last of two equal objects wins, so a backup such as `pdb.yaml.bak` goes first.
        paths.sort_by_cached_key(|path| (is_manifest_name(&input_name(path)), path.clone()));
        Ok(paths)
    }

    fn count_file(&mut self) -> Result<(), InputError> {
        self.files += 1;
        if self.files > self.limits.files {
            let message = format!("over the limit of {} files for one input", self.limits.files);
            return Err(
                InputError::new(message).with_hint("pass only the folders that hold objects")
            );
        }
        Ok(())
    }

    /// Reads a file or an archive member to its end.
    fn read(&mut self, name: &str, reader: &mut dyn Read) -> Result<(), InputError> {
        let mut beginning = Vec::new();
        let outcome = match reader.take(SNIFF_BYTES).read_to_end(&mut beginning) {
            Err(error) => Err(io_error(&error)),
            Ok(_) => match ArchiveFormat::detect(&beginning) {
                Some(format) => self.unpack(name, format, &mut beginning.chain(reader)),
                None if self.sink.is_directory => self.read_folder_entry(name, &beginning, reader),
                None => self.parse(name, &beginning, reader),
            },
        };
        outcome.map_err(|error| error.or_input(name))
    }

    fn parse(
        &mut self,
        name: &str,
        beginning: &[u8],
        rest: &mut dyn Read,
    ) -> Result<(), InputError> {
        name.clone_into(&mut self.sink.file);
        super::read_stream(&mut beginning.chain(rest), self.limits, self.sink)
    }

    fn unpack(
        &mut self,
        name: &str,
        format: ArchiveFormat,
        reader: &mut dyn Read,
    ) -> Result<(), InputError> {
        if self.depth == MAX_CONTAINER_DEPTH {
            let message = format!("archives nested more than {MAX_CONTAINER_DEPTH} deep");
            return Err(
                InputError::new(message).with_hint("unpack it, and pass the result with -f")
            );
        }
        let (limits, budget) = (self.limits, self.budget);
        let (nested, objects) = (self.sink.is_directory, self.sink.object_count());
        self.depth += 1;
        let mut member = |path: &str, content: &mut dyn Read| self.read_member(name, path, content);
        let outcome = match format {
            ArchiveFormat::Tar => archive::read_tar(reader, &mut member),
            ArchiveFormat::Zip => archive::read_zip(reader, limits, budget, &mut member),
            ArchiveFormat::Gzip => self.read(
                name,
                &mut budget
                    .count_unpacked(GzipReader(Some(GzDecoder::new(io::BufReader::new(reader))))),
            ),
            ArchiveFormat::Unsupported(format) => Err(InputError::new(format!(
                "compressed with {format}"
            ))
            .with_hint(
                "unpack it, and pass the result with -f. Only gzip, tar and zip are read directly",
            )),
        };
        self.depth -= 1;
        budget.check()?;
        match outcome {
            // A bundle is still usable if a rotated log in it is cut or has another format.
            Err(error)
                if nested && self.sink.object_count() == objects && !is_manifest_name(name) =>
            {
                self.skip_unknown(name, &error.message);
                Ok(())
            }
            outcome => outcome,
        }
    }

    fn read_member(
        &mut self,
        archive: &str,
        path: &str,
        content: &mut dyn Read,
    ) -> Result<(), InputError> {
        self.sink.is_directory = true;
        self.count_file()?;
        self.read(&format!("{archive}:{path}"), content)
    }

    /// Reads or skips a file in a directory or an archive.
    fn read_folder_entry(
        &mut self,
        name: &str,
        beginning: &[u8],
        rest: &mut dyn Read,
    ) -> Result<(), InputError> {
        let text = encoding::decode_lossy(beginning);
        let manifest = is_manifest_name(name);
        if !manifest && !looks_like_objects(&text) {
            self.sink.summary.skipped += 1;
            self.inspect_skipped(name, &text);
            return Ok(());
        }
        let objects = self.sink.object_count();
        let outcome = self.parse(name, beginning, rest);
        let loaded = self.sink.object_count() > objects;
        let Err(error) = outcome else {
            if !loaded {
                self.inspect_skipped(name, &text);
            }
            return Ok(());
        };
        let fully_buffered = (beginning.len() as u64) < SNIFF_BYTES;
        // Every object has an `apiVersion`, or a `selfLink` in old dumps. Unsupported kinds may be
        // invalid: redaction tools leave duplicate keys in custom resources.
        let has_object_fields = ["apiVersion", "selfLink"].iter().any(|field| text.contains(field));
        let unrelated = !has_object_fields || fully_buffered && has_only_unsupported_kinds(&text);
        if loaded || manifest && !unrelated {
            return Err(error);
        }
        self.sink.summary.skipped += 1;
        let kinds = omissions::kinds_in_text(&text);
        if unrelated || kinds.is_empty() {
            self.inspect_skipped(name, &text);
        } else {
            // Logs quote objects that need not exist any more.
            let effect =
                if is_log_name(name) { OmissionEffect::IfAbsent } else { OmissionEffect::Partial };
            self.sink.record_omission(Omission::from_skipped_file(
                name,
                "it is not valid YAML or JSON",
                kinds,
                effect,
            ));
        }
        Ok(())
    }

    /// Looks for signs of missing objects in a file that yielded none.
    fn inspect_skipped(&mut self, name: &str, text: &str) {
        let named = !omissions::kinds_in_file_name(name).is_empty();
        if text.trim().is_empty() {
            // `kubectl get -o yaml` prints a list even if it has no items, so the command failed.
            if named && is_manifest_name(name) {
                self.skip_unknown(name, "it is empty");
            }
            return;
        }
        for message in error_messages(name, text) {
            // Without a kind, it is the failure of some other command, such as `kubectl logs`.
            let omission = Omission::from_error(name, message);
            self.sink
                .summary
                .omissions
                .extend(omission.filter(|omission| !omission.kinds.is_empty()));
        }
        let kinds = omissions::kinds_in_table(text);
        if !kinds.is_empty() {
            let why = "it is a table or a description, not YAML or JSON";
            self.sink.record_omission(Omission::from_skipped_file(
                name,
                why,
                kinds,
                OmissionEffect::IfAbsent,
            ));
        }
    }

    /// Skips a file whose content is unknown.
    fn skip_unknown(&mut self, name: &str, why: &str) {
        match is_log_name(name) {
            true => self.sink.summary.skipped += 1,
            false => self.sink.record_omission(Omission::from_skipped_file(
                name,
                why,
                BTreeSet::new(),
                OmissionEffect::IfAbsent,
            )),
        }
    }
}

/// A decoder of concatenated gzip members, whose errors say what to do about them.
struct GzipReader<R>(Option<GzDecoder<io::BufReader<R>>>);

impl<R: Read> Read for GzipReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let damaged = |error| io::Error::other(archive::damaged_archive_error(error));
        while let Some(member) = self.0.as_mut().filter(|_| !buffer.is_empty()) {
            let read = member.read(buffer).map_err(damaged)?;
            if read > 0 {
                return Ok(read);
            }
            // bsdtar pads an archive with zeros when it writes to a pipe.
            let next = io::BufRead::fill_buf(member.get_mut())?.first().copied().unwrap_or(0);
            self.0 = self.0.take().filter(|_| next != 0).map(|it| GzDecoder::new(it.into_inner()));
        }
        Ok(0)
    }
}

fn resolves_below(link: &Path, root: &Path) -> bool {
    matches!((link.canonicalize(), root.canonicalize()), (Ok(link), Ok(root)) if link.starts_with(&root))
}

/// Returns whether a file's extension promises objects, so that invalid content is an error.
fn is_manifest_name(name: &str) -> bool {
    let extension = name.trim_end_matches(".gz").rsplit_once('.').map_or("", |(_, last)| last);
    ["yaml", "yml", "json"].iter().any(|known| extension.eq_ignore_ascii_case(known))
}

fn is_log_name(name: &str) -> bool {
    let file = name.rsplit(['/', '\\']).next().unwrap_or(name);
    file.split('.').any(|part| matches!(part, "log" | "logs"))
}

/// Returns whether the beginning of a file may hold Kubernetes objects.
fn looks_like_objects(text: &str) -> bool {
    let body = terminal::skip_preamble(text).trim_start();
    if body.starts_with('{')
        || body.strip_prefix('[').is_some_and(|rest| rest.trim_start().starts_with('{'))
    {
        return (body.contains("apiVersion") || body.contains("\"metadata\""))
            && !is_json_log(body);
    }
    body.lines().any(|line| {
        let line = line.trim_start_matches([' ', '\t', '-', '{', '"']);
        line.starts_with("apiVersion") || line.starts_with("kind") && line.contains("apiVersion")
    })
}

/// Returns whether each line is a JSON object of no supported kind, as in an audit log.
fn is_json_log(text: &str) -> bool {
    #[derive(Deserialize)]
    struct Line {
        kind: Option<String>,
        items: Option<serde::de::IgnoredAny>,
    }
    let is_entry = |line: Line| {
        line.items.is_none() && line.kind.as_deref().and_then(omissions::kind_of_field).is_none()
    };
    let mut lines = text.lines().map(serde_json::from_str::<Line>);
    // Later lines may be plain text, or cut.
    lines.next().is_some_and(|first| first.is_ok_and(is_entry)) && lines.flatten().all(is_entry)
}

/// Returns kubectl's errors at the top of a file, or the errors that a collector saved in a file
/// such as `pods-errors.json`. Other occurrences are ignored, because logs are full of them.
fn error_messages<'a>(name: &str, text: &'a str) -> Vec<&'a str> {
    let file = name.rsplit(['/', '\\']).next().unwrap_or(name);
    if file.contains("error") && is_manifest_name(name) {
        let forbidden = text.lines().filter(|line| line.contains(" is forbidden"));
        let messages: Vec<&str> = forbidden.collect();
        if !messages.is_empty() {
            return messages;
        }
    }
    let preamble = &text[..text.len() - terminal::skip_preamble(text).len()];
    let lines = preamble.lines().filter(|_| !is_log_name(name)).filter_map(TerminalLine::parse);
    let errors = lines.filter_map(|line| match line {
        TerminalLine::Error(message) => Some(message),
        TerminalLine::Prompt(_) | TerminalLine::Notice => None,
    });
    errors.collect()
}

/// Returns whether YAML text has only kinds that no rule reads, at the top level or in a list.
fn has_only_unsupported_kinds(text: &str) -> bool {
    let kinds = text.lines().filter_map(|line| {
        let line = line.strip_prefix("- ").or(line.strip_prefix("  ")).unwrap_or(line);
        line.strip_prefix("kind: ")
    });
    let kinds: Vec<Option<Kind>> = kinds.map(omissions::kind_of_field).collect();
    !kinds.is_empty() && kinds.iter().all(Option::is_none)
}
