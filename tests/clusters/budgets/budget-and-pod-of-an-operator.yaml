# The operator owns the one-replica Deployment and its PDB, and never moves the pod. The drain hangs. Raise the replicas in the DatadogAgent, or delete the pod.
# https://github.com/DataDog/datadog-operator/issues/401
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  datadog/datadog-operator:
    on: [n2]
    selector: {app.kubernetes.io/name: datadog-operator}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: operator
      image: 'registry.example/operator:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    startup: 10
  datadog/datadog-cluster-agent:
    on: [n1]
    selector: {app.kubernetes.io/name: datadog-cluster-agent}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: cluster-agent
      image: 'registry.example/cluster-agent:1.0'
      ports: [{name: main, containerPort: 5005}]
      readinessProbe: {tcpSocket: {port: 5005}}
    startup: 10
    object: {metadata: {ownerReferences: [{apiVersion: datadoghq.com/v2alpha1, kind: DatadogAgent, name: datadog, controller: true}]}}
  datadog/datadog-agent:
    on: [n1, n2, n3]
    kind: DaemonSet
    selector: {app.kubernetes.io/name: datadog-agent}
    requests: {cpu: 100m, memory: 128Mi}
    container: {name: agent, image: 'registry.example/agent:1.0'}
    startup: 10
    object: {spec: {updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1, maxSurge: 0}}}}
    pod:
      metadata: {labels: {controller-revision-hash: cwlmjlt895}}
      spec:
        tolerations:
          - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}
          - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}
cases:
  budget and pod of an operator:
    ask: [drain-preflight, n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{pdb-blocks-drain: at-risk}, {single-replica: at-risk}]
    shows: [DatadogAgent, 2 replicas]
---
apiVersion: v1
kind: Service
metadata:
  name: datadog-cluster-agent
  namespace: datadog
  ownerReferences: [{apiVersion: datadoghq.com/v2alpha1, kind: DatadogAgent, name: datadog, controller: true}]
spec: {selector: {app.kubernetes.io/name: datadog-cluster-agent}, ports: [{name: main, port: 5005, targetPort: 5005}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: datadog-cluster-agent
  namespace: datadog
  generation: 1
  ownerReferences: [{apiVersion: datadoghq.com/v2alpha1, kind: DatadogAgent, name: datadog, controller: true}]
spec: {selector: {matchLabels: {app.kubernetes.io/name: datadog-cluster-agent}}, minAvailable: 1}
status: {observedGeneration: 1, expectedPods: 1, currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0}
