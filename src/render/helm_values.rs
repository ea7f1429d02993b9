//! Shows Helm values as people paste them: nested, under the name of their release, and unwrapped.

use crate::document::helm_values::{HelmSetting, ReleaseValues};
use crate::document::risk::Cure;
use crate::render::cures;
use crate::render::page::{Block, Page};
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

/// A fix whose values `values generate` writes. That command simulates the whole upgrade, so only it
/// states the costs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct GeneratedFix {
    /// Says what the upgrade is good for.
    introduction: String,
    /// The parts of the fix that the upgrade does not make.
    rest: Vec<Block>,
}

impl GeneratedFix {
    pub(super) fn of_cure(introduction: impl Into<String>, cure: &Cure) -> Option<Self> {
        let rest = cure.beside_generated.iter().flat_map(|rest| cures::blocks(rest, false));
        cure.is_generated()
            .then(|| Self { introduction: introduction.into(), rest: rest.collect() })
    }

    pub(super) fn of_settings(
        introduction: &str,
        settings: &[&HelmSetting],
        mut rest: Vec<Block>,
    ) -> Option<Self> {
        let (generated, others): (Vec<&HelmSetting>, Vec<&HelmSetting>) =
            settings.iter().partition(|setting| setting.is_generated);
        rest.extend(ReleaseValues::merge(others).into_iter().map(Block::Values));
        (!generated.is_empty()).then(|| Self { introduction: introduction.to_owned(), rest })
    }
}

/// Prints `values generate` once, in place of the fixes whose values it writes. `args` select the
/// cluster and the release.
pub(crate) fn point_to_generate(page: &mut Page, args: &[String]) {
    let args: String = args.iter().map(|arg| format!(" {arg}")).collect();
    let mut command = Some(format!("kubectl gpustack-ha values generate -O ha.yaml{args}"));
    for section in &mut page.sections {
        let Some(GeneratedFix { introduction, rest }) = section.generated.take() else { continue };
        let label = format!("{introduction}. To write its values, and see what it restarts");
        let pointer = command.take().map(|command| Block::Command { label, command });
        section.blocks = pointer.into_iter().chain(rest).collect();
    }
    page.sections.retain(|section| !section.blocks.is_empty());
}
