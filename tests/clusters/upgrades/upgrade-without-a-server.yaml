# What the imitation of the API server must know about everyday changes. Helm 4 applies the workload `applied` on the server.
# Source: https://github.com/helm/helm/issues/31529.
nodes: [n1, n2]
run:
  shop/web: {on: [n1, n2], spec: {containers: [{name: main, image: "app:1"}]}}
  shop/applied:
    on: [n1, n2]
    spec: {containers: [{name: main, image: "app:1"}]}
    object: {metadata: {managedFields: [{manager: helm, operation: Apply, fieldsV1: {"f:spec": {"f:selector": {}, "f:template": {}}}}]}}
  shop/cache: {on: [n1, n2], spec: {containers: [{name: main, image: "app:1"}], volumes: [{name: tmp, emptyDir: {sizeLimit: 2Gi}}]}}
  shop/db:
    kind: StatefulSet
    on: [n1, n2]
    spec: {containers: [{name: main, image: "app:1"}]}
    object: {spec: {volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}
  shop/agent: {kind: DaemonSet, on: [], spec: {containers: [{name: main, image: "app:1"}], nodeSelector: {example.com/vendor: a}}}
  shop/proxy:
    on: [n1, n2, n1]
    spec: {containers: [{name: main, image: "app:1", volumeMounts: [{name: data, mountPath: /data}]}], volumes: [{name: data, emptyDir: {}}]}
  shop/redis:
    on: [n1, n2]
    spec: {containers: [{name: main, image: "redis:8", volumeMounts: [{name: data, mountPath: /data}]}], volumes: [{name: data, emptyDir: {}}]}
  shop/backup: {on: [n1], startup: 20, spec: {terminationGracePeriodSeconds: 3600}, object: {spec: {strategy: {type: Recreate}}}}
cases:
  Helm 4 applies a variable twice:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-variable-twice.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
    shows: ['env has "LOG" twice']
  Helm 4 applies a misspelled field:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-misspelled-field.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
    shows: [resources.limit]
  Helm 3 drops a misspelled field:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-misspelled-field-by-client.yaml]
    verdict: at-risk
    exit: 1
    findings: [change-not-simulated: at-risk]
    absent: [rollout-rejected]
  a DaemonSet without nodes has no rollout:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-daemon-set-without-nodes.yaml]
    verdict: safe
    exit: 0
    shows: [The rollout of web finishes, 1 workload has no pods]
  a chart writes its own restart time:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-own-restart-time.yaml]
    verdict: safe
    exit: 0
    shows: [The rollout of web finishes]
  a size in other units restarts nothing:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-other-units.yaml]
    verdict: safe
    exit: 0
    shows: [No workload restarts]
  a claim template gains a class:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-class-in-a-claim-template.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
  a new claim is provisioned immediately:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-claim-that-binds-immediately.yaml]
    verdict: safe
    exit: 0
    shows: [The rollout of web finishes]
  a manifest asks for fewer replicas:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-fewer-replicas.yaml]
    verdict: safe
    exit: 0
    shows: [proxy falls to 2 of 3 pods]
  the namespace is misspelled:
    ask: [rollout-preflight, -n, shpo, --with, tests/clusters/with/helm-new-workload.yaml]
    verdict: unknown
    exit: 3
    notAssessed: [which namespace]
  a proxy loses its scratch directory:
    ask: [rollout-preflight, -n, shop, --with, "kubectl rollout restart deploy/proxy"]
    verdict: safe
    exit: 0
    absent: [local-data]
  Redis loses its data in the same directory:
    ask: [rollout-preflight, -n, shop, --with, "kubectl rollout restart deploy/redis"]
    verdict: at-risk
    exit: 1
    findings: [{local-data: at-risk}]
  a grace period bounds the outage:
    ask: [rollout-preflight, -n, shop, --with, "kubectl rollout restart deploy/backup"]
    verdict: at-risk
    exit: 1
    findings: [{single-replica: at-risk}]
    shows: [if it uses its whole grace period]
  too many replicas are not simulated:
    ask: [rollout-preflight, -n, shop, --with, "kubectl scale deploy/web --replicas=2001"]
    exit: 2
    says: more than 2000 replicas
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: files.example.com}
