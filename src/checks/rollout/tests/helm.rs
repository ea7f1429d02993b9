//! Upgrades whose Helm command is known, so that its flags and the previous manifest count.

use std::sync::Arc;

use crate::cluster::change_lookups::{
    HelmOptions, HelmUpgrade, NotValidated, ObjectId, Presence, Readiness, RejectionCause,
    ServerAnswer, UncheckedPart,
};

use super::*;

const LINE: &str = "helm upgrade app ./chart";
const SECRET: &str =
    "{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: app}, stringData: {a: b}}";
const USES_SECRET: &str = "{containers: [{name: c, image: 'web:1', env: [{name: A, valueFrom: {secretKeyRef: {name: login, key: a}}}]}]}";

/// The upgrade of a release that has web, with two pods that each took a minute to start.
struct Upgrade {
    cluster: Snapshot,
    previous: Vec<Value>,
    new: Vec<Value>,
    helm: HelmUpgrade,
}

impl Upgrade {
    fn new(pod: &str, others: &[&str]) -> Self {
        let web = manifest("Deployment", "web", 2, pod, "{}");
        let previous = Vec::from_iter([web].into_iter().chain(others.iter().map(|it| yaml(it))));
        let text = Cluster::new(3).web(&[0, 1], pod, "{}").text();
        let mut complete = snapshot(&text);
        // Only a workload that is read from a file has the digest of its template.
        complete.objects.deployments.upsert_all(from_file(&text).deployments.loaded().to_vec());
        Self { cluster: complete, new: previous.clone(), previous, helm: HelmUpgrade::default() }
    }

    fn with_new_image(mut self) -> Self {
        self.new[0]["spec"]["template"]["spec"]["containers"][0]["image"] = "web:2".into();
        self
    }

    fn without(mut self, kind: &str) -> Self {
        self.new.retain(|it| it["kind"] != kind);
        self
    }

    fn with_options(mut self, options: HelmOptions) -> Self {
        self.helm.options = options;
        self
    }

    fn answered(mut self, answer: ServerAnswer) -> Self {
        let lookups = Arc::make_mut(&mut self.cluster.change_lookups);
        lookups.answers.insert(ObjectId::of(&self.new[0]), answer);
        self
    }

    fn predict(self) -> RolloutPreflight {
        changed(&self.into_cluster(), LINE)
    }

    /// Returns the cluster with the result of Helm's dry run.
    fn into_cluster(mut self) -> Snapshot {
        let method = if self.helm.options.is_helm4 { "ssa" } else { "csa" };
        let release = json!({"name": "app", "namespace": "app", "version": 2, "apply_method": method,
            "config": {"password": "hunter2"}, "manifest": Cluster(self.new).text()});
        let (output, previous_manifest) = (release.to_string(), Cluster(self.previous).text());
        let upgrade = HelmUpgrade { output, previous_manifest, ..self.helm };
        Arc::make_mut(&mut self.cluster.change_lookups).upgrades.insert(LINE.to_owned(), upgrade);
        self.cluster
    }
}

fn first_message(document: &RolloutPreflight) -> &str {
    &document.findings[0].message
}

fn waiting(seconds: u64) -> HelmOptions {
    let (wait, timeout) = (Some(Readiness::Watcher), Duration::from_secs(seconds));
    HelmOptions { wait, timeout, rolls_back: true, is_helm4: true, ..HelmOptions::default() }
}

#[test]
fn the_timeout_must_cover_all_pods_of_a_rollout() {
    let predict = |seconds| {
        Upgrade::new(PLAIN, &[]).with_new_image().with_options(waiting(seconds)).predict()
    };
    let verdicts = [80, 120, 300].map(|seconds| predict(seconds).findings.verdict());
    assert_eq!(verdicts, [Verdict::Unsafe, Verdict::AtRisk, Verdict::Safe]);
    assert!(predict(80).findings[0].consequence.contains("rolls back"));
    let unchanged = Upgrade::new(PLAIN, &[]).with_options(waiting(1)).predict();
    assert_eq!(unchanged.findings.verdict(), Verdict::Safe);
}

#[test]
fn helm_waits_in_vain_for_a_claim_that_no_pod_mounts() {
    let mut upgrade = Upgrade::new(PLAIN, &[]).with_options(waiting(300));
    upgrade.new.extend([
        yaml("{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: late}, provisioner: p, volumeBindingMode: WaitForFirstConsumer}"),
        yaml("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: late}}"),
    ]);
    assert!(first_message(&upgrade.predict()).contains("claim data stays unbound"));
}

#[test]
fn a_dropped_secret_stalls_only_a_workload_that_restarts() {
    let dropped = || Upgrade::new(USES_SECRET, &[SECRET]).without("Secret");
    let document = dropped().predict();
    assert_eq!(first_message(&document), "the change deletes Secret login, which web needs");
    assert_eq!(document.findings.verdict(), Verdict::AtRisk);
    assert_eq!(
        severity(&dropped().with_new_image().predict(), Code::RolloutStalls),
        Some(Severity::Unsafe)
    );
    let unused = Upgrade::new(PLAIN, &[SECRET]).without("Secret").predict();
    assert_eq!(
        (unused.findings.verdict(), unused.change.unwrap().deletions.len()),
        (Verdict::Safe, 1)
    );
}

#[test]
fn a_successor_replaces_only_a_route_with_the_same_hosts_and_no_address() {
    let consequence = |template: &str, new_host| {
        let route = |name, host| template.replace("NAME", name).replace("HOST", host);
        let mut upgrade = Upgrade::new(PLAIN, &[&route("old", "a.example")]);
        upgrade.new[1] = yaml(&route("new", new_host));
        let findings = upgrade.predict().findings;
        findings.into_iter().find(|it| it.object.name == "old").map(|it| it.consequence)
    };
    let ingress = "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: NAME, namespace: app}, spec: {rules: [{host: HOST}]}}";
    let route = "{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: NAME, namespace: app}, spec: {hostnames: [HOST]}}";
    assert!(consequence(ingress, "a.example").unwrap().contains("another address"));
    assert!(consequence(route, "b.example").unwrap().contains("cut off"));
    assert_eq!(consequence(route, "a.example"), None);
}

#[test]
fn a_dropped_key_counts_like_its_secret() {
    let mut upgrade =
        Upgrade::new(USES_SECRET, &[&SECRET.replace("stringData: {a: b}", "data: {a: Yg==}")]);
    upgrade.new[1]["data"] = json!({"renamed": "Yg=="});
    assert!(first_message(&upgrade.predict()).contains("key a of Secret login"));
}

#[test]
fn a_key_of_string_data_stays_in_the_secret() {
    let mut upgrade = Upgrade::new(USES_SECRET, &[SECRET]);
    upgrade.new[1]["stringData"] = json!({"renamed": "b"});
    assert_eq!(upgrade.predict().findings.verdict(), Verdict::Safe);
}

#[test]
fn only_the_live_objects_policy_keeps_it() {
    let config = "{apiVersion: v1, kind: ConfigMap, metadata: {name: env, namespace: app, annotations: {helm.sh/resource-policy: keep}}}";
    let pod = "{containers: [{name: c, image: 'web:1', envFrom: [{configMapRef: {name: env}}]}]}";
    let verdict = |presence| {
        let mut upgrade = Upgrade::new(pod, &[config]).without("ConfigMap");
        Arc::make_mut(&mut upgrade.cluster.change_lookups)
            .presence
            .insert(ObjectId::of(&yaml(config)), presence);
        upgrade.predict().findings.verdict()
    };
    assert_eq!([Presence::Kept, Presence::Present].map(verdict), [Verdict::Safe, Verdict::AtRisk]);
}

#[test]
fn the_deletion_of_an_unlisted_kind_is_unknown() {
    let range = "{apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, metadata: {name: more}}";
    assert_eq!(Upgrade::new(PLAIN, &[range]).predict().findings.verdict(), Verdict::Safe);
    assert_eq!(
        Upgrade::new(PLAIN, &[range]).without("ServiceCIDR").predict().findings.verdict(),
        Verdict::Unknown
    );
}

#[test]
fn an_object_without_a_verdict_is_unknown_unless_it_is_imitated() {
    let verdict = |why| {
        Upgrade::new(PLAIN, &[])
            .answered(ServerAnswer::NotValidated(why))
            .predict()
            .findings
            .verdict()
    };
    assert_eq!(
        verdict(NotValidated::NoVerdict("the server answers 500".to_owned())),
        Verdict::Unknown
    );
    assert_eq!(verdict(NotValidated::Forbidden), Verdict::Safe);
}

#[test]
fn an_unknown_flag_is_named() {
    let mut upgrade = Upgrade::new(PLAIN, &[]);
    upgrade.helm.unchecked.push(UncheckedPart::Flag("--prune".to_owned()));
    let document = upgrade.predict();
    assert_eq!(
        (document.findings.verdict(), first_message(&document)),
        (Verdict::Unknown, "could not check what Helm's --prune does")
    );
}

#[test]
fn a_force_flag_must_suit_the_apply_method() {
    for (is_helm4, force_replace, verdict) in [
        (true, true, Verdict::Unsafe),
        (true, false, Verdict::Safe),
        (false, true, Verdict::Safe),
        (false, false, Verdict::Unsafe),
    ] {
        let options = HelmOptions {
            is_helm4,
            force_replace,
            force_conflicts: !force_replace,
            ..HelmOptions::default()
        };
        assert_eq!(
            Upgrade::new(PLAIN, &[]).with_options(options).predict().findings.verdict(),
            verdict
        );
    }
}

#[test]
fn recreate_pods_takes_an_unchanged_workload_down() {
    let options = HelmOptions { recreate_pods: true, ..HelmOptions::default() };
    assert_eq!(outcomes(&Upgrade::new(PLAIN, &[]).with_options(options).predict()), "Finishes 0");
}

#[test]
fn a_rejection_loses_the_values_of_the_release() {
    let rejection =
        Rejection::new(RejectionCause::Denied, "Deployment web", "is denied: no hunter2");
    let document = Upgrade::new(PLAIN, &[]).answered(ServerAnswer::Rejected(rejection)).predict();
    assert!(first_message(&document).ends_with("Deployment web is denied: no …"));
    assert!(!serde_json::to_string(&document).unwrap().contains("hunter2"));
}

#[test]
fn a_hook_cannot_use_a_secret_that_is_created_after_it() {
    let mut upgrade = Upgrade::new(PLAIN, &[]);
    let hook = format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: migrate, annotations: {{helm.sh/hook: pre-upgrade}}}}, spec: {USES_SECRET}}}"
    );
    upgrade.new.extend([yaml(SECRET), yaml(&hook)]);
    assert!(
        first_message(&upgrade.predict()).contains("Secret login is created only after the hook")
    );
}

#[test]
fn a_config_map_that_does_not_exist_stalls_unless_something_may_create_it() {
    let pod = "{containers: [{name: c, image: 'web:1', envFrom: [{configMapRef: {name: env}}]}]}";
    let verdict = |others: &[&str]| {
        let mut upgrade = Upgrade::new(pod, others).with_new_image();
        let id = ObjectId::new("", "ConfigMap", "app", "env");
        Arc::make_mut(&mut upgrade.cluster.change_lookups).presence.insert(id, Presence::Absent);
        upgrade.predict().findings.verdict()
    };
    assert_eq!(verdict(&[]), Verdict::Unsafe);
    assert_eq!(
        verdict(&["{apiVersion: example.com/v1, kind: Bundle, metadata: {name: a}}"]),
        Verdict::Unknown
    );
}

#[test]
fn an_unchecked_flag_stays_open_in_the_cluster_after_the_upgrade() {
    let mut upgrade = Upgrade::new(PLAIN, &[]);
    upgrade.helm.unchecked.push(UncheckedPart::Flag("--prune".to_owned()));
    let after = Invocation::default().apply(upgrade.into_cluster(), &[LINE.to_owned()], 0).unwrap();
    let open = Vec::from_iter(Gap::of_assumed_changes(&after).map(|it| (it.what, it.decisive)));
    assert_eq!(open, [("what Helm's --prune does".to_owned(), true)]);
}
