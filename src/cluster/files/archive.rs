//! Unpacks gzip, tar and zip in memory. Nothing is written to disk, so the paths of members are
//! only labels.

use std::cell::Cell;
use std::io::{self, Read};

use flate2::bufread::DeflateDecoder;
use rawzip::{CompressionMethod, ZipArchive};

use super::{SizeLimits, limit_exceeded};
use crate::cluster::input_error::InputError;
use crate::text::quoted::quote;

/// Number of unpacked bytes that are allowed whatever the compression ratio.
const RATIO_ALLOWANCE: u64 = 64 << 20;

/// Maximum ratio of unpacked to packed bytes. Deflate reaches 1,032 on a run of one byte.
const MAX_RATIO: u64 = 500;

/// Maximum number of bytes read from a tar entry that holds the next member's name.
const MAX_NAME_ENTRY: u64 = 64 << 10;

/// A container format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ArchiveFormat {
    Gzip,
    Tar,
    Zip,
    /// A format that is recognized but not unpacked, with its name.
    Unsupported(&'static str),
}

impl ArchiveFormat {
    /// Detects a container by its magic number.
    pub(super) fn detect(beginning: &[u8]) -> Option<Self> {
        match beginning {
            [0x1f, 0x8b, ..] => Some(Self::Gzip),
            [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] => Some(Self::Zip),
            [0xfd, b'7', b'z', b'X', b'Z', 0, ..] => Some(Self::Unsupported("xz")),
            [0x28, 0xb5, 0x2f, 0xfd, ..] => Some(Self::Unsupported("zstd")),
            [b'B', b'Z', b'h', b'1'..=b'9', 0x31, 0x41, ..] => Some(Self::Unsupported("bzip2")),
            [b'7', b'z', 0xbc, 0xaf, ..] => Some(Self::Unsupported("7z")),
            _ => matches!(beginning.get(257..265), Some(b"ustar\x0000" | b"ustar  \0"))
                .then_some(Self::Tar),
        }
    }
}

/// Counts the bytes that one input unpacks to, so that a compression bomb fails early.
#[derive(Debug)]
pub(super) struct UnpackBudget {
    limit: u64,
    packed: Cell<u64>,
    unpacked: Cell<u64>,
}

impl UnpackBudget {
    pub(super) fn new(limits: SizeLimits) -> Self {
        Self { limit: limits.unpacked, packed: Cell::new(0), unpacked: Cell::new(0) }
    }

    /// Wraps a file or standard input.
    pub(super) fn count_packed<R>(&self, reader: R) -> CountingReader<'_, R> {
        CountingReader { reader, count: &self.packed, budget: self }
    }

    /// Wraps a decompressor.
    pub(super) fn count_unpacked<R>(&self, reader: R) -> CountingReader<'_, R> {
        CountingReader { reader, count: &self.unpacked, budget: self }
    }

    /// Fails if a limit was exceeded.
    pub(super) fn check(&self) -> Result<(), InputError> {
        let unpacked = self.unpacked.get();
        let error = if unpacked > self.limit {
            limit_exceeded("unpacked input", self.limit)
        } else if unpacked.saturating_sub(RATIO_ALLOWANCE) / MAX_RATIO > self.packed.get() {
            InputError::new(format!("it unpacks to more than {MAX_RATIO} times its size"))
        } else {
            return Ok(());
        };
        Err(error.with_hint("if you trust it, unpack it and pass the result with -f"))
    }
}

/// A reader that adds its bytes to an [`UnpackBudget`], and fails once that is exceeded.
pub(super) struct CountingReader<'a, R> {
    reader: R,
    count: &'a Cell<u64>,
    budget: &'a UnpackBudget,
}

impl<R: Read> Read for CountingReader<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.budget.check().map_err(io::Error::other)?;
        let count = self.reader.read(buffer)?;
        self.count.set(self.count.get() + count as u64);
        Ok(count)
    }
}

/// A callback that receives the path and the content of each regular file in an archive.
pub(super) type MemberVisitor<'a> =
    &'a mut dyn FnMut(&str, &mut dyn Read) -> Result<(), InputError>;

/// Builds the error for an archive that cannot be unpacked.
pub(super) fn damaged_archive_error(error: impl std::fmt::Display) -> InputError {
    let cause = quote(&error.to_string());
    InputError::new(format!("the archive is damaged or cut: {cause}"))
        .with_hint("copy or download it again")
}

/// Visits the members of a tar stream.
pub(super) fn read_tar(reader: &mut dyn Read, visit: MemberVisitor<'_>) -> Result<(), InputError> {
    let mut archive = tar::Archive::new(reader);
    // Read on after an end marker, so that concatenated archives lose no member and gzip verifies
    // its checksum.
    archive.set_ignore_zeros(true);
    let mut long_name = None;
    // Outside of raw mode, the crate buffers a name entry of any size.
    for entry in archive.entries().map_err(damaged_archive_error)?.raw(true) {
        let mut entry = entry.map_err(damaged_archive_error)?;
        let kind = entry.header().entry_type();
        if kind.is_gnu_longname() || kind.is_pax_local_extensions() {
            let mut bytes = Vec::new();
            entry
                .by_ref()
                .take(MAX_NAME_ENTRY)
                .read_to_end(&mut bytes)
                .map_err(damaged_archive_error)?;
            long_name = if kind.is_gnu_longname() { Some(bytes) } else { pax_path(&bytes) };
            continue;
        }
        let name = long_name.take().unwrap_or_else(|| entry.header().path_bytes().into_owned());
        if kind.is_file() || kind.is_contiguous() {
            visit(String::from_utf8_lossy(&name).trim_end_matches('\0'), &mut entry)?;
        }
    }
    Ok(())
}

fn pax_path(records: &[u8]) -> Option<Vec<u8>> {
    let mut records = tar::PaxExtensions::new(records).map_while(Result::ok);
    records.find(|record| record.key_bytes() == b"path").map(|path| path.value_bytes().to_vec())
}

/// Visits the members of a zip archive. Its directory is at the end, so it is held in memory.
pub(super) fn read_zip(
    reader: &mut dyn Read,
    limits: SizeLimits,
    budget: &UnpackBudget,
    visit: MemberVisitor<'_>,
) -> Result<(), InputError> {
    const UNPACK_HINT: &str = "unpack it, and pass the folder with -f";
    let mut bytes = Vec::new();
    reader.take(limits.zip + 1).read_to_end(&mut bytes).map_err(damaged_archive_error)?;
    if bytes.len() as u64 > limits.zip {
        return Err(limit_exceeded("zip archive", limits.zip).with_hint(UNPACK_HINT));
    }
    let archive = ZipArchive::from_slice(&bytes).map_err(damaged_archive_error)?;
    let mut records = archive.entries();
    while let Some(record) = records.next_entry().map_err(damaged_archive_error)? {
        if record.is_dir() {
            continue;
        }
        let method = record.compression_method();
        let deflated = method == CompressionMethod::DEFLATE;
        if record.flags().is_encrypted() || !deflated && method != CompressionMethod::STORE {
            let message =
                "the zip archive is encrypted, or compressed with another method than deflate";
            return Err(InputError::new(message).with_hint(UNPACK_HINT));
        }
        let entry = archive.get_entry(record.wayfinder()).map_err(damaged_archive_error)?;
        let content: Box<dyn Read> = match deflated {
            true => Box::new(DeflateDecoder::new(entry.data())),
            false => Box::new(entry.data()),
        };
        // Stored members count too, because many records can point to the same bytes.
        let mut content = budget.count_unpacked(entry.verifying_reader(content));
        visit(&String::from_utf8_lossy(record.file_path().as_ref()), &mut content)?;
    }
    Ok(())
}
