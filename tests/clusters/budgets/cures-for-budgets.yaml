# Sources: https://kubernetes.io/docs/tasks/run-application/configure-pdb; strimzi/strimzi-kafka-operator KafkaAvailability.java.
nodes: [n1, n2, n3, n4, n5, n6]
run:
  search/index: {kind: StatefulSet, on: [n1, n2, n3], budget: {maxUnavailable: 0}}
  shop/web: {on: [n1, n2], budget: {minAvailable: 2}}
  mq/bus-kafka:
    kind: Pod
    on: [n4, n5, n6]
    owner: core.strimzi.io/v1beta2/StrimziPodSet
    labels: {strimzi.io/cluster: bus, strimzi.io/kind: Kafka, strimzi.io/name: bus-kafka}
    each: [{status: {conditions: [{type: Ready, status: "False"}]}}]
cases:
  the PDB of a StatefulSet is loosened:
    ask: [audit, -n, search]
    verdict: unsafe
    exit: 1
    document: {/risks/0/cause: pdb-blocks-drain, /risks/0/cure/kind: proven}
    shows: [kubectl patch pdb index -n search]
  an integer minimum gets another replica in the audit:
    {ask: [audit, -n, shop], verdict: unsafe, exit: 1, document: {/risks/0/cause: pdb-blocks-drain}, shows: [kubectl scale deployment/web -n shop --replicas=3]}
  the audit's gate sees the blocked drain:
    {ask: [audit, -n, shop, --fail-on, blocked], verdict: unsafe, exit: 1, findings: [pdb-blocks-drain]}
  pdb advises the same replica:
    {ask: [pdb, -n, shop], verdict: unsafe, exit: 0, findings: [pdb-never-allows], shows: [kubectl scale deployment/web -n shop --replicas=3]}
  a broker that is down is repaired before another restarts:
    {ask: [n6], verdict: unsafe, outcome: hangs, exit: 1, document: {/risks/0/cause: pdb-blocks-drain}, shows: [repair bus-kafka-0], hides: [manual-rolling-update]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: bus-kafka
  namespace: mq
  ownerReferences: [{apiVersion: kafka.strimzi.io/v1beta2, kind: Kafka, name: bus, controller: true}]
spec: {minAvailable: 2, selector: {matchLabels: {strimzi.io/name: bus-kafka}}}
status: {currentHealthy: 2, desiredHealthy: 2, disruptionsAllowed: 0, expectedPods: 3}
