# Pods that look lost or stuck, but that their operator takes care of.
nodes: [broker, unlabeled, guard, impostor, spare]
namespaces: [kafka, openshift-etcd, app]
run:
  kafka/cleaner: {on: [spare]}
cases:
  Strimzi's drain cleaner moves a broker that its PDB never releases:
    ask: [broker]
    verdict: at-risk
    outcome: fails
    exit: 1
    findings: [webhook-blocks-eviction: at-risk]
    absent: [pdb-blocks-drain]
  the broker is recognized by its cluster and name:
    ask: [unlabeled]
    verdict: at-risk
    outcome: fails
    exit: 1
    findings: [webhook-blocks-eviction: at-risk]
    absent: [pdb-blocks-drain]
  OpenShift recreates a guard pod after the uncordon:
    ask: [guard, --force]
    verdict: safe
    outcome: finishes
    exit: 0
    absent: [unmanaged-pod]
  kubectl still needs --force for a guard pod:
    ask: [guard]
    verdict: unsafe
    outcome: refused
    exit: 1
    findings: [drain-refused]
    document:
      /ways/0/downtime: []
      /ways/0/verdict: safe
  a pod with the same label in another namespace is lost:
    ask: [impostor, --force]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [unmanaged-pod: at-risk]
    document:
      /findings/0/certainty: certain
---
apiVersion: v1
kind: Pod
metadata:
  name: events-0
  namespace: kafka
  labels: {strimzi.io/cluster: events, strimzi.io/kind: Kafka, strimzi.io/name: events-kafka}
  ownerReferences: [{apiVersion: core.strimzi.io/v1beta2, kind: StrimziPodSet, name: events-kafka, uid: '', controller: true}]
spec: {nodeName: broker, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: events-1
  namespace: kafka
  labels: {strimzi.io/cluster: events, strimzi.io/kind: Kafka, strimzi.io/name: events-kafka}
  ownerReferences: [{apiVersion: core.strimzi.io/v1beta2, kind: StrimziPodSet, name: events-kafka, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: events-2
  namespace: kafka
  labels: {strimzi.io/cluster: events, strimzi.io/kind: Kafka, strimzi.io/name: events-kafka}
  ownerReferences: [{apiVersion: core.strimzi.io/v1beta2, kind: StrimziPodSet, name: events-kafka, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: events-kafka
  namespace: kafka
  ownerReferences: [{apiVersion: kafka.strimzi.io/v1beta2, kind: Kafka, name: events, uid: '', controller: true}]
spec: {minAvailable: 3, selector: {matchLabels: {strimzi.io/name: events-kafka}}}
status: {currentHealthy: 3, desiredHealthy: 3, expectedPods: 3, disruptionsAllowed: 0}
---
apiVersion: v1
kind: Pod
metadata:
  name: logs-0
  namespace: kafka
  labels: {strimzi.io/cluster: logs, strimzi.io/name: logs-kafka}
  ownerReferences: [{apiVersion: core.strimzi.io/v1beta2, kind: StrimziPodSet, name: logs-kafka, uid: '', controller: true}]
spec: {nodeName: unlabeled, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: logs-1
  namespace: kafka
  labels: {strimzi.io/cluster: logs, strimzi.io/name: logs-kafka}
  ownerReferences: [{apiVersion: core.strimzi.io/v1beta2, kind: StrimziPodSet, name: logs-kafka, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: logs-2
  namespace: kafka
  labels: {strimzi.io/cluster: logs, strimzi.io/name: logs-kafka}
  ownerReferences: [{apiVersion: core.strimzi.io/v1beta2, kind: StrimziPodSet, name: logs-kafka, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: logs-kafka
  namespace: kafka
  ownerReferences: [{apiVersion: kafka.strimzi.io/v1beta2, kind: Kafka, name: logs, uid: '', controller: true}]
spec: {minAvailable: 3, selector: {matchLabels: {strimzi.io/name: logs-kafka}}}
status: {currentHealthy: 3, desiredHealthy: 3, expectedPods: 3, disruptionsAllowed: 0}
---
{apiVersion: v1, kind: Service, metadata: {name: cleaner, namespace: kafka}, spec: {selector: {app: cleaner}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: strimzi-drain-cleaner}
webhooks:
  - name: strimzi-drain-cleaner.strimzi.io
    failurePolicy: Ignore
    clientConfig: {service: {name: cleaner, namespace: kafka}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kafka}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods/eviction]}]
---
apiVersion: v1
kind: Pod
metadata: {name: etcd-guard-guard, namespace: openshift-etcd, labels: {app: guard}}
spec: {nodeName: guard, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: guard, namespace: app, labels: {app: guard}}
spec: {nodeName: impostor, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
