# Reasons why a replacement differs from the old pod or cannot run on another node. Each case has its own node, and n4 has little free
# capacity.
nodes: [n1, n2, n3]
run:
  features/web:
    on: [n1]
    spec: {containers: [{name: main, restartPolicy: Never, restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In, values: [42]}}]}]}
  images/web:
    on: [n2]
    spec: {containers: [{name: main, imagePullPolicy: Never}]}
  images/elsewhere:
    on: [n5, n1, n2, n3, n4]
    spec: {containers: [{name: main, imagePullPolicy: Never}]}
  resized/web:
    on: [n3]
    spec: {nodeSelector: {room: little}, containers: [{name: main, resources: {requests: {cpu: 4}}}]}
  resized/large:
    on: [n4]
    spec: {resources: {requests: {cpu: 2}}, containers: [{name: main}]}
    pod: {status: {resources: {requests: {cpu: 8}}, allocatedResources: {cpu: 8}}}
cases:
  no other node declares a feature that the pod needs:
    ask: [n1]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [replacement-pending: unsafe]
  an image that is never pulled may exist only on the drained node:
    ask: [n2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-not-running: at-risk]
    document: {/findings/0/certainty: possible}
  an image that is never pulled exists on the nodes of other replicas:
    {ask: [n5], verdict: safe, outcome: finishes, exit: 0, absent: [replacement-not-running, replacement-pending]}
  a pod that is resized down in place keeps its allocation until the resize completes:
    {ask: [n3], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe]}
---
apiVersion: v1
kind: Node
metadata: {name: n4, labels: {kubernetes.io/hostname: n4, room: little}}
status: {allocatable: {cpu: "9", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n5, labels: {kubernetes.io/hostname: n5}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}], declaredFeatures: [Another]}
