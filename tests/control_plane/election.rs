//! Simulates the leader election of GPUStack's worker.

use std::sync::{Mutex, MutexGuard};
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::api::{Api, has_condition, str_at};
use crate::{load, settling};

pub const LEASE: &str =
    "/apis/coordination.k8s.io/v1/namespaces/gpustack-system/leases/worker.gpustack.ai";

const RENEWAL_INTERVAL: Duration = Duration::from_secs(2);

/// The leader renews the Lease and releases it on exit. Another replica acquires it after a gap.
#[derive(Default)]
pub struct Election(Mutex<State>);

struct State {
    is_stopped: bool,
    wanted_gap: Duration,
    /// The time between the last release and the next acquisition.
    real_gap: Duration,
    /// The longest poll since the gap was set, which shows how busy the machine is.
    slowest_poll: Duration,
}

impl Default for State {
    fn default() -> Self {
        Self {
            is_stopped: false,
            wanted_gap: Duration::from_secs(2),
            real_gap: Duration::ZERO,
            slowest_poll: Duration::ZERO,
        }
    }
}

impl Election {
    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().expect("the state")
    }

    pub fn stop(&self) {
        self.state().is_stopped = true;
    }

    pub fn set_gap(&self, seconds: u64) {
        let mut state = self.state();
        state.wanted_gap = Duration::from_secs(seconds);
        state.slowest_poll = Duration::ZERO;
    }

    /// Returns the real gap of the last takeover, and the longest poll around it.
    pub fn last_takeover(&self) -> (Duration, Duration) {
        let state = self.state();
        (state.real_gap, state.slowest_poll)
    }

    /// Runs until it is stopped.
    pub fn run(&self, api: &Api) {
        let (mut released, mut renewed) = (None::<Instant>, Instant::now());
        let write = |mut spec: Value| {
            spec["renewTime"] = json!(load::future_renew_time());
            api.merge_patch(LEASE, &json!({"spec": spec})).expect("a lease that is written");
        };

        while !self.state().is_stopped {
            std::thread::sleep(Duration::from_millis(100));
            let started = Instant::now();
            let lease = api.get(LEASE).expect("the lease");
            let holder = str_at(&lease, "/spec/holderIdentity");
            let pods = api.list_cached("/api/v1/namespaces/gpustack-system/pods");
            let mut workers = pods.iter().filter(|pod| {
                name(pod).starts_with("gpustack-operator-worker-") && settling::is_active(pod)
            });

            if holder.is_empty() {
                let wanted_gap = self.state().wanted_gap;
                if let Some(released) = released
                    && released.elapsed() >= wanted_gap
                    && let Some(next) = workers.find(|pod| has_condition(pod, "Ready"))
                {
                    write(json!({"holderIdentity": format!("{}_0f0e", name(next))}));
                    self.state().real_gap = released.elapsed();
                }
            } else if !workers.any(|pod| holder.starts_with(&format!("{}_", name(pod)))) {
                write(json!({"holderIdentity": ""}));
                released = Some(Instant::now());
            } else if renewed.elapsed() > RENEWAL_INTERVAL {
                write(json!({}));
                renewed = Instant::now();
            }

            let mut state = self.state();
            state.slowest_poll = state.slowest_poll.max(started.elapsed());
        }
    }
}

fn name(pod: &Value) -> &str {
    str_at(pod, "/metadata/name")
}
