//! The `DONE` file of a script. It outlives the run, so that a finished script does nothing.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, Write};
use std::path::PathBuf;

use crate::commands::common::failure::Failure;
use crate::commands::execution::stop::Stop;

#[derive(Default)]
pub(super) struct DoneFile {
    file: Option<File>,
    nodes: BTreeSet<String>,
}

impl DoneFile {
    pub(super) fn open(path: Option<PathBuf>) -> Result<Self, Failure> {
        let Some(path) = path else { return Ok(Self::default()) };
        let file = File::options().read(true).append(true).create(true).open(&path);
        let (text, file) =
            file.and_then(|file| Ok((io::read_to_string(&file)?, file))).map_err(|error| {
                Failure::usage(
                    format!("cannot open {}: {error}", path.display()),
                    Some("set DONE to a file that you can write".to_owned()),
                )
            })?;
        Ok(Self { file: Some(file), nodes: text.lines().map(str::to_owned).collect() })
    }

    pub(super) fn contains(&self, node: &str) -> bool {
        self.nodes.contains(node)
    }

    pub(super) fn add(&mut self, node: &str) -> Result<(), Stop> {
        if let Some(file) = &mut self.file
            && self.nodes.insert(node.to_owned())
        {
            writeln!(file, "{node}")
                .map_err(|error| Stop::new(format!("cannot write the DONE file: {error}")))?;
        }
        Ok(())
    }
}
