# Operators run the rollouts of ranker, chat and kafka. The Deployment controller runs that of ui, whoever owns it.
nodes: [n1, n2, n3]
run:
  ml/ranker: {on: [n1, n2, n3], kind: ReplicaSet, owner: argoproj.io/v1alpha1/Rollout}
  lws/chat: {on: [n1, n2, n3], kind: StatefulSet, owner: leaderworkerset.x-k8s.io/v1/LeaderWorkerSet, labels: {leaderworkerset.sigs.k8s.io/name: chat}}
  queue/kafka: {on: [n1, n2, n3], kind: StatefulSet, owner: example.com/v1/Kafka, object: {spec: {updateStrategy: {type: OnDelete}}}}
  shop/ui: {on: [n1, n2, n3], owner: example.com/v1/Shop}
cases:
  a rollout that an operator runs is unknown, and the verdict stays:
    ask: [audit, -n, ml]
    verdict: safe
    exit: 0
    document: {/workloads/0/rollout: unknown}
    shows: ["Rollouts of ranker are not simulated"]
    hides: [rollout or failure of one node puts]
  the verdict is unknown if the user names that workload:
    {ask: [audit, replicaset/ranker], verdict: unknown, exit: 3, notAssessed: [the rollout of ranker]}
  a LeaderWorkerSet is not judged by its StatefulSet:
    {ask: [audit, -n, lws], verdict: safe, exit: 0, document: {/workloads/0/rollout: unknown}}
  an operator deletes the pods of its OnDelete StatefulSet:
    {ask: [audit, -n, queue], verdict: safe, exit: 0, document: {/workloads/0/rollout: unknown}}
  the rollout of an operator's Deployment is simulated:
    {ask: [audit, -n, shop], verdict: safe, exit: 0, document: {/workloads/0/rollout: safe}}
  rollout-preflight names the rollouts that it leaves out:
    {ask: [rollout-preflight, -A], verdict: safe, exit: 0, shows: ["an operator replaces their pods"]}
