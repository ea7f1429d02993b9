//! Waits until GPUStack's models have loaded. If the engines of one cannot be asked, it waits for its
//! pods, and then for the user or for the load time.

use std::io;
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use crate::cluster::live::ApiReader;
use crate::cluster::objects::Time;
use crate::document::drain_report::RealDrainOutcome;
use crate::document::models::ModelCount;

use super::engines::{self, Engine, Reply};
use super::stop::Stop;
use super::{POLL_INTERVAL, log_progress};

const DEFAULT_LOAD_TIME: Duration = Duration::from_mins(20);
const DEFAULT_PATIENCE: Duration = Duration::from_hours(1);

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct WaitOptions {
    pub load_time: Option<Duration>,
    pub stuck_after: Option<Duration>,
    /// Whether a user can confirm a load.
    pub is_attended: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Progress {
    Loaded,
    /// Only this many replicas are back.
    Short(usize),
    /// The pods run, but nothing shows whether they have loaded.
    Unconfirmed,
}

fn progress(count: &ModelCount, engines: &[Engine]) -> Progress {
    let answering = engines.iter().filter(|engine| engine.reply == Reply::Answers).count();
    if answering >= count.replicas {
        Progress::Loaded
    } else if count.has_answered || answering > 0 {
        Progress::Short(answering)
    } else if engines.len() < count.replicas {
        Progress::Short(engines.len())
    } else {
        Progress::Unconfirmed
    }
}

/// Names a model that lacks replicas. GPUStack's cache can make an instance wait for its pod forever
/// (`locked_cached` in `gpustack/server/cache.py`).
fn describe_shortage(
    count: &ModelCount,
    back: usize,
    with_pods: usize,
    waited: Duration,
) -> String {
    const POD_PATIENCE: Duration = Duration::from_mins(3);
    let text = format!("{} ({back} of {} replicas)", count.model, count.replicas);
    if with_pods >= count.replicas || waited < POD_PATIENCE {
        return text;
    }
    format!(
        "{text}. A replica still has no running pod. If GPUStack shows it as starting without a pod, delete that instance"
    )
}

pub(crate) struct ModelWait {
    options: WaitOptions,
    counts: Vec<ModelCount>,
    started: Instant,
    /// The name and the start of each unconfirmed pod, and since when they all run.
    unconfirmed: Option<(Vec<(String, Time)>, Instant)>,
    /// The thread that reads the confirmation. It outlives a wait that ends without one.
    prompt: Option<JoinHandle<bool>>,
    status: String,
}

impl ModelWait {
    pub(crate) fn new(options: WaitOptions) -> Self {
        Self {
            options,
            counts: Vec::new(),
            started: Instant::now(),
            unconfirmed: None,
            prompt: None,
            status: String::new(),
        }
    }

    pub(crate) fn start(&mut self, counts: Vec<ModelCount>) {
        *self = Self { counts, prompt: self.prompt.take(), ..Self::new(self.options) };
    }

    pub(crate) async fn run(
        mut self,
        reader: &ApiReader,
        counts: Vec<ModelCount>,
    ) -> Result<(), Stop> {
        self.start(counts);
        while !self.poll(reader).await? {
            tokio::time::sleep(2 * POLL_INTERVAL).await;
        }
        Ok(())
    }

    /// Returns whether the wait is over.
    pub(crate) async fn poll(&mut self, reader: &ApiReader) -> Result<bool, Stop> {
        // The API server may be away with the machine.
        let models = match engines::ask(reader, &self.counts).await {
            Ok(models) => models,
            Err(failure) => {
                return self.keep_waiting(format!(
                    "the models, which cannot be read: {}",
                    failure.message
                ));
            }
        };
        let (mut short, mut names, mut silent) = (Vec::new(), Vec::new(), Vec::new());
        for (count, model) in self.counts.iter().zip(&models) {
            match progress(count, &model.engines) {
                Progress::Loaded => {}
                Progress::Short(back) => short.push(describe_shortage(
                    count,
                    back,
                    model.engines.len(),
                    self.started.elapsed(),
                )),
                Progress::Unconfirmed => {
                    names.push(count.model.clone());
                    silent.extend(&model.engines);
                }
            }
        }

        if !short.is_empty() {
            return self.keep_waiting(short.join(", "));
        }
        if silent.is_empty() {
            return Ok(true);
        }
        self.await_confirmation(&names.join(", "), &silent)
    }

    fn keep_waiting(&mut self, awaited: String) -> Result<bool, Stop> {
        self.unconfirmed = None;
        self.check_deadline(&awaited)?;
        if awaited != self.status {
            log_progress(&format!("waiting for {awaited}"));
            self.status = awaited;
        }
        Ok(false)
    }

    fn check_deadline(&self, awaited: &str) -> Result<(), Stop> {
        let patience = self.options.stuck_after.unwrap_or(DEFAULT_PATIENCE);
        if self.started.elapsed() <= patience {
            return Ok(());
        }
        let because = format!(
            "after {} s, it still waits for {awaited}. Check the instances in GPUStack",
            patience.as_secs()
        );
        Err(Stop::with_outcome(RealDrainOutcome::Stuck, because))
    }

    fn await_confirmation(&mut self, names: &str, engines: &[&Engine]) -> Result<bool, Stop> {
        let pods = engines.iter().flat_map(|engine| &engine.pods);
        let pods: Vec<_> =
            pods.map(|pod| (pod.metadata.name.clone(), pod.status.start_time)).collect();
        let load_time = self.options.load_time.unwrap_or(DEFAULT_LOAD_TIME);
        let asks = self.options.is_attended && self.options.load_time.is_none();
        let reply = self
            .prompt
            .take_if(|prompt| prompt.is_finished())
            .map(|prompt| prompt.join().unwrap_or(false));

        // Just after a reboot, the old pods still seem to run. A new pod restarts the wait.
        match (&self.unconfirmed, reply) {
            (_, Some(false)) => return Err(Stop::new("the terminal does not answer")),
            (Some((known, since)), _) if pods.iter().all(|pod| known.contains(pod)) => {
                return Ok(if asks { reply.is_some() } else { since.elapsed() >= load_time });
            }
            _ => self.check_deadline(names)?,
        }
        self.unconfirmed = Some((pods, Instant::now()));

        let is_forbidden = engines.iter().any(|engine| engine.reply == Reply::Forbidden);
        let why = if is_forbidden {
            "get on pods/proxy is forbidden"
        } else {
            "no engine answers through the API server"
        };
        let next = if asks {
            self.prompt.get_or_insert_with(|| {
                std::thread::spawn(|| {
                    io::stdin().read_line(&mut String::new()).is_ok_and(|bytes| bytes > 0)
                })
            });
            "Press Enter when all replicas answer".to_owned()
        } else {
            format!(
                "Waiting {} s instead (--load-time, or LOAD_TIME in a script)",
                load_time.as_secs()
            )
        };
        log_progress(&format!("cannot confirm the load of {names}: {why}. {next}"));
        Ok(false)
    }
}

#[cfg(test)]
mod tests {
    use super::Reply::{Answers, Forbidden, Silent};
    use super::*;

    #[test]
    fn a_replica_without_a_pod_is_named_after_three_minutes() {
        let count = "app/qwen=2".parse().unwrap();
        for (pods, minutes, is_named) in [(1, 2, false), (1, 3, true), (2, 30, false)] {
            assert_eq!(
                describe_shortage(&count, 1, pods, Duration::from_mins(minutes))
                    .contains("no running pod"),
                is_named
            );
        }
    }

    #[test]
    fn the_fallback_is_only_for_a_model_that_has_never_answered() {
        for (count, replies, expected) in [
            ("ml/m=2", &[Answers, Answers][..], Progress::Loaded),
            ("ml/m=2", &[Answers, Silent], Progress::Short(1)),
            ("ml/m=2", &[Forbidden], Progress::Short(1)),
            ("ml/m=2", &[Forbidden, Forbidden], Progress::Unconfirmed),
            ("ml/m=1", &[Silent], Progress::Unconfirmed),
            ("ml/m=1:answered", &[Silent], Progress::Short(0)),
        ] {
            let engines: Vec<_> =
                replies.iter().map(|reply| Engine { pods: Vec::new(), reply: *reply }).collect();
            assert_eq!(
                progress(&count.parse().unwrap(), &engines),
                expected,
                "{count} {replies:?}"
            );
        }
    }
}
