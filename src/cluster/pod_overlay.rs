//! Replacement pods, stored on top of the pods that were read.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use rpds::HashTrieMapSync;

use super::objects::Pod;
use super::shared::Shared;

/// A sparse map from pod index to replacement pod.
///
/// Clones share append-only arenas of pods and blocks, and own only a short table of block numbers.
/// Cloning or updating an overlay therefore does not touch thousands of reference counts.
#[derive(Clone, Debug, Default)]
pub(super) struct PodOverlay {
    /// Arena of the replacement pods of all clones.
    pods: Arc<boxcar::Vec<Pod>>,
    /// Arena of blocks. A block maps `BLOCK_SIZE` consecutive pod indexes to 1-based positions in
    /// `pods`. Zero means that the pod was not replaced.
    block_arena: Arc<boxcar::Vec<OverlayBlock>>,
    /// This clone's blocks, as 1-based positions in `block_arena`. Zero means no block.
    blocks: Vec<u32>,
    /// Indexes of the replacements that the index by controller does not find.
    pub(super) with_other_controller: BTreeSet<usize>,
    /// Indexes of the replacements that are not Ready, or that follow one that was not.
    pub(super) unready: BTreeSet<usize>,
    /// Pod indexes of each node whose pods differ from the original list.
    pub(super) by_node: HashTrieMapSync<Shared<String>, Arc<Vec<u32>>, foldhash::fast::RandomState>,
}

const BLOCK_SIZE: usize = 64;

type OverlayBlock = [u32; BLOCK_SIZE];

fn arena_get<T>(arena: &boxcar::Vec<T>, number: u32) -> Option<&T> {
    arena.get(number.checked_sub(1)? as usize)
}

fn arena_push<T>(arena: &boxcar::Vec<T>, new: T) -> u32 {
    u32::try_from(arena.push(new) + 1).unwrap_or(0)
}

impl PodOverlay {
    /// Returns the indexes in a range whose pods were replaced.
    pub(super) fn indexes_in(&self, range: Range<usize>) -> impl Iterator<Item = usize> {
        let blocks = self.blocks.iter().enumerate().take(range.end.div_ceil(BLOCK_SIZE));
        let used = blocks.skip(range.start / BLOCK_SIZE).filter(|(_, number)| **number != 0);
        let indexes = used.flat_map(|(block, _)| block * BLOCK_SIZE..(block + 1) * BLOCK_SIZE);
        indexes.filter(move |index| range.contains(index) && self.get(*index).is_some())
    }

    pub(super) fn get(&self, index: usize) -> Option<&Pod> {
        let block = arena_get(&self.block_arena, *self.blocks.get(index / BLOCK_SIZE)?)?;
        arena_get(&self.pods, block[index % BLOCK_SIZE])
    }

    pub(super) fn insert(&mut self, pods: BTreeMap<usize, Pod>) {
        let new: Vec<(usize, u32)> =
            pods.into_iter().map(|(index, pod)| (index, arena_push(&self.pods, pod))).collect();
        for entries in new.chunk_by(|(one, _), (other, _)| one / BLOCK_SIZE == other / BLOCK_SIZE) {
            let block_index = entries[0].0 / BLOCK_SIZE;
            if self.blocks.len() <= block_index {
                self.blocks.resize(block_index + 1, 0);
            }
            let mut block = arena_get(&self.block_arena, self.blocks[block_index])
                .copied()
                .unwrap_or([0; BLOCK_SIZE]);
            for (index, pod) in entries {
                block[index % BLOCK_SIZE] = *pod;
            }
            self.blocks[block_index] = arena_push(&self.block_arena, block);
        }
    }
}
