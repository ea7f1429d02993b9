# Workloads without PVCs that mount hostPath directories.
nodes: [n1, n2, n3, n4, n5]
run:
  app/cache: {on: [n5, n4], spec: {volumes: [{name: cache, hostPath: {path: /data/cache}}]}}
cases:
  the hostPath data of a StatefulSet stays on the drained node:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [local-data: at-risk]}
  hostPath data is lost if the node is replaced:
    {ask: [n1, --by, eks], verdict: at-risk, outcome: finishes, exit: 1, findings: [local-data: at-risk]}
  the hostPath data of a Deployment is only an info:
    {ask: [n5], verdict: safe, outcome: finishes, exit: 0, findings: [local-data: info]}
  system files and sockets do not count as data:
    {ask: [n3], verdict: safe, outcome: finishes, exit: 0, absent: [local-data]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: app}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main}], volumes: [{name: data, hostPath: {path: /var/lib/db}}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: db-0, namespace: app, labels: {app: db}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: "", controller: true}]}
spec: {nodeName: n1, containers: [{name: main}], volumes: [{name: data, hostPath: {path: /var/lib/db}}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: db-1, namespace: app, labels: {app: db}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: "", controller: true}]}
spec: {nodeName: n2, containers: [{name: main}], volumes: [{name: data, hostPath: {path: /var/lib/db}}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: clock, namespace: app}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: clock}}
  template:
    metadata: {labels: {app: clock}}
    spec:
      containers: [{name: main}]
      volumes: [{name: time, hostPath: {path: /etc/localtime}}, {name: agent, hostPath: {path: /opt/agent.sock, type: Socket}}]
---
apiVersion: v1
kind: Pod
metadata: {name: clock-0, namespace: app, labels: {app: clock}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: clock, uid: "", controller: true}]}
spec: {nodeName: n3, containers: [{name: main}], volumes: [{name: time, hostPath: {path: /etc/localtime}}, {name: agent, hostPath: {path: /opt/agent.sock, type: Socket}}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: clock-1, namespace: app, labels: {app: clock}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: clock, uid: "", controller: true}]}
spec: {nodeName: n4, containers: [{name: main}], volumes: [{name: time, hostPath: {path: /etc/localtime}}, {name: agent, hostPath: {path: /opt/agent.sock, type: Socket}}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
