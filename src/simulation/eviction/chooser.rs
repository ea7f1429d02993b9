//! Resolves the nondeterministic choices of a simulation run: which of the best nodes the scheduler
//! picks, which request arrives first, and how long something takes.
//!
//! A run does not know which mode its chooser is in. [`Chooser::random`] picks at random from a
//! fixed seed, so the same cluster always gets the same answer. [`Chooser::exhaustive`] enumerates
//! the tree of choices depth-first, one path per run.

use fastrand::Rng;

/// The source of the choices in a simulation run.
#[derive(Debug)]
pub(crate) struct Chooser {
    mode: ChooserMode,
    /// The product of the option counts along the current path, which estimates the number of
    /// paths.
    path_estimate: usize,
    /// The estimate above which the current run is of no use.
    max_paths: usize,
}

#[derive(Debug)]
enum ChooserMode {
    Random(Rng),
    Exhaustive { choice_points: Vec<ChoicePoint>, next: usize },
}

/// A choice point on the current path.
#[derive(Debug)]
struct ChoicePoint {
    chosen: usize,
    options: usize,
}

impl Chooser {
    /// Creates a chooser that picks at random from `seed`.
    pub(crate) fn random(seed: u64) -> Self {
        Self {
            mode: ChooserMode::Random(Rng::with_seed(seed)),
            path_estimate: 1,
            max_paths: usize::MAX,
        }
    }

    /// Creates an exhaustive chooser at its first path. [`Chooser::advance`] moves to the next.
    pub(crate) fn exhaustive() -> Self {
        Self {
            mode: ChooserMode::Exhaustive { choice_points: Vec::new(), next: 0 },
            path_estimate: 1,
            max_paths: usize::MAX,
        }
    }

    /// Makes a run give up as soon as it shows that there are more than `max_paths`.
    pub(crate) fn abandon_above(&mut self, max_paths: usize) {
        self.max_paths = max_paths;
    }

    /// Returns whether the result of the current run will be discarded.
    pub(crate) fn is_abandoned(&self) -> bool {
        self.path_estimate > self.max_paths
    }

    /// Picks an index in `0..options`.
    pub(crate) fn pick(&mut self, options: usize) -> usize {
        if options < 2 {
            return 0;
        }
        self.path_estimate = self.path_estimate.saturating_mul(options);
        match &mut self.mode {
            ChooserMode::Random(rng) => rng.usize(..options),
            ChooserMode::Exhaustive { choice_points, next } => {
                if choice_points.len() == *next {
                    choice_points.push(ChoicePoint { chosen: 0, options });
                }
                *next += 1;
                choice_points[*next - 1].chosen
            }
        }
    }

    /// Picks a boolean.
    pub(crate) fn pick_bool(&mut self) -> bool {
        self.pick(2) == 1
    }

    /// Estimates the total number of paths from the choices made on the current one.
    pub(crate) fn path_estimate(&self) -> usize {
        self.path_estimate
    }

    /// Moves to the next unexplored path by changing the last choice that has an option left.
    /// Returns `false` if there is none. A random chooser always returns `true`.
    pub(crate) fn advance(&mut self) -> bool {
        self.path_estimate = 1;
        let ChooserMode::Exhaustive { choice_points, next } = &mut self.mode else {
            return true;
        };
        *next = 0;
        while let Some(last) = choice_points.last_mut() {
            last.chosen += 1;
            if last.chosen < last.options {
                return true;
            }
            choice_points.pop();
        }
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Simulates a run whose second choice exists for only one result of the first.
    fn sample_run(chooser: &mut Chooser) -> (usize, usize) {
        let first = chooser.pick(3);
        let second = if first == 1 { 10 + chooser.pick(2) } else { chooser.pick(1) };
        (first, second)
    }

    #[test]
    fn exhaustive_chooser_visits_every_path_once() {
        let mut chooser = Chooser::exhaustive();
        let mut seen = vec![(sample_run(&mut chooser), chooser.path_estimate())];
        while chooser.advance() {
            seen.push((sample_run(&mut chooser), chooser.path_estimate()));
        }
        assert_eq!(seen, [((0, 0), 3), ((1, 10), 6), ((1, 11), 6), ((2, 0), 3)]);
    }

    #[test]
    fn random_chooser_is_deterministic_per_seed() {
        let sample_runs = |seed| {
            let mut chooser = Chooser::random(seed);
            (0..20).map(|_| sample_run(&mut chooser)).collect::<Vec<_>>()
        };
        assert_eq!(sample_runs(1), sample_runs(1));
        assert_ne!(sample_runs(1), sample_runs(2));
        assert_eq!(Chooser::random(1).pick(1), 0);
    }
}
