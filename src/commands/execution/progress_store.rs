//! Writes the progress of a maintenance to its copies. It is also the lock of the run: each write is
//! conditional, and fails once another process has written.

use std::sync::{Arc, Mutex, Weak};
use std::thread;
use std::time::Duration;

use serde_json::{Value, json};

use crate::cluster::live::ServerClock;
use crate::cluster::objects::HasUid;
use crate::cluster::snapshot::Snapshot;
use crate::document::object_change::PlanObject;
use crate::maintenance::records::RENEWAL_SECONDS;
use crate::maintenance::records::progress::{self, Progress};

use super::child::KubectlRunner;
use super::lock;
use super::node_record::RECORD_MANAGER;
use super::objects::Patch;
use super::restore::{Run, new_run_id};
use super::stop::Stop;

const MIN_COPIES: usize = 2;

pub(crate) struct ProgressStore(Arc<Mutex<Copies>>);

struct Copies {
    kubectl: KubectlRunner,
    clock: ServerClock,
    progress: Progress,
    hosts: Vec<Host>,
    is_taken_over: bool,
}

/// A node with a copy.
struct Host {
    name: String,
    uid: String,
    /// The latest known version of the node; `null` until it is read.
    node: Value,
    /// The annotation that this process has last written or has taken over.
    text: Option<String>,
}

impl ProgressStore {
    /// Prepares to take over the copies in `nodes`, which no live process may hold.
    pub(crate) fn open(run: &Run, current: &Progress, nodes: &Snapshot) -> Self {
        let own = progress::copies(nodes).filter(|(_, id, _)| *id == run.id);
        let hosts = own
            .map(|(node, _, text)| Host {
                name: node.metadata.name.clone(),
                uid: node.uid().to_owned(),
                node: Value::Null,
                text: Some(text.to_owned()),
            })
            .collect();
        let mut progress = current.clone();
        (progress.holder, progress.renewed) = (new_run_id(run.clock), None);

        let copies = Arc::new(Mutex::new(Copies {
            kubectl: run.kubectl.clone(),
            clock: run.clock,
            progress,
            hosts,
            is_taken_over: false,
        }));
        let for_heartbeats = Arc::downgrade(&copies);
        thread::spawn(move || send_heartbeats(&for_heartbeats));
        Self(copies)
    }

    /// Writes all copies, and replaces those whose node was deleted.
    pub(crate) fn save(&self, progress: &Progress, nodes: &Snapshot) -> Result<(), Stop> {
        let mut copies = lock(&self.0);
        copies.set(progress);
        copies.progress.renewed = Some(copies.clock.now());
        copies.choose_hosts(nodes);
        copies.write(usize::MAX)?;
        if copies.hosts.is_empty() {
            return Err(Stop::new("no node is left to record the progress").temporary());
        }
        Ok(())
    }

    /// Writes the progress without a heartbeat, so that the next process need not wait.
    pub(crate) fn release(&self, progress: &Progress) -> Result<(), Stop> {
        let mut copies = lock(&self.0);
        copies.set(progress);
        copies.progress.renewed = None;
        copies.write(usize::MAX)
    }

    pub(crate) fn remove(&self) -> Result<(), Stop> {
        let mut copies = lock(&self.0);
        while let Some(last) = copies.hosts.len().checked_sub(1) {
            copies.write_copy(last, None)?;
            copies.hosts.pop();
        }
        Ok(())
    }

    /// Fails if another process has resumed the run or has given it up.
    pub(crate) fn check(&self) -> Result<(), Stop> {
        lock(&self.0).check()
    }
}

fn send_heartbeats(copies: &Weak<Mutex<Copies>>) {
    loop {
        thread::sleep(Duration::from_secs(RENEWAL_SECONDS));
        let Some(copies) = copies.upgrade() else { return };
        let mut copies = lock(&copies);
        if copies.progress.renewed.is_some() {
            copies.progress.renewed = Some(copies.clock.now());
            // The next heartbeat repeats a failed write.
            let _ = copies.write(1);
        }
    }
}

impl Copies {
    fn check(&self) -> Result<(), Stop> {
        if self.is_taken_over {
            return Err(Stop::new(
                "another process has taken over this maintenance, or has removed its progress",
            ));
        }
        Ok(())
    }

    fn set(&mut self, progress: &Progress) {
        let old = std::mem::replace(&mut self.progress, progress.clone());
        (self.progress.holder, self.progress.revision) = (old.holder, old.revision);
    }

    /// Adds hosts until there are enough, and one is outside the current step. It prefers the last nodes of the run.
    fn choose_hosts(&mut self, nodes: &Snapshot) {
        self.hosts.retain(|host| {
            nodes.nodes.find("", &host.name).is_some_and(|node| node.uid() == host.uid)
        });
        let is_outside = |name: &String| !self.progress.step.nodes.contains_key(name);
        let own =
            self.progress.schedule.nodes().rev().filter_map(|name| nodes.nodes.find("", name));
        for node in own.chain(nodes.nodes.loaded()) {
            let name = &node.metadata.name;
            let is_needed = self.hosts.len() < MIN_COPIES
                || is_outside(name) && !self.hosts.iter().any(|host| is_outside(&host.name));
            if is_needed && self.hosts.iter().all(|host| host.name != *name) {
                self.hosts.push(Host {
                    name: name.clone(),
                    uid: node.uid().to_owned(),
                    node: Value::Null,
                    text: None,
                });
            }
        }
    }

    fn write(&mut self, max_copies: usize) -> Result<(), Stop> {
        self.progress.revision = self.progress.revision.saturating_add(1);
        let text = json!(self.progress).to_string();
        let mut index = 0;
        while index < self.hosts.len().min(max_copies) {
            if self.write_copy(index, Some(&text))? {
                index += 1;
            } else {
                self.hosts.remove(index);
            }
        }
        Ok(())
    }

    /// Writes or removes one copy. Returns whether its node still exists.
    fn write_copy(&mut self, index: usize, text: Option<&str>) -> Result<bool, Stop> {
        self.check()?;
        let host = &mut self.hosts[index];
        let (object, key) =
            (PlanObject::node(&host.name), progress::annotation_key(&self.progress.run));
        let what = format!("cannot record the progress on {}", host.name);
        if host.node.is_null() {
            host.node = self.kubectl.get(&object).map_err(|error| error.into_stop(&what))?;
        }

        let written = self.kubectl.update(&object, &mut host.node, |node| {
            let stored = node["metadata"]["annotations"][&key].as_str();
            if node["metadata"]["uid"] != host.uid || stored == text {
                return None;
            }
            if stored != host.text.as_deref() && !may_overwrite(stored, &self.progress.holder) {
                self.is_taken_over = true;
                return None;
            }
            Some(Patch::of_version(
                node,
                json!({"metadata": {"annotations": {&key: text}}}),
                RECORD_MANAGER,
            ))
        });
        written.map_err(|error| error.into_stop(&what))?;
        host.text = text.map(str::to_owned);
        let exists = host.node["metadata"]["uid"] == host.uid;
        self.check().map(|()| exists)
    }
}

/// Returns whether an unexpected copy is damaged, or is from a write of this process that timed out.
fn may_overwrite(stored: Option<&str>, holder: &str) -> bool {
    stored.is_some_and(|text| {
        Progress::parse(text).ok().is_none_or(|progress| progress.holder == holder)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::document::schedule::Schedule;

    #[test]
    fn only_its_own_or_a_damaged_copy_may_be_overwritten() {
        let steps = vec![[("n1".to_owned(), String::new())].into()];
        let schedule = Schedule { steps, ..Schedule::default() };
        let mut progress = Progress::new("run".into(), jiff::Timestamp::UNIX_EPOCH, None, schedule);
        progress.holder = "first".into();
        let stored = serde_json::to_string(&progress).unwrap();

        assert!(may_overwrite(Some(&stored), "first"));
        assert!(!may_overwrite(Some(&stored), "second"));
        assert!(may_overwrite(Some("{"), "second"));
        assert!(!may_overwrite(None, "first"));
    }
}
