# Each node runs a workload that shows one rule of a node failure.
nodes: [single, pair, quick, probed, forever, stateful, instant, majority, disk, forced, local, job, last-try, waiting-job, bare, spare]
run:
  app/single: {on: [single]}
  app/pair: {on: [pair, spare]}
  app/quick:
    on: [quick]
    spec: {tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}]}
  app/probed: {on: [probed], spec: {containers: [{name: main, readinessProbe: {tcpSocket: {port: 80}}}]}}
  app/forever: {on: [forever], spec: {tolerations: [{operator: Exists, effect: NoExecute}]}}
  app/disk: {on: [disk], spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: disk}}]}}
  app/forced: {on: [forced], spec: {terminationGracePeriodSeconds: 0, volumes: [{name: data, persistentVolumeClaim: {claimName: forced}}]}}
  app/local: {on: [local], spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: local}}]}}
cases:
  a single replica is replaced after the default timers:
    ask: [node-failure, single]
    verdict: at-risk
    exit: 1
    findings: [{failure-outage: at-risk}]
    document:
      /workloads/0/recovery: "automatic"
      /workloads/0/lowest: 0
      /workloads/0/after: {"least": 1, "most": 1}
      /workloads/0/recoverySeconds: {"least": 340, "most": 355}
      /timers/read: false
  an outage within the limit is an info:
    ask: [node-failure, single, --max-downtime, 6m]
    verdict: safe
    exit: 0
    findings: [{failure-outage: info}]
  an outage beyond the limit counts:
    ask: [node-failure, single, --max-downtime, 5m]
    verdict: at-risk
    exit: 1
    findings: [{failure-outage: at-risk}]
  the limit does not cover an unknown start-up behind a probe:
    ask: [node-failure, probed, --max-downtime, 1h]
    verdict: at-risk
    exit: 1
    findings: [{failure-outage: at-risk}]
    document:
      /workloads/0/includesStartup: false
  an accepted outage is safe:
    ask: [node-failure, single, --accept, failure-outage=app/single]
    verdict: safe
    exit: 0
    document:
      /findings/0/accepted: true
  a second replica on another node is safe:
    ask: [node-failure, pair]
    verdict: safe
    exit: 0
    document:
      /workloads/0/before: 2
      /workloads/0/lowest: 1
      /workloads/0/recovery: "automatic"
      /emergencySteps: []
  a short toleration shortens the outage:
    ask: [node-failure, quick]
    verdict: at-risk
    exit: 1
    findings: [failure-outage]
    document:
      /workloads/0/recoverySeconds: {"least": 70, "most": 85}
  two nodes of a zone are tainted one after the other:
    ask: [node-failure, single, quick]
    verdict: at-risk
    exit: 1
    findings: [failure-outage]
    document:
      /workloads/0/name: "single"
      /workloads/0/recoverySeconds: {"least": 340, "most": 365}
  a pod that tolerates every taint has to be deleted:
    ask: [node-failure, forever]
    verdict: unsafe
    exit: 1
    findings: [{failure-stays-down: unsafe}]
    document:
      /workloads/0/recovery: "manual"
      /workloads/0/cause: "tolerates-failure"
      /emergencySteps/2: "kubectl delete pod forever-1-0 -n app --wait=false --ignore-not-found"
  a StatefulSet waits for the taint, whatever the limit:
    ask: [node-failure, stateful, --max-downtime, 1h]
    verdict: unsafe
    exit: 1
    findings: [{failure-stays-down: unsafe}]
    shows: [then taint it out-of-service]
    hides: ["`node-failure"]
    document:
      /workloads/0/recovery: "manual"
      /workloads/0/cause: "terminating"
      /workloads/0/after: {"least": 0, "most": 0}
      /emergencySteps/0: "# first make sure that stateful is powered off, or two pods may write to one disk"
      /emergencySteps/1: "kubectl taint node stateful node.kubernetes.io/out-of-service=nodeshutdown:NoExecute --overwrite"
      /emergencySteps/2: null
  a StatefulSet without a grace period recovers:
    ask: [node-failure, instant]
    verdict: at-risk
    exit: 1
    findings: [failure-outage]
    document:
      /workloads/0/recovery: "automatic"
  the failure of two of three members loses the quorum:
    ask: [node-failure, majority]
    verdict: at-risk
    exit: 1
    findings: [{quorum-lost: at-risk}]
    document:
      /workloads/0/lowest: 1
      /workloads/0/recovery: "manual"
  an attached volume waits for the taint:
    ask: [node-failure, disk]
    verdict: unsafe
    exit: 1
    findings: [failure-stays-down]
    document:
      /workloads/0/recovery: "manual"
      /workloads/0/cause: "volume-attached"
  the volume of a removed pod is detached after six minutes:
    ask: [node-failure, forced]
    verdict: at-risk
    exit: 1
    findings: [failure-outage]
    document:
      /workloads/0/recoverySeconds: {"least": 700, "most": 715}
      /workloads/0/cause: "volume-attached"
  a local volume needs its node:
    ask: [node-failure, local]
    verdict: unsafe
    exit: 1
    findings: [failure-stays-down]
    document:
      /workloads/0/recovery: "node-returns"
      /workloads/0/cause: "volume-pinned"
      /emergencySteps: []
  a Job starts over:
    ask: [node-failure, job]
    verdict: safe
    exit: 0
    findings: [{job-interrupted: info}]
    document:
      /workloads/0/recoverySeconds: {"least": 340, "most": 365}
  a Job without retries fails:
    ask: [node-failure, last-try]
    verdict: at-risk
    exit: 1
    findings: [{job-interrupted: at-risk}]
    document:
      /workloads/0/cause: "job-fails"
  a Job that waits for the phase Failed stops:
    ask: [node-failure, waiting-job]
    verdict: unsafe
    exit: 1
    findings: [failure-stays-down]
    document:
      /workloads/0/recovery: "manual"
  a pod without a controller is lost:
    ask: [node-failure, bare]
    verdict: at-risk
    exit: 1
    findings: [unmanaged-pod]
    document:
      /workloads/0/cause: "not-recreated"
  unread volumes are not called safe:
    ask: [node-failure, disk, --max-downtime, 1h]
    verdict: unknown
    exit: 3
    findings: [not-assessed]
    without: [PersistentVolume]
  each node is ranked by its harm:
    ask: [node-failure, --each]
    verdict: unsafe
    exit: 1
    findings: [failure-stays-down]
    document:
      /failures/0/nodes: ["disk"]
      /failures/0/workloads/0/recovery: "manual"
      /failures/15/verdict: "safe"
  zones need labels:
    ask: [node-failure, --each-zone]
    exit: 2
    says: no zone label
  a node is required:
    ask: [node-failure]
    exit: 2
    says: no node given
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: stateful, namespace: app}
spec: {replicas: 1, selector: {matchLabels: {app: stateful}}, template: {metadata: {labels: {app: stateful}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: stateful-0, namespace: app, labels: {app: stateful}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: stateful, uid: "", controller: true}]}
spec: {nodeName: stateful, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: instant, namespace: app}
spec: {replicas: 1, selector: {matchLabels: {app: instant}}, template: {metadata: {labels: {app: instant}}, spec: {containers: [{name: main}], terminationGracePeriodSeconds: 0}}}
---
apiVersion: v1
kind: Pod
metadata: {name: instant-0, namespace: app, labels: {app: instant}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: instant, uid: "", controller: true}]}
spec: {nodeName: instant, containers: [{name: main}], terminationGracePeriodSeconds: 0}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: majority, namespace: app}
spec: {replicas: 3, selector: {matchLabels: {app: majority}}, template: {metadata: {labels: {app: majority}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: majority-0, namespace: app, labels: {app: majority}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: majority, uid: "", controller: true}]}
spec: {nodeName: majority, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: majority-1, namespace: app, labels: {app: majority}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: majority, uid: "", controller: true}]}
spec: {nodeName: majority, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: majority-2, namespace: app, labels: {app: majority}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: majority, uid: "", controller: true}]}
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: disk, namespace: app, annotations: {pv.kubernetes.io/bind-completed: "yes"}}
spec: {accessModes: [ReadWriteOnce], volumeName: disk}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec: {accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: disk}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: forced, namespace: app, annotations: {pv.kubernetes.io/bind-completed: "yes"}}
spec: {accessModes: [ReadWriteOnce], volumeName: forced}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: forced}
spec: {accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: forced}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: local, namespace: app, annotations: {pv.kubernetes.io/bind-completed: "yes"}}
spec: {accessModes: [ReadWriteOnce], volumeName: local}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: local}
spec: {accessModes: [ReadWriteOnce], local: {path: /data}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [local]}]}]}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: job, namespace: app}
spec: {template: {metadata: {labels: {app: job}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: job-x, namespace: app, labels: {app: job}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: job, uid: "", controller: true}]}
spec: {nodeName: job, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: last-try, namespace: app}
spec: {backoffLimit: 0, template: {metadata: {labels: {app: last-try}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: last-try-x, namespace: app, labels: {app: last-try}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: last-try, uid: "", controller: true}]}
spec: {nodeName: last-try, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: waiting-job, namespace: app}
spec: {podReplacementPolicy: Failed, template: {metadata: {labels: {app: waiting-job}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: waiting-job-x, namespace: app, labels: {app: waiting-job}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: waiting-job, uid: "", controller: true}]}
spec: {nodeName: waiting-job, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: bare, namespace: app, labels: {app: bare}}
spec: {nodeName: bare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
