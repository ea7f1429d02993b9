# Several installations, each in its own namespace. One is healthy, and the others have a few problems each.
nodes: [n1, n2, n3]
run:
  well/worker:
    on: [n1, n2, n3]
    labels: &worker {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator, helm.sh/chart: gpustack-operator-0.11.2, app.kubernetes.io/name: worker}
    spec: &apart
      containers: [{name: main, ports: [{name: https, containerPort: 31443}], readinessProbe: {httpGet: {port: https}}}]
      tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}]
      topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: worker}}}]
  well/kueue-controller-manager:
    on: [n1, n2, n3]
    labels: &kueue {app.kubernetes.io/name: kueue, app.kubernetes.io/instance: gpustack-operator, control-plane: controller-manager}
    spec: &queue
      containers: [{name: manager, ports: [{name: webhook, containerPort: 9443}], readinessProbe: {httpGet: {port: 8081}}}]
      topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: kueue-controller-manager}}}]
  well/node-feature-discovery-master:
    on: [n1, n2]
    labels: &master {app.kubernetes.io/name: node-feature-discovery, app.kubernetes.io/instance: gpustack-operator, role: master}
    spec:
      containers: [{name: master, args: [-enable-leader-election], readinessProbe: {httpGet: {port: 8080}}}]
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {role: master}}}]

  single/worker: {on: [n1], labels: *worker, spec: *apart}
  single/kueue-controller-manager: {on: [n2], labels: *kueue, spec: *queue}
  single/node-feature-discovery-gc:
    on: [n2]
    labels: {app.kubernetes.io/name: node-feature-discovery, app.kubernetes.io/instance: gpustack-operator, role: gc}

  crowded/worker:
    on: [n1, n1]
    labels: *worker
    spec:
      containers: [{name: main, readinessProbe: {httpGet: {port: 31443}}}]
  crowded/kueue-controller-manager: {on: [n1, n1, n2], labels: *kueue, spec: *queue}
  crowded/csi-s3-controller:
    on: [n1, n2, n3, n1]
    labels: {app: csi-s3-controller}
    deployment: {spec: {strategy: {type: Recreate}}}
    spec: {containers: [{name: csi-provisioner, args: [--leader-election]}]}

  careless/worker:
    on: [n1, n2]
    labels: *worker
    deployment: {spec: {strategy: {type: Recreate}}}
    spec:
      containers: [{name: main, args: [--kube-leader-election=false]}]
      tolerations: [{operator: Exists}]
      topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule}]
  careless/node-feature-discovery-master: {on: [n1, n2], labels: *master, spec: {containers: [{name: master, readinessProbe: {httpGet: {port: 8080}}}]}}

  broken/worker:
    on: [n1, n2, "", n3]
    labels: *worker
    spec: {containers: [{name: main, readinessProbe: {httpGet: {port: 31443}}}]}
    each:
      - status: {containerStatuses: [{name: main, state: {waiting: {reason: CrashLoopBackOff}}}], conditions: [{type: Ready, status: "False"}]}
      - status: {conditions: [{type: Ready, status: "False"}], containerStatuses: [{name: main, ready: false}]}
      - spec: {nodeName: ""}
        status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, message: "0/3 nodes are available: 3 Insufficient cpu."}]}
      - metadata: {deletionTimestamp: "2026-01-01T00:00:00Z"}
    deployment: {spec: {replicas: 5}}

  ports/worker: {on: [n1, n2, n3], labels: *worker, spec: *apart}
  ports/csi-nfs-controller:
    on: [n2, n2]
    labels: {app: csi-nfs-controller}
    spec: &nfs
      hostNetwork: true
      containers: [{name: csi-provisioner, args: [--leader-election]}, {name: liveness-probe, args: ["--http-endpoint=localhost:29652"]}]
    each: [{}, {status: {conditions: [{type: Ready, status: "False"}]}}]
  room/worker: {on: [n1, n2, n3], labels: *worker, spec: *apart}
  room/csi-nfs-controller:
    on: [n1]
    labels: {app: csi-nfs-controller}
    deployment: {spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}}
    spec:
      hostNetwork: true
      containers: [{name: csi-provisioner, args: [--leader-election]}, {name: liveness-probe, args: ["--http-endpoint=localhost:29999"]}]

  other/coredns: {on: [n1, n1]}
  other/cache-leader:
    on: [n1, n2, n3]
    labels: {app.kubernetes.io/part-of: gpustack-operator-worker}
    each: [{}, {status: {conditions: [{type: Ready, status: "False"}]}}, {status: {conditions: [{type: Ready, status: "False"}]}}]
  other/half: {on: [n1, n2], each: [{}, {status: {conditions: [{type: Ready, status: "False"}]}}]}

eachFlags: [--release, gpustack-operator, -n, crowded]
cases:
  a healthy installation has no findings:
    ask: [placement, -n, well, --fail-on, at-risk]
    verdict: safe
    exit: 0
    absent: [pdb-never-allows, replicas-not-ready, replicas-share-node, replicas-share-zone, below-ha-replicas, too-few-nodes, spread-without-selector, spread-not-enforced,
      spread-skewed, strategy-recreate, surge-port-collision, tolerates-everything, taint-not-tolerated, webhook-single-endpoint, leader-election-disabled, probe-missing]
    document:
      /components/0/name: worker
      /components/0/ready: 3
      /components/0/desired: 3
      /components/0/leaders: [worker-1-1]
      /components/0/replicas/1/leads: [worker.gpustack.ai]
      /components/0/replicas/1/state: ready
      /components/0/replicas/1/node: n2
      /components/0/replicas/1/zone: b
      /components/0/replicas/1/region: null
      /components/0/serves: [apiservice/v1.worker.gpustack.ai]
      /components/0/lossOfNode/0: {node: n1, left: 2, unserved: []}
      /components/0/lossOfZone/1: {zone: b, left: 1, unserved: []}
      /components/1/serves: [webhook/well-kueue]
      /components/2/name: node-feature-discovery-master
      /nodes/1/cordoned: false
      /nodes/1/components: [kueue-controller-manager, node-feature-discovery-master, worker]
      /daemonSets: [{name: csi-nfs-node, namespace: well, desired: 3, ready: 2}]
  single replicas are at-risk:
    ask: [placement, -n, single]
    verdict: unsafe
    exit: 0
    findings: [below-ha-replicas: at-risk, webhook-single-endpoint: at-risk]
    absent: [spread-not-enforced, replicas-share-node, replicas-not-ready]
    document:
      /components/0/lossOfNode: [{node: n1, left: 0, unserved: [], outage: {ends: automatic, certainty: certain, downtimeSeconds: {least: 340, most: 355}, cause: toleration}}]
      /components/1/lossOfNode: [{node: n2, left: 0, unserved: [webhook/single-kueue], outage: {ends: automatic, certainty: certain, downtimeSeconds: {least: 340, most: 355}, cause: toleration}}]
      /components/1/lossOfZone: [{zone: b, left: 0, unserved: [webhook/single-kueue]}]
      /findings/5/object: {kind: Service, namespace: single, name: webhook}
      /findings/5/remedy/valuesKey: "kueue.controllerManager.replicas: 3"
  single replicas fail --fail-on at-risk:
    ask: [placement, -n, single, --fail-on, at-risk]
    verdict: unsafe
    exit: 1
    findings: [below-ha-replicas: at-risk, webhook-single-endpoint: at-risk]
  the outage of a webhook fails --fail-on unsafe:
    ask: [placement, -n, single, --fail-on, unsafe]
    verdict: unsafe
    exit: 1
    findings: [below-ha-replicas: at-risk, webhook-single-endpoint: at-risk]
  accepted findings pass --fail-on at-risk:
    ask: [placement, -n, single, --fail-on, at-risk, --accept, below-ha-replicas, --accept, webhook-single-endpoint=single/webhook]
    verdict: safe
    exit: 0
    findings: [below-ha-replicas: at-risk]
  replicas that share a node are at-risk:
    ask: [placement, -n, crowded]
    verdict: at-risk
    exit: 0
    findings: [pdb-missing: at-risk, replicas-share-node: at-risk, spread-skewed: at-risk, strategy-recreate: at-risk, spread-not-enforced: info, too-few-nodes: info]
    absent: [below-ha-replicas, replicas-not-ready, spread-without-selector]
    document:
      /components/0/lossOfNode: [{node: n1, left: 0, unserved: [], outage: {ends: automatic, certainty: certain, downtimeSeconds: {least: 340, most: 355}, cause: toleration}}]
  ineffective or harmful settings are reported:
    ask: [placement, -n, careless]
    verdict: at-risk
    exit: 0
    findings: [spread-without-selector: at-risk, strategy-recreate: info, tolerates-everything: at-risk, leader-election-disabled: at-risk, probe-missing: info]
    absent: [taint-not-tolerated, below-ha-replicas, replicas-share-node, spread-skewed]
  each replica that is not running has a state and a reason:
    ask: [placement, -n, broken]
    verdict: unsafe
    exit: 0
    findings: [workload-down: unsafe]
    absent: [below-ha-replicas]
    document:
      /components/0/ready: 0
      /components/0/replicas/0/state: crash-loops
      /components/0/replicas/0/reason: "container main: CrashLoopBackOff"
      /components/0/replicas/1/state: not-ready
      /components/0/replicas/1/reason: container main is not ready
      /components/0/replicas/2/state: pending
      /components/0/replicas/2/node: null
      /components/0/replicas/2/reason: "0/3 nodes are available: 3 Insufficient cpu."
      /components/0/replicas/3/state: terminating
  a replica crash-loops if its host port is taken:
    ask: [placement, -n, ports]
    verdict: at-risk
    exit: 0
    findings: [replicas-not-ready: at-risk, surge-port-collision: at-risk, replicas-share-node: at-risk]
    document:
      /components/1/replicas/1/state: crash-loops
      /components/1/replicas/1/reason: port 29652 is taken by csi-nfs-controller-1-0
  a rollout without surge has no port collision:
    ask: [placement, -n, room]
    verdict: at-risk
    exit: 0
    findings: [below-ha-replicas: at-risk]
    absent: [surge-port-collision, strategy-recreate]
  "-A lists every workload":
    ask: [placement, -A, -n, well]
    verdict: unsafe
    exit: 0
    findings: [replicas-share-node, replicas-not-ready]
    document:
      /components/0/name: worker
      /components/0/namespace: well
  several installations are a usage error:
    ask: [placement]
    exit: 2
    says: "--release gpustack-operator -n well"
  a namespace without an installation lists its own workloads:
    ask: [placement, -n, other]
    verdict: at-risk
    exit: 0
    document: {/install: null, /components/0/namespace: other}
  the verdict is unknown without nodes:
    ask: [placement, -n, well]
    without: [Node]
    verdict: unknown
    exit: 3
    notAssessed: [nodes]
  the verdict is unknown without pods:
    ask: [placement, -n, well]
    without: [Pod]
    verdict: unknown
    exit: 3
    notAssessed: [pods]
  the verdict is unknown without webhook configurations:
    ask: [placement, -n, well]
    without: [MutatingWebhookConfiguration, ValidatingWebhookConfiguration]
    verdict: unknown
    exit: 3
    notAssessed: [webhookconfigurations]
  the verdict is unknown without Services:
    ask: [placement, -n, well]
    without: [Service]
    verdict: unknown
    exit: 3
    notAssessed: [services]
  the verdict is unknown without PDBs:
    ask: [placement, -n, well]
    without: [PodDisruptionBudget]
    verdict: unknown
    exit: 3
    notAssessed: [poddisruptionbudgets]
  the verdict stays safe without kinds that do not affect it:
    ask: [placement, -n, well]
    without: [Lease, CustomResourceDefinition, APIService, DaemonSet, ReplicaSet, StatefulSet]
    verdict: safe
    exit: 0
  unread Deployments are stated as an assumption:
    ask: [placement, -n, well]
    without: [Deployment]
    verdict: safe
    exit: 0
    assumed: [deployments]
---
apiVersion: v1
kind: Node
metadata: {name: n1, labels: {kubernetes.io/hostname: n1, topology.kubernetes.io/zone: a}}
spec: {}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: n2, labels: {kubernetes.io/hostname: n2, topology.kubernetes.io/zone: b}}
spec: {}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {kubernetes.io/hostname: n3, topology.kubernetes.io/zone: b}}
spec: {}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: v1, kind: Service, metadata: {name: worker, namespace: well}, spec: {selector: {app: worker}, ports: [{port: 443, targetPort: https}]}}
---
{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.worker.gpustack.ai}, spec: {group: worker.gpustack.ai, version: v1, service: {namespace: well, name: worker}}}
---
{apiVersion: v1, kind: Service, metadata: {name: webhook, namespace: well}, spec: {selector: {control-plane: controller-manager}, ports: [{port: 443, targetPort: webhook}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: well-kueue}
webhooks:
  - name: v.kb.io
    clientConfig: {service: {namespace: well, name: webhook}}
    rules: [{operations: [CREATE], apiGroups: [batch], apiVersions: [v1], resources: [jobs]}]
---
{apiVersion: v1, kind: Service, metadata: {name: webhook, namespace: single}, spec: {selector: {control-plane: controller-manager}, ports: [{port: 443, targetPort: webhook}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: single-kueue}
webhooks:
  - name: v.kb.io
    clientConfig: {service: {namespace: single, name: webhook}}
    rules: [{operations: [CREATE], apiGroups: [batch], apiVersions: [v1], resources: [jobs]}]
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: worker.gpustack.ai, namespace: well}, spec: {holderIdentity: worker-1-1_6f1a, leaseDurationSeconds: 15}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: csi-nfs-node, namespace: well}
spec: {template: {metadata: {labels: {app: csi-nfs-node}}}}
status: {desiredNumberScheduled: 3, numberReady: 2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: worker, namespace: well}
spec: {minAvailable: 2, selector: {matchLabels: {app: worker}}}
status: {disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: kueue, namespace: well}
spec: {minAvailable: 2, selector: {matchLabels: {app: kueue-controller-manager}}}
status: {disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3}
