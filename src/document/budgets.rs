//! The result of `pdb`.

use serde::Serialize;

use crate::document::view::View;

/// The result of `pdb`.
pub(crate) type BudgetView = View<BudgetRows>;

/// PodDisruptionBudgets (PDBs), with the workloads and pods that they select.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Budgets"))]
pub struct BudgetRows {
    /// GPUStack's components and their PDBs. With `--all`, every Deployment and StatefulSet too.
    pub components: Vec<ComponentBudgets>,
    /// PDBs, sorted by namespace and name.
    pub budgets: Vec<BudgetRow>,
    /// Pods that the PDBs select.
    pub pods: Vec<PodBudgets>,
    /// Number of PDBs that were read in namespaces outside the request.
    #[serde(skip)]
    pub elsewhere: usize,
    /// Number of PDBs in scope that were not evaluated, because their pods were not read.
    #[serde(skip)]
    pub unevaluated: usize,
}

/// A workload and the PDBs that select its pods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "component"))]
#[serde(rename_all = "camelCase")]
pub struct ComponentBudgets {
    /// Name of the workload.
    pub name: String,
    /// Kind of the workload.
    pub kind: String,
    /// Namespace of the workload.
    pub namespace: String,
    /// Desired replicas; `null` if unknown.
    pub replicas: Option<i64>,
    /// Names of the PDBs, which are in the same namespace.
    pub budgets: Vec<String>,
}

/// A PodDisruptionBudget (PDB).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "budget"))]
#[serde(rename_all = "camelCase")]
pub struct BudgetRow {
    /// Name of the PDB.
    pub name: String,
    /// Namespace of the PDB.
    pub namespace: String,
    /// Its requirement, such as `minAvailable 2`.
    pub wants: String,
    /// When pods that are not Ready may be evicted: `IfHealthyBudget` or `AlwaysAllow`.
    pub unhealthy_pod_eviction_policy: String,
    /// The Helm release that owns the PDB; `null` if none is named.
    pub release: Option<String>,
    /// Workloads that it protects, as `kind/name`. Pods without a controller are not listed.
    pub guards: Vec<String>,
    /// Names of the pods that it selects.
    pub selects: Vec<String>,
    /// Number of healthy pods required, by the stricter of the PDB's status and its pods.
    pub desired: i64,
    /// Number of healthy pods, by the stricter of the PDB's status and its pods.
    pub healthy: i64,
    /// Number of expected pods, from the PDB's status.
    pub expected: i64,
    /// Number of evictions that the API allows now; 0 if the status is older than the spec.
    pub allowed_now: i64,
    /// Whether it can ever allow an eviction; `null` if that cannot be decided.
    pub can_ever_allow: Option<bool>,
    /// The reason for `canEverAllow`.
    pub why: String,
    /// Whether `why` warns that the PDB may not wait for the workers of a new leader.
    #[serde(skip)]
    pub overlooks_workers: bool,
}

/// A pod and the PDBs that select it. Evicting a pod with more than one PDB fails.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "pod"))]
#[serde(rename_all = "camelCase")]
pub struct PodBudgets {
    /// Name of the pod.
    pub pod: String,
    /// Namespace of the pod.
    pub namespace: String,
    /// Whether PDBs count the pod as healthy.
    pub healthy: bool,
    /// Names of the PDBs that select it.
    pub budgets: Vec<String>,
}
