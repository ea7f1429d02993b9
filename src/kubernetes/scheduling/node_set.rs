//! A bitset of nodes.

use std::iter;

use smallvec::SmallVec;

use crate::cluster::ids::NodeId;

/// A set of nodes in a placement, stored as a bitset. In a large cluster most nodes get the same
/// result for a pod, and listing them individually would dominate the run time.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeSet {
    /// One bit per node. The last word is never zero, so that equal sets compare equal.
    words: SmallVec<u64, 2>,
}

const BITS: usize = u64::BITS as usize;

impl NodeSet {
    /// Returns the set of the first `count` nodes.
    pub(crate) fn first_n(count: usize) -> Self {
        let mut words: SmallVec<u64, 2> = iter::repeat_n(u64::MAX, count / BITS).collect();
        words.extend((!count.is_multiple_of(BITS)).then(|| (1 << (count % BITS)) - 1));
        Self { words }
    }

    pub fn is_empty(&self) -> bool {
        self.words.is_empty()
    }

    pub fn len(&self) -> usize {
        self.words.iter().map(|word| word.count_ones() as usize).sum()
    }

    #[inline]
    pub fn contains(&self, node: NodeId) -> bool {
        let node = usize::from(node);
        let words = self.words.as_slice();
        node / BITS < words.len() && words[node / BITS] >> (node % BITS) & 1 == 1
    }

    #[inline]
    pub fn insert(&mut self, node: NodeId) {
        let node = usize::from(node);
        if self.words.len() <= node / BITS {
            self.words.resize(node / BITS + 1, 0);
        }
        self.words[node / BITS] |= 1 << (node % BITS);
    }

    pub fn remove(&mut self, node: NodeId) {
        let node = usize::from(node);
        if let Some(word) = self.words.get_mut(node / BITS) {
            *word &= !(1 << (node % BITS));
        }
        self.trim();
    }

    /// Inserts or removes a node.
    pub(crate) fn set(&mut self, node: NodeId, is_member: bool) {
        if is_member { self.insert(node) } else { self.remove(node) }
    }

    /// Iterates over the nodes in ascending order.
    pub fn iter(&self) -> NodeSetIter<'_> {
        NodeSetIter { words: &self.words, index: 0, word: self.words.first().copied().unwrap_or(0) }
    }

    /// Returns up to `limit` nodes, starting at position `first` and wrapping around at the end.
    pub(crate) fn window(&self, first: usize, limit: usize) -> Vec<NodeId> {
        let mut nodes = [NodeId::default()].repeat(limit);
        let mut rest = self.iter();
        first.checked_sub(1).and_then(|skipped| rest.nth(skipped));
        let filled = rest.fill(&mut nodes);
        nodes.truncate(filled + first);
        let wrapped = self.iter().fill(&mut nodes[filled..]);
        nodes.truncate(filled + wrapped);
        nodes
    }

    /// Adds all nodes of another set.
    pub(crate) fn union_with(&mut self, other: &Self) {
        let (words, other) = (self.words.as_mut_slice(), other.words.as_slice());
        let mut index = 0;
        while index < words.len() && index < other.len() {
            words[index] |= other[index];
            index += 1;
        }
        self.words.extend(&other[index..]);
    }

    /// Removes all nodes of another set.
    pub(crate) fn subtract(&mut self, other: &Self) {
        self.mask(other, u64::MAX);
    }

    /// Removes all nodes that another set lacks.
    fn intersect(&mut self, other: &Self) {
        self.words.truncate(other.words.len());
        self.mask(other, 0);
    }

    /// Masks each word with that of another set, in which the bits of `flip` are inverted.
    fn mask(&mut self, other: &Self, flip: u64) {
        let (words, other) = (self.words.as_mut_slice(), other.words.as_slice());
        let mut index = 0;
        while index < words.len() && index < other.len() {
            words[index] &= other[index] ^ flip;
            index += 1;
        }
        self.trim();
    }

    pub(crate) fn is_disjoint(&self, other: &Self) -> bool {
        self.words.iter().zip(&other.words).all(|(own, other)| own & other == 0)
    }

    /// Returns the difference and the intersection with another set, in that order.
    pub fn split(&self, other: &Self) -> (Self, Self) {
        let (mut without, mut with) = (self.clone(), self.clone());
        with.intersect(other);
        without.subtract(&with);
        (without, with)
    }

    /// Keeps the nodes whose membership in `other` is the same as that of `node`.
    pub(crate) fn retain_same_membership(mut self, node: NodeId, other: &Self) -> Self {
        match other.contains(node) {
            true => self.intersect(other),
            false => self.subtract(other),
        }
        self
    }

    fn trim(&mut self) {
        let words = self.words.as_slice();
        let mut count = words.len();
        while count > 0 && words[count - 1] == 0 {
            count -= 1;
        }
        self.words.truncate(count);
    }
}

/// An iterator over a [`NodeSet`].
#[derive(Clone, Debug)]
pub struct NodeSetIter<'s> {
    words: &'s [u64],
    index: usize,
    /// The unvisited bits of the word at `index`.
    word: u64,
}

impl NodeSetIter<'_> {
    /// Writes the remaining nodes to the start of `slots`. Returns how many it wrote.
    fn fill(self, slots: &mut [NodeId]) -> usize {
        let Self { words, mut index, mut word } = self;
        let mut filled = 0;
        while filled < slots.len() {
            while word == 0 {
                index += 1;
                if index >= words.len() {
                    return filled;
                }
                word = words[index];
            }
            slots[filled] = NodeId::from(index * BITS + word.trailing_zeros() as usize);
            word &= word - 1;
            filled += 1;
        }
        filled
    }

    /// Advances to the next word. Returns false at the end.
    #[inline]
    fn next_word(&mut self) -> bool {
        self.index += 1;
        self.word = self.words.get(self.index).copied().unwrap_or(0);
        self.index < self.words.len()
    }
}

impl Iterator for NodeSetIter<'_> {
    type Item = NodeId;

    #[inline]
    fn next(&mut self) -> Option<NodeId> {
        while self.word == 0 {
            if !self.next_word() {
                return None;
            }
        }
        let bit = self.word.trailing_zeros() as usize;
        self.word &= self.word - 1;
        Some(NodeId::from(self.index * BITS + bit))
    }

    /// Skips whole words at a time.
    fn nth(&mut self, mut count: usize) -> Option<NodeId> {
        while count >= self.word.count_ones() as usize {
            count -= self.word.count_ones() as usize;
            if !self.next_word() {
                return None;
            }
        }
        for _ in 0..count {
            self.word &= self.word - 1;
        }
        self.next()
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        let mut set = Self::default();
        for node in nodes {
            set.insert(node);
        }
        set
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn behaves_like_a_btree_set() {
        let sets = [vec![], vec![0], vec![63, 64], vec![0, 1, 200], vec![200], (0..130).collect()];
        let sets = sets.map(|set| Vec::from_iter(set.into_iter().map(NodeId::from)));
        for one in &sets {
            let set: NodeSet = one.iter().copied().collect();
            assert_eq!(set.iter().collect::<Vec<_>>(), *one);
            for count in 0..=one.len() {
                assert_eq!(set.iter().skip(count).collect::<Vec<_>>(), one[count..]);
            }
            for (first, limit) in (0..one.len()).flat_map(|it| [(it, 1), (it, 70), (it, 500)]) {
                let rotated = one[first..].iter().chain(&one[..first]).copied();
                assert_eq!(set.window(first, limit), Vec::from_iter(rotated.take(limit)));
            }
            assert_eq!((set.len(), set.is_empty()), (one.len(), one.is_empty()));
            assert!(NodeId::all(300).all(|node| set.contains(node) == one.contains(&node)));
            for other in &sets {
                let (one, other): (BTreeSet<NodeId>, BTreeSet<NodeId>) =
                    (one.iter().copied().collect(), other.iter().copied().collect());
                let second: NodeSet = other.iter().copied().collect();
                assert_eq!(set == second, one == other);
                let (without, with) = set.split(&second);
                assert_eq!(without, one.difference(&other).copied().collect());
                assert_eq!(with, one.intersection(&other).copied().collect());
                for node in NodeId::all(300) {
                    assert_eq!(
                        set.clone().retain_same_membership(node, &second),
                        if other.contains(&node) { with.clone() } else { without.clone() }
                    );
                }
                let mut both = set.clone();
                both.union_with(&second);
                assert_eq!(both, one.union(&other).copied().collect());
                for node in &other {
                    both.remove(*node);
                }
                assert_eq!(both, without);
            }
        }
    }
}
