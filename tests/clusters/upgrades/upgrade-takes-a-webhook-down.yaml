# A webhook loses its endpoints without any rollout: through its replicas, the port of its Service, or its own configuration.
nodes: [n1, n2]
run:
  shop/guard: {on: [n1, n2], spec: {containers: [{name: main, image: "app:1", ports: [{containerPort: 9443}]}]}, service: {ports: [{port: 443, targetPort: 9443}]}}
cases:
  a manifest has zero replicas:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-scales-to-zero.yaml]
    verdict: unsafe
    exit: 1
    findings: [{replicas-lowered: at-risk}, {webhook-unserved: unsafe}]
  kubectl scales it to zero:
    ask: [rollout-preflight, -n, shop, --with, "kubectl scale deploy/guard --replicas=0"]
    verdict: unsafe
    exit: 1
    findings: [{replicas-lowered: at-risk}, {webhook-unserved: unsafe}]
  its Service moves to another port:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-moves-a-port.yaml]
    verdict: unsafe
    exit: 1
    findings: [{webhook-unserved: unsafe}]
  its Service targets a port that no pod declares:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-targets-another-port.yaml]
    verdict: at-risk
    exit: 1
    findings: [{service-loses-endpoints: at-risk}]
  a new webhook names a Service that does not exist:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-calls-another-service.yaml]
    verdict: unsafe
    exit: 1
    findings: [{webhook-unserved: unsafe}]
    shows: [Service shop/gaurd does not exist]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.com
    clientConfig: {service: {namespace: shop, name: guard}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
