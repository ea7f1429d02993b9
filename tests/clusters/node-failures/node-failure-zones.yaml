# A failed Node and its Terminating pods still count for the scheduler, and zones limit evictions.
nodes: []
run:
  app/a1: {on: [a1]}
  app/a2: {on: [a2]}
  app/a3: {on: [a3]}
  app/two: {on: [a1, a2]}
  app/spread:
    on: [b1, c1]
    spec:
      nodeSelector: {pool: one}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {matchLabels: {app: spread}}
  app/honoring:
    on: [b2, c2]
    spec:
      nodeSelector: {pool: two}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {matchLabels: {app: honoring}}
          nodeTaintsPolicy: Honor
  app/apart:
    on: [a4]
    spec:
      nodeSelector: {topology.kubernetes.io/zone: a}
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: apart}}}]}}
cases:
  a spread constraint counts the failed node until it is deleted:
    ask: [node-failure, b1]
    verdict: at-risk
    exit: 1
    findings: [{failure-fewer-replicas: at-risk}]
    document:
      /workloads/0/recovery: "manual"
      /workloads/0/cause: "spread"
      /workloads/0/after: {"least": 1, "most": 1}
      /emergencySteps/2: "kubectl delete node b1"
      /findings/0/remedy/command: kubectl scale deployment/spread -n app --replicas=3 --current-replicas=2
  a spread constraint that honors taints ignores the failed node:
    ask: [node-failure, b2]
    verdict: safe
    exit: 0
    document:
      /workloads/0/recovery: "automatic"
  anti-affinity counts the Terminating pod:
    ask: [node-failure, a4]
    verdict: unsafe
    exit: 1
    findings: [failure-stays-down]
    document:
      /workloads/0/recovery: "manual"
      /workloads/0/cause: "unschedulable"
  evictions pause if most of a zone fails:
    ask: [node-failure, a1, a2, a3]
    verdict: unsafe
    exit: 1
    findings: [failure-stays-down]
    document:
      /workloads/0/recovery: "manual"
      /workloads/0/cause: "evictions-paused"
      /workloads/0/certainty: "possible"
      /workloads/0/after: {"least": 0, "most": 1}
      /workloads/3/after: {"least": 0, "most": 2}
  evictions go on if all of a zone fails:
    ask: [node-failure, -l, topology.kubernetes.io/zone=a]
    verdict: unsafe
    exit: 1
    findings: [failure-outage]
    document:
      /workloads/0/name: "apart"
      /workloads/0/recovery: "node-returns"
      /workloads/1/recoverySeconds: {"least": 340, "most": 395}
  each zone is ranked by its harm:
    ask: [node-failure, --each-zone]
    verdict: unsafe
    exit: 1
    findings: [failure-stays-down]
    document:
      /failures/0/zone: "a"
      /failures/1/verdict: "at-risk"
      /failures/2/nodes: ["c1", "c2"]
---
apiVersion: v1
kind: Node
metadata: {name: a1, labels: {kubernetes.io/hostname: a1, topology.kubernetes.io/zone: a}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: a2, labels: {kubernetes.io/hostname: a2, topology.kubernetes.io/zone: a}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: a3, labels: {kubernetes.io/hostname: a3, topology.kubernetes.io/zone: a}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: a4, labels: {kubernetes.io/hostname: a4, topology.kubernetes.io/zone: a}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: a5, labels: {kubernetes.io/hostname: a5, topology.kubernetes.io/zone: a}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: b1, labels: {kubernetes.io/hostname: b1, topology.kubernetes.io/zone: b, pool: one}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: b2, labels: {kubernetes.io/hostname: b2, topology.kubernetes.io/zone: b, pool: two}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: c1, labels: {kubernetes.io/hostname: c1, topology.kubernetes.io/zone: c, pool: one}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: c2, labels: {kubernetes.io/hostname: c2, topology.kubernetes.io/zone: c, pool: two}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
