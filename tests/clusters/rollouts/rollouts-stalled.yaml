# Rollouts whose new pod fits on no node while the old pods are running.
nodes: [n1, n2]
run:
  app/web:
    on: [n1, n2]
    labels: {tier: web}
    spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {tier: web}}}]}}}
  app/crowded:
    on: [n1, ""]
    deployment: {spec: {replicas: 1}}
    each: [{}, {status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, message: "0/2 nodes are available: 2 Too many pods."}]}}]
  app/large:
    on: [n1]
    spec: {containers: [{name: main, resources: {requests: {cpu: 9}}}], nodeSelector: {kubernetes.io/hostname: n1}}
cases:
  a rollout stalls if its surge pod fits on no node:
    reports: ["https://github.com/pytorch/ci-infra/pull/984"]
    ask: [placement, -A]
    verdict: unsafe
    exit: 0
    findings: [rollout-stalls: at-risk]
    document:
      /findings/2/object: {kind: Deployment, namespace: app, name: crowded}
      /findings/2/evidence/0: "crowded-1-1: 0/2 nodes are available: 2 Too many pods."
      /findings/3/code: rollout-stalls
      /findings/3/object: {kind: Deployment, namespace: app, name: large}
      /findings/3/evidence/0: "n1: Insufficient cpu"
      /findings/4/code: rollout-stalls
      /findings/4/object: {kind: Deployment, namespace: app, name: web}
      /findings/4/certainty: certain
      /findings/4/evidence/0: "n1, n2: node(s) didn't match pod anti-affinity rules"
      /findings/5/code: surge-port-collision
      /findings/5/object: {kind: DaemonSet, namespace: app, name: agent}
      /findings/5/evidence/0: "binds 54323 (declared by container main)"
      /findings/6/severity: info
  no stalled rollout is reported if pods were not read:
    ask: [placement, -A]
    without: [Pod]
    verdict: unknown
    exit: 3
    notAssessed: [the files hold no pods]
    absent: [rollout-stalls]
---
# A DaemonSet whose surge pod needs the old pod's host port, and one that deletes the old pod first.
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: app}
spec:
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 2, maxUnavailable: 0}}
  selector: {matchLabels: {app: agent}}
  template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: main, ports: [{containerPort: 8080, hostPort: 54323}]}]}}
status: {desiredNumberScheduled: 2, numberReady: 2}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: patient, namespace: app}
spec:
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  selector: {matchLabels: {app: patient}}
  template: {metadata: {labels: {app: patient}}, spec: {containers: [{name: main, ports: [{containerPort: 8080, hostPort: 54324}]}]}}
status: {desiredNumberScheduled: 2, numberReady: 2}
