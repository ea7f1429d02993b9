use super::*;
use crate::cluster::objects::Deployment;
use crate::gpustack::components::ComponentId::{self, *};
use crate::gpustack::setting::ValuesLocation;
use crate::kubernetes::testing::snapshot;

fn planned(id: ComponentId, nodes: usize) -> Recommendation {
    recommend(Subject::planned(id, ValuesLocation::default(), None), NodeInfo::Count(nodes))
}

/// Builds Ready nodes. `spec` and `status` are more of their fields.
fn nodes(names: &str, spec: &str, status: &str) -> String {
    let node = |name| {
        format!(
            "---\n{{apiVersion: v1, kind: Node, metadata: {{name: n{name}}}, spec: {{{spec}}}, \
             status: {{conditions: [{{type: Ready, status: 'True'}}], {status}}}}}\n"
        )
    };
    names.chars().map(node).collect()
}

fn plain(names: &str) -> String {
    nodes(names, "", "allocatable: {pods: '9'}")
}

/// Returns the recommendation for a Deployment whose pods have the label `app: a`.
fn installed(id: ComponentId, replicas: usize, spec: &str, cluster: &str) -> Recommendation {
    let deployment: Deployment = serde_saphyr::from_str(&format!(
        "{{metadata: {{name: a, namespace: a}}, spec: {{replicas: {replicas}, selector: {{matchLabels: {{app: a}}}}, \
         template: {{metadata: {{labels: {{app: a}}}}, spec: {{{spec}}}}}}}}}"
    ))
    .unwrap();
    let cluster = snapshot(cluster);
    let subject = Subject::installed(&cluster, id, ValuesLocation::default(), &deployment);
    recommend(subject, NodeInfo::Snapshot(&cluster))
}

fn spread(more: &str) -> String {
    format!(
        "topologySpreadConstraints: [{{maxSkew: 1, topologyKey: {HOSTNAME_LABEL}, \
         whenUnsatisfiable: DoNotSchedule, labelSelector: {{matchLabels: {{app: a}}}}, {more}}}]"
    )
}

#[test]
fn replicas_follow_the_number_of_nodes() {
    let replicas = |id| [1, 2, 3, 6].map(|nodes| planned(id, nodes).wanted.replicas);
    assert_eq!([Worker, Kueue].map(replicas), [[1, 2, 3, 3]; 2]);
    assert_eq!([NfdMaster, NfsController, S3Controller].map(replicas), [[1, 2, 2, 2]; 3]);
    assert_eq!(replicas(NfdGc), [1; 4]);
    assert_eq!(planned(Kueue, 1).wanted.budget, Budget::Off);
}

#[test]
fn the_nfs_controller_rolls_only_with_a_spare_node() {
    assert_eq!([2, 3].map(|nodes| planned(NfsController, nodes).wanted.recreates), [true, false]);
}

#[test]
fn a_recommendation_is_a_fixpoint() {
    for (&id, nodes) in ComponentId::ALL.iter().flat_map(|id| [1, 2, 3, 6].map(|count| (id, count)))
    {
        let first = planned(id, nodes);
        let applied = Subject { current: first.wanted.clone(), ..first.subject };
        assert_eq!(recommend(applied, NodeInfo::Count(nodes)).wanted, first.wanted, "{id:?}");
        assert_eq!(first.shared_node, None, "{id:?} on {nodes} nodes");
    }
}

#[test]
fn a_spread_that_works_is_kept() {
    let honor = spread("nodeTaintsPolicy: Honor, minDomains: 4");
    assert!(!installed(Kueue, 4, &honor, &plain("123456")).changes_placement());
    assert_eq!(
        installed(Kueue, 3, &honor, &plain("123")).wanted.spread[0].node_taints_policy,
        None
    );
}

#[test]
fn a_host_port_needs_a_spread_that_counts_all_pods_and_nodes() {
    let weak = spread("nodeTaintsPolicy: Honor, matchLabelKeys: [pod-template-hash]");
    let strict = installed(NfsController, 2, &spread("minDomains: 2"), &plain("123456"));
    assert_eq!(installed(NfsController, 2, &weak, &plain("123456")).wanted, strict.subject.current);
}

#[test]
fn surplus_replicas_are_kept_and_can_be_accepted() {
    let kueue = installed(Kueue, 5, "", &plain("12"));
    assert_eq!(kueue.wanted.replicas, 5);
    assert_eq!(kueue.wanted.spread[0].when_unsatisfiable, "ScheduleAnyway");
    assert!(kueue.describe_shared_node("a").unwrap().ends_with("--accept replicas-share-node=a"));
}

#[test]
fn an_old_scheduler_needs_a_spare_node_for_a_required_anti_affinity() {
    let status = "allocatable: {pods: '9'}, nodeInfo: {kubeletVersion: v1.30.1}";
    let may_share =
        |names| installed(NfdMaster, 1, "", &nodes(names, "", status)).shared_node.is_some();
    assert_eq!(["12", "123"].map(may_share), [true, false]);
}

#[test]
fn a_gpu_taint_is_tolerated_only_to_get_a_second_node() {
    let taint = "taints: [{key: gpu, effect: NoSchedule}]";
    let gpus = nodes("89", taint, "allocatable: {pods: '9', nvidia.com/gpu: '1'}");
    let keys = |names| {
        let own = "tolerations: [{key: own, operator: Exists}]";
        let tolerations = installed(Kueue, 1, own, &(plain(names) + &gpus)).wanted.tolerations;
        tolerations.into_iter().map(|toleration| toleration.key).collect::<Vec<_>>()
    };
    assert_eq!(keys("12"), ["own"]);
    assert_eq!(keys("1"), ["own", "gpu"]);
}

#[test]
fn the_users_own_pdb_gets_no_second_one() {
    let budget = "---\n{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: own, namespace: a}, \
        spec: {minAvailable: 1, selector: {matchLabels: {app: a}}}}";
    assert_eq!(installed(Kueue, 2, "", &(plain("123") + budget)).setting(Field::Budget), None);
}

#[test]
fn min_domains_equals_the_replicas_on_a_server_that_has_it() {
    assert_eq!([2, 3, 6].map(|nodes| planned(Kueue, nodes).min_domains()), [2, 3, 3].map(Some));
    let old = nodes("12", "", "allocatable: {pods: '9'}, nodeInfo: {kubeletVersion: v1.26.9}");
    let kueue = installed(Kueue, 1, "", &old);
    assert_eq!((kueue.min_domains(), kueue.shared_node), (None, Some(SharedNode::NoMinDomains)));
}

#[test]
fn a_reserved_node_is_used_only_if_there_is_no_other() {
    let taint = "taints: [{key: dedicated, value: database, effect: NoSchedule}]";
    let reserved = nodes("9", taint, "allocatable: {pods: '9', vpc.amazonaws.com/pod-eni: '9'}");
    let adds_taint =
        |names| installed(Kueue, 1, "", &(plain(names) + &reserved)).added_taint.is_some();
    assert_eq!(["", "1", "12"].map(adds_taint), [true, false, false]);
}

#[test]
fn the_toleration_of_a_drainers_taint_is_dropped() {
    let own = "tolerations: [{key: karpenter.sh/disrupted, operator: Exists}, {key: own, operator: Exists}]";
    let tolerations = installed(Kueue, 1, own, &plain("12")).wanted.tolerations;
    assert_eq!(
        tolerations.into_iter().map(|toleration| toleration.key).collect::<Vec<_>>(),
        ["own"]
    );
}

#[test]
fn a_cordoned_node_neither_lowers_nor_justifies_replicas() {
    let cluster = plain("12") + &nodes("3", "unschedulable: true", "allocatable: {pods: '9'}");
    assert_eq!(installed(Kueue, 1, "", &cluster).wanted.replicas, 2);
    assert_eq!(installed(Kueue, 3, &spread("minDomains: 3"), &cluster).wanted.replicas, 3);
}

#[test]
fn stranded_replicas_are_lowered_but_never_to_one() {
    let lowered = |names| {
        let kueue = installed(Kueue, 3, &spread("minDomains: 3"), &plain(names));
        (kueue.wanted.replicas, kueue.min_domains())
    };
    assert_eq!(["1", "12", "123"].map(lowered), [(2, Some(2)), (2, Some(2)), (3, Some(3))]);
}

#[test]
fn new_replicas_do_not_share_the_last_room_of_a_node() {
    let cluster = snapshot(&(plain("1") + &nodes("2", "", "allocatable: {pods: '1'}")));
    let subjects = [Worker, Kueue].map(|id| {
        let mut subject = Subject::planned(id, ValuesLocation::default(), None);
        subject.current.replicas = 0;
        subject
    });
    let both = recommend_together(&subjects, NodeInfo::Snapshot(&cluster));
    assert_eq!(both.iter().map(|own| own.wanted.replicas).collect::<Vec<_>>(), [2, 1]);
}

#[test]
fn no_new_requirement_depends_on_an_almost_full_node() {
    let cluster = plain("12") + &nodes("3", "", "allocatable: {pods: '1'}");
    let kueue = installed(Kueue, 3, "", &cluster);
    assert_eq!(kueue.wanted.spread[0].when_unsatisfiable, "ScheduleAnyway");
    assert_eq!(kueue.shared_node, Some(SharedNode::TooLittleRoom));
    assert_eq!(installed(Kueue, 3, &spread("minDomains: 3"), &cluster).shared_node, None);
}

#[test]
fn rollouts_on_an_old_server_wait_for_the_spare_node() {
    let why = |version: &str| {
        let status = format!("allocatable: {{pods: '9'}}, nodeInfo: {{kubeletVersion: {version}}}");
        let cluster = nodes("123", "", &status) + &nodes("4", "unschedulable: true", &status);
        installed(Kueue, 3, &spread(""), &cluster).why_rollouts_wait()
    };
    assert_eq!(["v1.26.9", "v1.34.0"].map(why), [Some("n4 is cordoned".to_owned()), None]);
}
