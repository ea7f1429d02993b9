//! The law that a snapshot gives the same answers as the objects that it was saved from.

use libtest_mimic::Failed;
use serde_json::Value;

use crate::fail_on_problems;
use crate::fields::text;
use crate::laws::{ask, for_each_install};
use crate::runner::Input;

pub fn check(cluster: &Input) -> Result<(), Failed> {
    for_each_install(cluster, |cluster| {
        let node = cluster.objects.iter().find(|object| object["kind"] == "Node");
        let node = node.map_or("", |node| text(&node["metadata"]["name"]));
        let (saved, mut problems) = (cluster.saved(), Vec::new());
        let has_all_pods =
            cluster.snapshot(true).is_some_and(|snapshot| snapshot.pods.all().is_ok());
        for question in [
            "audit",
            "leases -A",
            "control-plane",
            &format!("drain-preflight {node} --force"),
            &format!("drain-preflight {node} --by kured"),
        ] {
            let line = format!("{question} --complete");
            // A snapshot that knows of missing pods rejects `--complete`, and words that gap differently.
            let of_saved = if has_all_pods { &line } else { question };
            let (expected, found) = (ask(cluster, &line)?, ask(&saved, of_saved)?);
            let fields = expected.as_object().into_iter().flatten();
            let fields = fields.filter(|(field, _)| has_all_pods || *field == "verdict");
            let differing: Vec<(&String, &Value)> =
                fields.filter(|(field, value)| found[field] != **value).collect();
            for (field, value) in differing {
                problems.push(format!("{question}: {field} is {}, not {value}", found[field]));
            }
        }
        fail_on_problems(problems)
    })
}
