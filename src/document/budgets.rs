//! The result of `pdb`.

use serde::Serialize;

use crate::document::view::View;

/// What `pdb` prints.
pub type BudgetStatus = View<Budgets>;

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Budgets {
    /// GPUStack's components with the budgets over them; with `--all` every workload of Deployments
    /// and StatefulSets too.
    pub components: Vec<ComponentBudgets>,
    /// Budgets, by namespace and name.
    pub budgets: Vec<BudgetRow>,
    /// Pods under the budgets.
    pub pods: Vec<PodBudgets>,
    /// How many more were read, of namespaces that were not asked about.
    #[serde(skip)]
    pub elsewhere: usize,
}

/// The budgets over a workload.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ComponentBudgets {
    /// Name of the workload.
    pub name: String,
    pub kind: String,
    pub namespace: String,
    /// Replicas wanted; `null` where that is not known.
    pub replicas: Option<i64>,
    /// Names of the budgets of its namespace over it.
    pub budgets: Vec<String>,
}

/// A budget.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct BudgetRow {
    pub name: String,
    pub namespace: String,
    /// What it asks for, such as `minAvailable 2`.
    pub wants: String,
    /// `IfHealthyBudget` or `AlwaysAllow`: when pods that are not Ready may go.
    pub unhealthy_pod_eviction_policy: String,
    /// The Helm release that renders it; `null` where none is named.
    pub release: Option<String>,
    /// Workloads that it guards, `kind/name`; pods without a controller are not among them.
    pub guards: Vec<String>,
    /// Names of the pods that it selects.
    pub selects: Vec<String>,
    /// Healthy pods wanted, as the status says.
    pub desired: i64,
    /// Healthy pods counted, as the status says.
    pub healthy: i64,
    /// Pods expected, as the status says.
    pub expected: i64,
    /// Evictions that the API allows now; 0 where the status is older than the spec.
    pub allowed_now: i64,
    /// Whether it can ever allow one; `null` where that is not decidable.
    pub can_ever_allow: Option<bool>,
    pub why: String,
}

/// The budgets over a pod: an eviction of one with several fails.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PodBudgets {
    pub pod: String,
    pub namespace: String,
    /// Whether budgets count it as healthy.
    pub healthy: bool,
    /// Names of the budgets that select it.
    pub budgets: Vec<String>,
}
