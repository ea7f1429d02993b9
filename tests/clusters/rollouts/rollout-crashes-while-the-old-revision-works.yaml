nodes: [n1, n2, n3]
run:
  shop/web:
    on: [n1, n2]
    container: {image: 'web:1'}
    replicaSet: {metadata: {annotations: {deployment.kubernetes.io/revision: '4'}}}
    object: {spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: 'web:2'}]}}}}
cases:
  the first to-do is the way back:
    ask: [audit, -n, shop]
    verdict: at-risk
    exit: 1
    findings: [replicas-not-ready]
    shows: ['To do: roll web back to its Ready revision', migrated its data, fix what makes web crash, kubectl rollout undo deployment/web -n shop --to-revision=4]
  under Helm the way back is in words:
    ask: [audit, -n, shop, --with, 'kubectl annotate deployment/web -n shop meta.helm.sh/release-name=shop meta.helm.sh/release-namespace=shop',
      --with, kubectl label deployment/web -n shop app.kubernetes.io/managed-by=Helm]
    verdict: at-risk
    exit: 1
    findings: [replicas-not-ready]
    shows: [roll web back to its Ready revision]
    hides: [rollout undo]
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web-2, namespace: shop, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: '', controller: true}]}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: 'web:2'}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: web-2-0, namespace: shop, labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-2, uid: '', controller: true}]}
spec: {nodeName: n3, containers: [{name: main, image: 'web:2'}]}
status:
  phase: Running
  conditions: [{type: Ready, status: 'False'}]
  containerStatuses: [{name: main, restartCount: 9, state: {waiting: {reason: CrashLoopBackOff}}}]
