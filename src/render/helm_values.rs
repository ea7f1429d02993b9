//! Shows Helm values as people paste them: nested, under the name of their release, and unwrapped.

use crate::document::helm_values::ReleaseRef;
use crate::document::helm_values::ReleaseValues;
use crate::document::risk::Cure;
use crate::render::page::{Block, Page, Prose};
use crate::text::escape;

/// The label of a command that follows the values, and has their effect until the next upgrade.
pub(super) const STOPGAP_LABEL: &str = "Or, as a stopgap";

/// Returns the label of the values, and their lines, which every format prints as they are.
pub(super) fn label_and_lines(values: &ReleaseValues, ascii: bool) -> (String, Vec<String>) {
    let label = match &values.release {
        Some(release) => format!("Values for release {}", release.name),
        None => "Helm values".to_owned(),
    };
    (label, values.to_yaml().lines().map(|line| escape(line, ascii).into_owned()).collect())
}

/// The number of lines above which values give way to the command that writes them.
const MAX_LINES: usize = 15;

/// Values of GPUStack's release that are a part of what `values generate` writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct GeneratedValues {
    pub release: ReleaseRef,
    /// Whether that command changes nothing else, so that the costs on the page are all its costs.
    pub is_complete: bool,
}

impl GeneratedValues {
    pub(super) fn of(cure: &Cure) -> Option<Self> {
        Some(Self {
            release: cure.values.first()?.release.clone()?,
            is_complete: cure.is_whole_release,
        })
    }
}

/// Replaces a long block of GPUStack's values with the command that writes them. `args` select the
/// cluster and the release.
pub(crate) fn abbreviate(page: &mut Page, args: &[String]) {
    let Some(GeneratedValues { release, is_complete }) = &page.generated else { return };
    let is_long = |block: &Block| matches!(block, Block::Values(values) if values.release.as_ref() == Some(release) && values.to_yaml().lines().count() > MAX_LINES);
    for section in &mut page.sections {
        let Some(index) = section.blocks.iter().position(is_long) else { continue };
        let args: String = args.iter().map(|arg| format!(" {arg}")).collect();
        section.blocks[index] = Block::Command {
            label: format!(
                "Write the values to a file, then upgrade Helm release {} with it",
                release.name
            ),
            command: format!("kubectl gpustack-ha values generate -O ha.yaml{args}"),
        };
        if !is_complete {
            section.blocks.push(Prose::text("ha.yaml also covers GPUStack's other components. The upgrade may restart them, and a restart of the worker takes its API down briefly. To check it first, give your Helm command to `rollout-preflight --with`.").into());
        }
    }
}
