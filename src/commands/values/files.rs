//! Reads and writes values files.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Read, Write};
use std::path::Path;

use tempfile::NamedTempFile;

use crate::commands::common::failure::Failure;
use crate::values::source::{ReadError, SourceFile};

/// Maximum size of a values file, in bytes.
const MAX_FILE_BYTES: u64 = 64 << 20;

/// Reads a values file, or stdin for `-`.
///
/// # Errors
/// Fails if the file cannot be read or is not text.
pub(super) fn read_source(path: &Path) -> Result<SourceFile, ReadError> {
    let (name, bytes) = if path.as_os_str() == "-" {
        ("standard input".to_owned(), read_limited(io::stdin().lock()))
    } else {
        (path.display().to_string(), File::open(path).and_then(read_limited))
    };
    let bytes = bytes.map_err(|error| ReadError {
        name: name.clone(),
        place: None,
        message: match error.kind() {
            io::ErrorKind::NotFound => "no such file".to_owned(),
            io::ErrorKind::IsADirectory => "it is a directory, and helm takes files".to_owned(),
            _ => error.to_string(),
        },
        hint: None,
    })?;
    SourceFile::decode(&name, &bytes)
}

fn read_limited(reader: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    reader.take(MAX_FILE_BYTES + 1).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > MAX_FILE_BYTES {
        return Err(io::Error::other(format!("over the limit of {} MiB", MAX_FILE_BYTES >> 20)));
    }
    Ok(bytes)
}

/// Writes a new file.
///
/// # Errors
/// Fails if the file exists or cannot be written.
pub(super) fn create(path: &Path, bytes: &[u8]) -> Result<(), Failure> {
    let mut file = OpenOptions::new().write(true).create_new(true).open(path).map_err(|error| {
        if error.kind() == io::ErrorKind::AlreadyExists {
            let hint = "name another file, or write over this one with --force".to_owned();
            Failure::usage(format!("{} exists", path.display()), Some(hint))
        } else {
            write_error(path, &error)
        }
    })?;
    file.write_all(bytes).map_err(|error| write_error(path, &error))
}

/// Replaces a file atomically, keeping its permissions. For a symlink, replaces the target.
///
/// # Errors
/// Fails if the file cannot be written.
pub(crate) fn replace_atomically(path: &Path, bytes: &[u8]) -> Result<(), Failure> {
    write_and_rename(path, bytes).map_err(|error| write_error(path, &error))
}

fn write_and_rename(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let old = fs::metadata(path).ok();
    let path = if old.is_some() { fs::canonicalize(path)? } else { std::path::absolute(path)? };
    let folder = path.parent().ok_or(io::ErrorKind::InvalidInput)?;
    fs::create_dir_all(folder)?;
    // Unlike a temporary file, a new one gets the permissions of the umask.
    let mut file = match old {
        Some(_) => NamedTempFile::new_in(folder)?,
        None => tempfile::Builder::new().make_in(folder, |name| fs::File::create_new(name))?,
    };
    file.write_all(bytes)?;
    if let Some(old) = old {
        file.as_file().set_permissions(old.permissions())?;
    }
    file.as_file().sync_all()?;
    file.persist(path)?;
    Ok(())
}

fn write_error(path: &Path, error: &io::Error) -> Failure {
    Failure::unreadable(format!("cannot write {}: {error}", path.display()), None)
}
