# only the configuration changes, and with it a checksum in the template of a finished Job. That template is immutable, so the upgrade fails.
# https://github.com/sapcc/helm-charts/pull/8366
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  img/api:
    on: [n2, n1]
    selector: {app.kubernetes.io/name: api}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: api
      image: 'registry.example/api:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    startup: 10
    object:
      metadata:
        labels: {app.kubernetes.io/name: api, app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: img, meta.helm.sh/release-namespace: img}
cases:
  checksum in a finished job:
    ask: [rollout-preflight, -n, img, --with, tests/clusters/with/checksum-in-a-finished-job.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: api-migration
  namespace: img
  generation: 1
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: img, meta.helm.sh/release-namespace: img}
spec:
  backoffLimit: 3
  template:
    metadata:
      labels:
        app.kubernetes.io/name: api-migration
        batch.kubernetes.io/controller-uid: 74ddaa18-74f6-4cee-8188-03bd2b0d264b
        batch.kubernetes.io/job-name: api-migration
        controller-uid: 74ddaa18-74f6-4cee-8188-03bd2b0d264b
        job-name: api-migration
      annotations: {checksum/config: 1111aaaa}
    spec:
      containers: [{name: migrate, image: 'registry.example/migrate:1.0', resources: {requests: {cpu: 100m, memory: 128Mi}}}]
      restartPolicy: Never
  completions: 1
  parallelism: 1
  selector: {matchLabels: {batch.kubernetes.io/controller-uid: 74ddaa18-74f6-4cee-8188-03bd2b0d264b}}
status:
  succeeded: 1
  startTime: '2026-12-01T08:00:00Z'
  completionTime: '2026-12-01T08:00:30Z'
  conditions: [{type: SuccessCriteriaMet, status: 'True'}, {type: Complete, status: 'True'}]
---
apiVersion: v1
kind: Pod
metadata:
  name: api-migration-59pt2
  namespace: img
  labels:
    app.kubernetes.io/name: api-migration
    batch.kubernetes.io/controller-uid: 74ddaa18-74f6-4cee-8188-03bd2b0d264b
    batch.kubernetes.io/job-name: api-migration
    controller-uid: 74ddaa18-74f6-4cee-8188-03bd2b0d264b
    job-name: api-migration
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: api-migration, controller: true}]
  annotations: {checksum/config: 1111aaaa}
spec:
  containers: [{name: migrate, image: 'registry.example/migrate:1.0', resources: {requests: {cpu: 100m, memory: 128Mi}}}]
  restartPolicy: Never
  nodeName: n3
status:
  phase: Succeeded
  conditions:
    - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T08:00:00Z'}
    - {type: Ready, status: 'False', lastTransitionTime: '2026-12-01T08:00:10Z'}
  containerStatuses: [{name: migrate, ready: false, restartCount: 0, state: {terminated: {exitCode: 0, reason: Completed}}}]
