nodes: [n1, n2, n3, n4, n5]
namespaces: [unrelated]
run:
  claim/db: {on: [n1], spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}
  device/llm: {on: [n2], spec: {resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]}}
  other/web: {on: [n3], spec: {schedulerName: volcano}}
  group/web: {on: [n4], spec: {schedulingGroup: {podGroupName: web}}}
  group/made: {on: [n5], pod: {spec: {schedulingGroup: {podGroupName: made}}}}
cases:
  the verdict is unknown for a pod whose PVC was not read:
    {ask: [n1], without: [PersistentVolumeClaim], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [deployment/claim/db, persistentvolumeclaims], }
  the verdict is unknown for a pod with a ResourceClaimTemplate:
    {ask: [n2], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [deployment/device/llm, gpu]}
  the verdict is unknown for a pod of another scheduler:
    {ask: [n3], verdict: unknown, outcome: finishes, exit: 3, findings: [not-assessed], notAssessed: [deployment/other/web, volcano], document: {/after/pending: [deployment/other/web]}}
  the verdict is unknown for a pod in a scheduling group:
    {ask: [n4], verdict: unknown, outcome: finishes, exit: 3, findings: [not-assessed], notAssessed: [deployment/group/web, its group of pods]}
  the verdict is unknown if only the pod, not its template, has a scheduling group:
    {ask: [n5], verdict: unknown, outcome: finishes, exit: 3, findings: [not-assessed], notAssessed: [deployment/group/made, its group of pods]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: quota, namespace: unrelated}
spec: {hard: {pods: "1"}}
