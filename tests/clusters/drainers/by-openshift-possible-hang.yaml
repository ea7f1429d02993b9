# Nothing shows that this operator ever moves its pod.
nodes: [n1, n2, n3]
run:
  istio-system/istiod:
    on: [n1]
    object: {metadata: {ownerReferences: [{apiVersion: maistra.io/v2, kind: ServiceMeshControlPlane, name: basic, controller: true, uid: ''}]}}
    service: {ports: [{port: 8000, targetPort: 8000}]}
cases:
  the opening says that the drain may not finish:
    ask: [n1, --by, openshift]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{pdb-blocks-drain: at-risk}]
    hides: [machine-config-operator finishes]
    shows: [may not finish]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: istiod
  namespace: istio-system
  ownerReferences: [{apiVersion: maistra.io/v2, kind: ServiceMeshControlPlane, name: basic, controller: true, uid: ''}]
spec: {selector: {matchLabels: {app: istiod}}, minAvailable: 1}
