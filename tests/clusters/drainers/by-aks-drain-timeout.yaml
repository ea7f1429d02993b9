# The pod gets 4 h to finish its work on purpose, so a shorter grace period would end the work.
nodes: [s1, s2, w1, w2]
nodeFields:
  s1:
    labels: {kubernetes.azure.com/agentpool: system, agentpool: system, kubernetes.azure.com/cluster: rg}
    object: {spec: {providerID: 'azure:///s1'}}
  s2:
    labels: {kubernetes.azure.com/agentpool: system, agentpool: system, kubernetes.azure.com/cluster: rg}
    object: {spec: {providerID: 'azure:///s2'}}
  w1: {labels: {kubernetes.azure.com/agentpool: jobs, agentpool: jobs, kubernetes.azure.com/cluster: rg}, object: {spec: {providerID: 'azure:///w1'}}}
  w2: {labels: {kubernetes.azure.com/agentpool: jobs, agentpool: jobs, kubernetes.azure.com/cluster: rg}, object: {spec: {providerID: 'azure:///w2'}}}
run:
  science/fit:
    on: [w1]
    kind: Pod
    owner: batch/v1/Job
    requests: {cpu: '8'}
    container: {lifecycle: {preStop: {exec: {command: [/wait-until-done]}}}}
    spec: {restartPolicy: Never, terminationGracePeriodSeconds: 14400, nodeSelector: {agentpool: jobs}}
cases:
  the cure raises the drainer's timeout:
    ask: [drain-plan, -l, agentpool=jobs, --by, aks]
    verdict: at-risk
    outcome: fails
    exit: 1
    findings: [{stuck-terminating: at-risk}]
    shows: [--drain-timeout 270]
---
apiVersion: batch/v1
kind: Job
metadata: {name: fit, namespace: science}
spec:
  backoffLimit: 6
  completions: 1
  parallelism: 1
  selector: {matchLabels: {app: fit}}
  template:
    metadata: {labels: {app: fit}}
    spec:
      containers: [{name: main, resources: {requests: {cpu: '8'}}, lifecycle: {preStop: {exec: {command: [/wait-until-done]}}}}]
      restartPolicy: Never
      terminationGracePeriodSeconds: 14400
      nodeSelector: {agentpool: jobs}
status: {active: 1, ready: 1}
