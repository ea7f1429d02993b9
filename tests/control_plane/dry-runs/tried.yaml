kind: State
title: "what only the API server knows of evictions and of new pods"
rule: "admission changes and refuses; a budget and a quota refuse for now"
nodes: [{name: n1}, {name: n2}, {name: n3}]
place:
  Deployment/app/web: [n1]
  StatefulSet/held/api: [n1]
  Deployment/kept/db: [n3]
  Deployment/full/solo: [n3]
  Deployment/hooks/guard: [n2]
  Deployment/raised/agent: [n2]
steps:
  - apply:
      - {apiVersion: v1, kind: Namespace, metadata: {name: raised, labels: {pod-security.kubernetes.io/enforce: restricted}}}
      - apiVersion: admissionregistration.k8s.io/v1
        kind: MutatingAdmissionPolicy
        metadata: {name: pools}
        spec:
          failurePolicy: Fail
          reinvocationPolicy: Never
          matchConstraints:
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: app}}
            resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
          mutations:
            - patchType: JSONPatch
              jsonPatch: {expression: '[JSONPatch{op: "add", path: "/spec/nodeSelector", value: {"pool": "none"}}]'}
      - apiVersion: admissionregistration.k8s.io/v1
        kind: MutatingAdmissionPolicyBinding
        metadata: {name: pools}
        spec: {policyName: pools}
  - drain: {nodes: [n1]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: app}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: example}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: api, namespace: held}
spec:
  replicas: 1
  serviceName: api
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec: {containers: [{name: main, image: example}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db, namespace: kept}
spec:
  replicas: 1
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: main, image: example}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: kept}
spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: solo, namespace: full}
spec:
  replicas: 1
  selector: {matchLabels: {app: solo}}
  template:
    metadata: {labels: {app: solo}}
    spec: {containers: [{name: main, image: example}]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: one, namespace: full}
spec: {hard: {pods: "1"}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: guard, namespace: hooks}
spec:
  replicas: 1
  selector: {matchLabels: {app: guard}}
  template:
    metadata: {labels: {app: guard}}
    spec: {containers: [{name: main, image: example, ports: [{containerPort: 8443}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: guard, namespace: hooks}
spec: {selector: {app: guard}, ports: [{port: 443, targetPort: 8443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.org
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    timeoutSeconds: 5
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: held}}
    clientConfig: {service: {name: guard, namespace: hooks, path: /deny/500}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods/eviction]}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: agent, namespace: raised}
spec:
  replicas: 1
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec: {containers: [{name: main, image: example}]}
