//! Resolves the nondeterministic choices of a simulation run: which of the best nodes the scheduler
//! picks, which request arrives first, and how long something takes.
//!
//! A run does not know which mode its chooser is in. [`Chooser::drawn`] picks at random from a
//! fixed seed, so the same cluster always gets the same answer. [`Chooser::listed`] enumerates the
//! tree of choices depth-first, one path per run.

use fastrand::Rng;

/// The source of the choices in a simulation run.
#[derive(Debug)]
pub struct Chooser {
    way: Way,
    /// The product of the option counts along the current path, which estimates the number of
    /// paths.
    ways: usize,
}

#[derive(Debug)]
enum Way {
    Drawn(Rng),
    Listed { forks: Vec<Fork>, next: usize },
}

/// A choice point on the current path.
#[derive(Debug)]
struct Fork {
    taken: usize,
    of: usize,
}

impl Chooser {
    /// Creates a chooser that picks at random from `seed`.
    pub fn drawn(seed: u64) -> Self {
        Self { way: Way::Drawn(Rng::with_seed(seed)), ways: 1 }
    }

    /// Creates an exhaustive chooser at its first path. [`Chooser::advance`] moves to the next.
    pub fn listed() -> Self {
        Self { way: Way::Listed { forks: Vec::new(), next: 0 }, ways: 1 }
    }

    /// Picks an index in `0..of`.
    pub fn pick(&mut self, of: usize) -> usize {
        if of < 2 {
            return 0;
        }
        self.ways = self.ways.saturating_mul(of);
        match &mut self.way {
            Way::Drawn(chance) => chance.usize(..of),
            Way::Listed { forks, next } => {
                if forks.len() == *next {
                    forks.push(Fork { taken: 0, of });
                }
                *next += 1;
                forks[*next - 1].taken
            }
        }
    }

    /// Picks a boolean.
    pub fn either(&mut self) -> bool {
        self.pick(2) == 1
    }

    /// Estimates the total number of paths from the choices made on the current one.
    pub fn ways(&self) -> usize {
        self.ways
    }

    /// Moves to the next unexplored path by changing the last choice that has an option left.
    /// Returns `false` if there is none. A random chooser always returns `true`.
    pub fn advance(&mut self) -> bool {
        self.ways = 1;
        let Way::Listed { forks, next } = &mut self.way else {
            return true;
        };
        *next = 0;
        while let Some(last) = forks.last_mut() {
            last.taken += 1;
            if last.taken < last.of {
                return true;
            }
            forks.pop();
        }
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Simulates a run whose second choice exists for only one result of the first.
    fn play(chooser: &mut Chooser) -> (usize, usize) {
        let first = chooser.pick(3);
        let second = if first == 1 { 10 + chooser.pick(2) } else { chooser.pick(1) };
        (first, second)
    }

    #[test]
    fn listed_goes_through_every_way_once() {
        let mut chooser = Chooser::listed();
        let mut seen = vec![(play(&mut chooser), chooser.ways())];
        while chooser.advance() {
            seen.push((play(&mut chooser), chooser.ways()));
        }
        assert_eq!(seen, [((0, 0), 3), ((1, 10), 6), ((1, 11), 6), ((2, 0), 3)]);
    }

    #[test]
    fn chance_is_the_same_each_time() {
        let drawn = |seed| {
            let mut chooser = Chooser::drawn(seed);
            (0..20).map(|_| play(&mut chooser)).collect::<Vec<_>>()
        };
        assert_eq!(drawn(1), drawn(1));
        assert_ne!(drawn(1), drawn(2));
        assert_eq!(Chooser::drawn(1).pick(1), 0);
    }
}
