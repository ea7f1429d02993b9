//! The fields of serving resources that their pods do not show.

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Value, json};

use super::slim::slim;
use super::{Meta, RollingUpdate};

slim! {
    /// A LeaderWorkerSet. Its StatefulSets have the templates.
    struct LeaderWorkerSet {
        metadata: Meta,
        spec: LeaderWorkerSetSpec,
    }

    /// The spec of a LeaderWorkerSet.
    struct LeaderWorkerSetSpec {
        startup_policy: String,
        rollout_strategy: GroupStrategy,
    }

    /// The update strategy of a LeaderWorkerSet.
    struct GroupStrategy {
        rolling_update_configuration: RollingUpdate,
    }

    /// A RayService.
    struct RayService {
        metadata: Meta,
        spec: RayServiceSpec,
    }

    /// The spec of a RayService.
    struct RayServiceSpec {
        serve_config_v2: LargestModel,
    }
}

/// The largest model of a Ray Serve configuration. The rest is dropped, because it may hold tokens.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct LargestModel {
    /// The GPUs of one replica; 0 if no model declares them.
    pub gpus: usize,
    /// The fewest replicas that it runs.
    pub replicas: usize,
}

impl LargestModel {
    fn parse(text: &str) -> Option<Self> {
        let config: Value = serde_saphyr::from_str(text).ok()?;
        let count = |value: &Value| usize::try_from(value.as_u64()?).ok();
        let applications = config["applications"].as_array()?.iter();
        let models = applications
            .filter_map(|application| application["args"]["llm_configs"].as_array())
            .flatten();
        let sizes = models.filter(|model| model.is_object()).map(|model| {
            let [tensor, pipeline] = ["tensor_parallel_size", "pipeline_parallel_size"]
                .map(|key| count(&model["engine_kwargs"][key]).unwrap_or(1));
            let deployment = &model["deployment_config"];
            let replicas = count(&deployment["num_replicas"])
                .or(count(&deployment["autoscaling_config"]["min_replicas"]));
            Self { gpus: tensor.saturating_mul(pipeline), replicas: replicas.unwrap_or(1) }
        });
        sizes.max_by_key(|model| model.gpus)
    }
}

impl<'de> Deserialize<'de> for LargestModel {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Value::deserialize(deserializer)?.as_str().and_then(Self::parse).unwrap_or_default())
    }
}

impl Serialize for LargestModel {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let model = json!({"engine_kwargs": {"tensor_parallel_size": self.gpus}, "deployment_config": {"num_replicas": self.replicas}});
        serializer.collect_str(&json!({"applications": [{"args": {"llm_configs": [model]}}]}))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_snapshot_keeps_only_the_size_of_the_largest_model() {
        let text = "applications: [{args: {llm_configs: [{token: secret}, {engine_kwargs: {tensor_parallel_size: 8, \
            pipeline_parallel_size: 2}, deployment_config: {autoscaling_config: {min_replicas: 3}}}]}}]";
        let stored = json!(LargestModel::parse(text));

        assert!(!stored.to_string().contains("secret"));
        assert_eq!(
            LargestModel::deserialize(stored).unwrap(),
            LargestModel { gpus: 16, replicas: 3 }
        );
        assert_eq!(LargestModel::parse("applications: [{args: {llm_configs: [file.yaml]}}]"), None);
        assert_eq!(LargestModel::parse("["), None);
    }
}
