use std::cell::Cell;

use super::*;

/// A chart whose password is random, and whose `replicas` scales both of its workloads.
struct Chart {
    renderings: Cell<u32>,
}

impl Renderer for &Chart {
    async fn render(&self, config: &Value) -> Result<Option<String>, String> {
        let password = self.renderings.replace(self.renderings.get() + 1);
        let defaults =
            json!({"replicas": 1, "front": {"count": null}, "other": {"replicaCount": 1}});
        let mut values = defaults.clone();
        overlay(&mut values, config);

        let deployment = |name: &str, replicas: &Value, args: Value| {
            json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": {"replicas": replicas,
                "template": {"metadata": {"annotations": {"checksum": password}}, "spec": {"containers": [{"args": args}]}}}})
        };
        let count = &values["front"]["count"];
        let objects = [
            json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "login"}, "data": {"a": password}}),
            match count {
                Value::Null => deployment("web", &values["replicas"], json!([])),
                count => deployment("web", count, json!(["--leader-elect"])),
            },
            deployment("db", &values["replicas"], json!([])),
        ];
        let manifest =
            objects.map(|object| format!("---\n# Source: app/templates/all.yaml\n{object}\n"));
        let release = json!({"namespace": "app", "manifest": manifest.concat(), "config": config, "chart": {"values": defaults}});
        Ok(Some(release.to_string()))
    }
}

fn key(name: &str) -> WorkloadKey {
    WorkloadKey::new("Deployment", "app", name)
}

#[tokio::test]
async fn a_key_that_also_scales_another_workload_is_skipped() {
    let chart = Chart { renderings: Cell::new(0) };
    let mut search = ChartSearch::start(&chart).await.unwrap();

    let found = search.find(&key("web"), &[ChartGoal::Replicas(2)], &[]).await.unwrap().unwrap();
    assert_eq!(found.settings, [HelmSetting::new("front.count", 2)]);
    assert_eq!(found.evidence, Some("leader election"));
    assert!(search.find(&key("db"), &[ChartGoal::Replicas(2)], &[]).await.unwrap().is_none());
}

#[tokio::test]
async fn a_random_password_is_no_effect_of_the_values() {
    let chart = Chart { renderings: Cell::new(0) };
    let mut search = ChartSearch::start(&chart).await.unwrap();

    let (_, effects) = search.try_values(&json!({"front": {"count": 2}})).await.unwrap().unwrap();
    assert_eq!(effects, Effects { restarted: vec!["web".to_owned()], ..Effects::default() });
    assert_eq!(search.effects_of_noise().changed, ["Secret login"]);
}

#[tokio::test]
async fn the_number_of_renderings_is_bounded() {
    let chart = Chart { renderings: Cell::new(0) };
    let mut search = ChartSearch::start(&chart).await.unwrap();

    for _ in 0..MAX_RENDERINGS_PER_RELEASE {
        search.find(&key("db"), &[ChartGoal::Replicas(2)], &[]).await.unwrap();
    }
    assert_eq!(chart.renderings.get() as usize, MAX_RENDERINGS_PER_RELEASE);
}
