//! Replacement pods, stored on top of the pods that were read.

use std::collections::BTreeMap;
use std::sync::Arc;

use rpds::HashTrieMapSync;

use super::objects::Pod;
use super::shared::Shared;

/// Pods that have taken the place of others.
///
/// What clones have in common is only ever added to: to clone it or to change it counts no
/// references to thousands of parts.
#[derive(Clone, Debug, Default)]
pub(super) struct Later {
    /// Those of all clones.
    pods: Arc<boxcar::Vec<Pod>>,
    /// By the index of the pod that was read there, which of the pods is there now: 0 for none,
    /// else its number and one.
    places: Arc<boxcar::Vec<Block>>,
    /// Which of the blocks of places are those of this cluster, numbered likewise.
    blocks: Vec<u32>,
    /// By node, the indexes of its pods, where other pods are on it than were read.
    pub(super) by_node: HashTrieMapSync<Shared<String>, Arc<Vec<u32>>, foldhash::fast::RandomState>,
}

const BLOCK: usize = 64;

type Block = [u32; BLOCK];

fn numbered<T>(all: &boxcar::Vec<T>, number: u32) -> Option<&T> {
    all.get(number.checked_sub(1)? as usize)
}

fn add<T>(all: &boxcar::Vec<T>, new: T) -> u32 {
    u32::try_from(all.push(new) + 1).unwrap_or(0)
}

impl Later {
    pub(super) fn at(&self, index: usize) -> Option<&Pod> {
        let block = numbered(&self.places, *self.blocks.get(index / BLOCK)?)?;
        numbered(&self.pods, block[index % BLOCK])
    }

    pub(super) fn insert(&mut self, pods: BTreeMap<usize, Pod>) {
        let new: Vec<(usize, u32)> =
            pods.into_iter().map(|(index, pod)| (index, add(&self.pods, pod))).collect();
        for near in new.chunk_by(|(one, _), (other, _)| one / BLOCK == other / BLOCK) {
            let place = near[0].0 / BLOCK;
            if self.blocks.len() <= place {
                self.blocks.resize(place + 1, 0);
            }
            let mut block =
                numbered(&self.places, self.blocks[place]).copied().unwrap_or([0; BLOCK]);
            for (index, pod) in near {
                block[index % BLOCK] = *pod;
            }
            self.blocks[place] = add(&self.places, block);
        }
    }
}
