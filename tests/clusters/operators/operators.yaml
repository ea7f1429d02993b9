# Pods, workloads and PDBs of third-party operators. Each case has its own node.
nodes: [ring, front, owned, strange, single, primary, broker, machine, group, vault, inside, build, disk, empty, spare, other]
namespaces: [ring, front, strange, single, primary, kafka, vms, serving, vault, inside, builds, empty]
run:
  owned/web:
    on: [owned]
    deployment: {metadata: {ownerReferences: [{apiVersion: example.com/v1, kind: Ring, name: web, controller: true}]}}
  disk/csi-controller:
    on: [spare]
    unready: true
    spec: {containers: [{name: csi-attacher, args: [--csi-address=/csi/disks.example.com.sock]}]}
    pod: {status: {phase: Pending}}
  hooks/hooks: {on: [spare, other]}
cases:
  without its Service, a webhook may still reject evictions:
    {ask: [broker], without: [Service], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [rejects evictions]}
  an unread Service may select only the pod that an operator may not recreate:
    {ask: [front], without: [Service], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [selects only front-0]}
  the only pod of a custom resource is reported as a single replica:
    {ask: [ring], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk]}
  the last Ready backend of a Service is reported, although its owner has another pod:
    {ask: [front], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk]}
  the fix does not scale a Deployment that a custom resource owns:
    {ask: [owned], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], document: {/findings/0/remedy/text: drain when a short outage is acceptable}}
  an unknown operator may relax its PDB:
    ask: [strange]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{pdb-blocks-drain: at-risk}]
    document: {/drain/certainty: possible, /findings/0/remedy/command: kubectl edit ring.example.com/ring -n strange}
  a single CloudNativePG instance cannot switch over, so the fix scales the Cluster:
    ask: [single]
    reports: ["https://github.com/tuist/once/pull/221"]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pdb-blocks-drain: unsafe]
    document: {/drain/certainty: certain, /findings/0/remedy/command: kubectl scale clusters.postgresql.cnpg.io/orders -n single --replicas=2 --current-replicas=1}
  CloudNativePG switches over a primary that has a replica:
    ask: [primary]
    reports: ["https://github.com/cloudnative-pg/cloudnative-pg/issues/10103"]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [pdb-blocks-drain: at-risk]
    document: {/drain/certainty: possible}
  Strimzi rejects a broker's eviction, and the next drain succeeds:
    ask: [broker]
    reports: ["https://github.com/kubereboot/kured/issues/1269"]
    verdict: at-risk
    outcome: fails
    exit: 1
    findings: [webhook-blocks-eviction: at-risk]
    document: {/drain/certainty: possible}
  a virtual machine without a PDB may or may not migrate:
    {ask: [machine], verdict: at-risk, outcome: finishes, exit: 1, document: {/drain/certainty: possible}}
  evicting a LeaderWorkerSet worker restarts its group:
    {ask: [group], verdict: at-risk, outcome: finishes, exit: 1, document: {/findings/0/remedy/command: kubectl scale leaderworkerset/chat -n serving --replicas=2 --current-replicas=1}}
  a Vault server restarts sealed, so the next node has to wait:
    {ask: [vault], verdict: at-risk, outcome: finishes, exit: 1, document: {/after/nextNodeMayFollow: false}}
  a pod of a virtual cluster may be recreated:
    ask: [inside, --force]
    reports: ["https://github.com/loft-sh/vcluster/issues/273"]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/evictions/0/replacement/outcome: unknown}
  a Jenkins build pod is not recreated:
    ask: [build, --force]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{unmanaged-pod: at-risk}]
    document: {/evictions/0/replacement/outcome: none, /findings/0/remedy/command: kubectl cordon build}
  a volume stays attached if its attacher is not running:
    ask: [disk]
    reports: ["https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/315"]
    verdict: unsafe
    outcome: finishes
    exit: 1
    document: {/after/nextNodeMayFollow: false}
  an empty selector of v1beta1 selects nothing:
    {ask: [empty], verdict: safe, outcome: finishes, exit: 0, absent: [pdb-blocks-drain]}
---
apiVersion: v1
kind: Pod
metadata: {name: ring-0, namespace: ring, ownerReferences: [{apiVersion: example.com/v1, kind: Ring, name: ring, controller: true}]}
spec: {nodeName: ring, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: front-0
  namespace: front
  labels: {role: leader}
  ownerReferences: [{apiVersion: example.com/v1, kind: Ring, name: front, controller: true}]
spec: {nodeName: front, containers: [{name: main}]}
status: {phase: Running, podIP: 10.1.0.1, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: front-1
  namespace: front
  labels: {role: follower}
  ownerReferences: [{apiVersion: example.com/v1, kind: Ring, name: front, controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, podIP: 10.1.0.2, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: v1, kind: Service, metadata: {name: front, namespace: front}, spec: {selector: {role: leader}, ports: [{port: 80}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: ring-0
  namespace: strange
  labels: {app: ring}
  ownerReferences: [{apiVersion: example.com/v1, kind: Ring, name: ring, controller: true}]
spec: {nodeName: strange, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ring, namespace: strange, ownerReferences: [{apiVersion: example.com/v1, kind: Ring, name: ring, controller: true}]}
spec: {minAvailable: 1, selector: {matchLabels: {app: ring}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-1
  namespace: single
  labels: {cnpg.io/cluster: orders, cnpg.io/instanceRole: primary}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: orders, controller: true}]
spec: {nodeName: single, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders-primary
  namespace: single
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: orders, controller: true}]
spec: {minAvailable: 1, selector: {matchLabels: {cnpg.io/cluster: orders, cnpg.io/instanceRole: primary}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: bills-1
  namespace: primary
  labels: {cnpg.io/cluster: bills, cnpg.io/instanceRole: primary}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: bills, controller: true}]
spec: {nodeName: primary, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: bills-2
  namespace: primary
  labels: {cnpg.io/cluster: bills, cnpg.io/instanceRole: replica}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: bills, controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: bills-primary
  namespace: primary
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: bills, controller: true}]
spec: {minAvailable: 1, selector: {matchLabels: {cnpg.io/cluster: bills, cnpg.io/instanceRole: primary}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: events-0
  namespace: kafka
  labels: {strimzi.io/cluster: events, strimzi.io/kind: Kafka, strimzi.io/name: events-kafka}
  ownerReferences: [{apiVersion: core.strimzi.io/v1beta2, kind: StrimziPodSet, name: events-pool, controller: true}]
spec: {nodeName: broker, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: events-1
  namespace: kafka
  labels: {strimzi.io/cluster: events, strimzi.io/kind: Kafka, strimzi.io/name: events-kafka}
  ownerReferences: [{apiVersion: core.strimzi.io/v1beta2, kind: StrimziPodSet, name: events-pool, controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: virt-launcher-ledger-x7k2p
  namespace: vms
  labels: {kubevirt.io: virt-launcher}
  ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachineInstance, name: ledger, controller: true}]
spec: {nodeName: machine, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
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
  - name: virt-launcher-eviction-interceptor.kubevirt.io
    failurePolicy: Ignore
    clientConfig: {service: {namespace: hooks, name: hooks, port: 443}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods/eviction]}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: chat
  namespace: serving
  ownerReferences: [{apiVersion: leaderworkerset.x-k8s.io/v1, kind: LeaderWorkerSet, name: chat, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {index: '0'}}
  template: {metadata: {labels: {index: '0'}}, spec: {containers: [{name: main}]}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: chat-0, namespace: serving, ownerReferences: [{apiVersion: v1, kind: Pod, name: chat-0, controller: true}]}
spec:
  replicas: 1
  ordinals: {start: 1}
  selector: {matchLabels: {index: '1'}}
  template: {metadata: {labels: {index: '1'}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: chat-0
  namespace: serving
  labels: {index: '0', leaderworkerset.sigs.k8s.io/name: chat, leaderworkerset.sigs.k8s.io/group-index: '0'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: chat, controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: chat-0-1
  namespace: serving
  labels: {index: '1', leaderworkerset.sigs.k8s.io/name: chat, leaderworkerset.sigs.k8s.io/group-index: '0'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: chat-0, controller: true}]
spec: {nodeName: group, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: vault, namespace: vault}
spec:
  replicas: 3
  selector: {matchLabels: {component: server}}
  template: {metadata: {labels: {app.kubernetes.io/name: vault, component: server}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: vault-0
  namespace: vault
  labels: {app.kubernetes.io/name: vault, component: server}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: vault, controller: true}]
spec: {nodeName: vault, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: vault-1
  namespace: vault
  labels: {app.kubernetes.io/name: vault, component: server}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: vault, controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: vault-2
  namespace: vault
  labels: {app.kubernetes.io/name: vault, component: server}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: vault, controller: true}]
spec: {nodeName: other, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-x-default-x-dev
  namespace: inside
  labels: {vcluster.loft.sh/managed-by: dev}
  ownerReferences: [{apiVersion: v1, kind: Service, name: dev}]
spec: {nodeName: inside, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: agent-1, namespace: builds, labels: {jenkins/label: agent}}
spec: {nodeName: build, restartPolicy: Never, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: disk}
spec:
  replicas: 1
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main}]}}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}}]
---
apiVersion: v1
kind: Pod
metadata:
  name: db-0
  namespace: disk
  labels: {app: db}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true}]
spec: {nodeName: disk, containers: [{name: main}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-0, namespace: disk}, spec: {accessModes: [ReadWriteOnce], volumeName: pv-1}, status: {phase: Bound}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-1}
spec:
  accessModes: [ReadWriteOnce]
  csi: {driver: disks.example.com, volumeHandle: '1'}
  claimRef: {kind: PersistentVolumeClaim, namespace: disk, name: data-db-0}
status: {phase: Bound}
---
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: disks.example.com}, spec: {attachRequired: true}}
---
{apiVersion: storage.k8s.io/v1, kind: VolumeAttachment, metadata: {name: va-1}, spec: {attacher: disks.example.com, nodeName: disk, source: {persistentVolumeName: pv-1}}, status: {attached: true}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: disk}, spec: {drivers: [{name: disks.example.com, nodeID: disk}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: spare}, spec: {drivers: [{name: disks.example.com, nodeID: spare}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: other}, spec: {drivers: [{name: disks.example.com, nodeID: other}]}}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: shop, namespace: empty}
spec:
  replicas: 2
  selector: {matchLabels: {app: shop}}
  template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: shop-a
  namespace: empty
  labels: {app: shop}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: shop, controller: true}]
spec: {nodeName: empty, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: shop-b
  namespace: empty
  labels: {app: shop}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: shop, controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: policy/v1beta1, kind: PodDisruptionBudget, metadata: {name: all, namespace: empty}, spec: {minAvailable: 2, selector: {}}}
