# Plans for drains that would hang or cause an outage.
nodes: [n1, n2, n3, n4, n5, spare]
namespaces: [held]
run:
  app/tolerant: {on: [n1], spec: {tolerations: [{operator: Exists}]}}
  judged/web: {on: [n2, spare]}
  app/pinned: {on: [n4], spec: {nodeName: n4}}
  guard/judge: {on: [spare]}
  guard/repairer: {on: [spare], unready: true}
cases:
  a rollout without the toleration keeps a pod off the node:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document:
      /ways/0/before:
        - kubectl cordon n1
        - kubectl patch deployment tolerant -n app --type=json -p '[{"op":"test","path":"/spec/template/spec/tolerations","value":[{"operator":"Exists"}]},{"op":"add","path":"/spec/template/spec/tolerations","value":[{"effect":"NoExecute","key":"node.kubernetes.io/not-ready","operator":"Exists","tolerationSeconds":300}]}]'
        - kubectl rollout status deployment/tolerant -n app --timeout=10m
      /ways/0/after/1: kubectl patch deployment tolerant -n app --type=json -p '[{"op":"test","path":"/spec/template/spec/tolerations","value":[{"effect":"NoExecute","key":"node.kubernetes.io/not-ready","operator":"Exists","tolerationSeconds":300}]},{"op":"add","path":"/spec/template/spec/tolerations","value":[{"operator":"Exists"}]}]'
      /ways/0/verdict: safe
  the plan tests an eviction webhook with a server-side dry run:
    ask: [n2]
    verdict: at-risk
    outcome: hangs
    exit: 1
    document:
      /ways/0/before: [kubectl drain n2 --ignore-daemonsets --delete-emptydir-data --dry-run=server --timeout=20s]
      /ways/0/steps: [drain if the dry run passes]
  the fix is to repair the backend of an unavailable webhook:
    ask: [n3]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document:
      /findings/0/remedy/text: "start or repair the pods of Service guard/repairer"
      /ways/0/steps: ["drain without waiting for Terminating pods"]
  a workload with a nodeName gets no extra replica:
    ask: [n4]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/ways/0/before: []}
  the plan does not suspend a Job whose pods may stay Terminating:
    ask: [n5]
    verdict: at-risk
    outcome: hangs
    exit: 1
    document: {/ways/0/steps: ["drain without waiting for Terminating pods"]}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: kept, namespace: app}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: main}]}}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: kept-1
  namespace: app
  finalizers: [example.com/keep]
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: kept, uid: '', controller: true}]
spec: {nodeName: n5, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: v1, kind: Service, metadata: {name: judge, namespace: guard}, spec: {selector: {app: judge}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: judge}
webhooks:
  - name: judge.example.com
    failurePolicy: Fail
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: judged}}
    clientConfig: {service: {namespace: guard, name: judge}}
    rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods/eviction]}]
---
{apiVersion: v1, kind: Service, metadata: {name: repairer, namespace: guard}, spec: {selector: {app: repairer}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: pods}
webhooks:
  - name: pods.example.com
    failurePolicy: Fail
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: held}}
    clientConfig: {service: {namespace: guard, name: repairer}}
    rules: [{operations: [UPDATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]
---
{apiVersion: batch/v1, kind: Job, metadata: {name: train, namespace: held}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: main}]}}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: train-1
  namespace: held
  finalizers: [batch.kubernetes.io/job-tracking]
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: train, uid: '', controller: true}]
spec: {nodeName: n3, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
