# Operator pods that are exceptions to their operator's rule, and objects synced from git. Each case has its own node.
nodes: [topic, broker, share, disk, head, tasks, bucket, git, spare, other]
namespaces: [kafka, storage, vms, ray, ci, mounts]
run:
  hooks/hooks: {on: [spare, other]}
  shop/web:
    on: [git]
    deployment: {metadata: {annotations: {argocd.argoproj.io/tracking-id: "shop:apps/Deployment:shop/web"}}}
cases:
  the audit grades a pod that owns another pod:
    {ask: [audit, pod/virt-launcher-files-x7k2m, -n, vms], verdict: at-risk, exit: 1, document: {/workloads/0/nodeFailure: at-risk}}
  Strimzi's drain cleaner allows the eviction of a pod that is not a broker:
    {ask: [topic], verdict: safe, outcome: finishes, exit: 0, absent: [webhook-blocks-eviction]}
  Strimzi's drain cleaner rejects the eviction of a broker:
    {ask: [broker], verdict: at-risk, outcome: fails, exit: 1, findings: [webhook-blocks-eviction: at-risk]}
  Longhorn recreates a share manager on another node:
    {ask: [share], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], document: {/evictions/0/replacement/outcome: lands}}
  a hot-plugged disk's pod is evicted before its VM has migrated:
    ask: [disk]
    reports: ["https://github.com/kubevirt/kubevirt/issues/13523"]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document: {/findings/0/remedy/command: "kubectl drain disk --ignore-daemonsets --delete-emptydir-data '--pod-selector=kubevirt.io!=hotplug-disk'"}
  evicting a Ray head interrupts its jobs, although its workers stay:
    {ask: [head], verdict: at-risk, outcome: finishes, exit: 1, findings: [job-interrupted: at-risk], document: {/drain/certainty: certain}}
  Tekton's affinity assistant is not scaled:
    ask: [tasks]
    reports: ["https://github.com/tektoncd/pipeline/issues/6586"]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document: {/findings/0/remedy/command: null}
  a CSI driver's mount pod needs --force, and the driver recreates it:
    ask: [bucket]
    reports: ["https://github.com/awslabs/mountpoint-s3-csi-driver/issues/607"]
    verdict: unsafe
    outcome: refused
    exit: 1
    document: {/findings/0/remedy/text: "add --force: Mountpoint for S3 makes others in their place"}
  evicting a mount pod with --force is safe:
    {ask: [bucket, --force], verdict: safe, outcome: finishes, exit: 0, findings: [unmanaged-pod: info]}
  a workload that Argo CD syncs is restarted, which git does not revert:
    ask: [git, --timeout=1h]
    reports: ["https://github.com/kube-green/kube-green/issues/259"]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document:
      /findings/0/remedy/text: "restart web on another node"
      /findings/0/consequence: "kubectl drain stops after 1h. git stays cordoned, and web-1-0 keeps running on it"
---
{apiVersion: v1, kind: Service, metadata: {name: hooks, namespace: hooks}, spec: {selector: {app: hooks}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: evictions}
webhooks:
  - name: strimzi-drain-cleaner.strimzi.io
    failurePolicy: Ignore
    clientConfig: {service: {namespace: hooks, name: hooks, port: 443}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods/eviction]}]
---
apiVersion: v1
kind: Pod
metadata:
  name: events-exporter-0
  namespace: kafka
  labels: {strimzi.io/cluster: events, strimzi.io/kind: Kafka, strimzi.io/name: events-kafka-exporter}
  ownerReferences: [{apiVersion: core.strimzi.io/v1beta2, kind: StrimziPodSet, name: events, controller: true}]
spec: {nodeName: topic, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: events-0
  namespace: kafka
  labels: {strimzi.io/cluster: events, strimzi.io/kind: Kafka, strimzi.io/name: events-kafka}
  ownerReferences: [{apiVersion: core.strimzi.io/v1beta2, kind: StrimziPodSet, name: events, controller: true}]
spec: {nodeName: broker, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: events-1
  namespace: kafka
  labels: {strimzi.io/cluster: events, strimzi.io/kind: Kafka, strimzi.io/name: events-kafka}
  ownerReferences: [{apiVersion: core.strimzi.io/v1beta2, kind: StrimziPodSet, name: events, controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: share-manager-pvc-1
  namespace: storage
  labels: {longhorn.io/component: share-manager}
  ownerReferences: [{apiVersion: longhorn.io/v1beta2, kind: ShareManager, name: pvc-1, controller: true}]
spec: {nodeName: share, restartPolicy: Never, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: virt-launcher-files-x7k2m
  namespace: vms
  uid: machine
  labels: {kubevirt.io: virt-launcher}
  ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachineInstance, name: files, controller: true}]
spec: {nodeName: spare, restartPolicy: Never, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: hp-volume-4vq8d
  namespace: vms
  labels: {kubevirt.io: hotplug-disk}
  ownerReferences: [{apiVersion: v1, kind: Pod, name: virt-launcher-files-x7k2m, uid: machine, controller: true}]
spec: {nodeName: disk, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: train-head
  namespace: ray
  labels: {ray.io/node-type: head}
  ownerReferences: [{apiVersion: ray.io/v1, kind: RayCluster, name: train, controller: true}]
spec: {nodeName: head, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: train-worker
  namespace: ray
  labels: {ray.io/node-type: worker}
  ownerReferences: [{apiVersion: ray.io/v1, kind: RayCluster, name: train, controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: affinity-assistant-3f1c
  namespace: ci
  ownerReferences: [{apiVersion: tekton.dev/v1, kind: PipelineRun, name: build, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: assistant}}
  template: {metadata: {labels: {app: assistant, app.kubernetes.io/component: affinity-assistant}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: affinity-assistant-3f1c-0
  namespace: ci
  labels: {app: assistant, app.kubernetes.io/component: affinity-assistant}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: affinity-assistant-3f1c, controller: true}]
spec: {nodeName: tasks, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: mp-c8c15, namespace: mounts, labels: {s3.csi.aws.com/mountpoint-version: 1.22.0}}
spec: {nodeName: bucket, restartPolicy: OnFailure, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web, namespace: shop}, spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}}
