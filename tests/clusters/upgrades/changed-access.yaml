# Each object that the change names is in the files, so its old value is known.
nodes: [n1, n2]
run:
  shop/web:
    on: [n1, n2]
    container: {name: app, image: 'web:1', ports: [{containerPort: 8000}], env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: api, key: token}}}]}
    spec: {serviceAccountName: web}
cases:
  a role loses a verb:
    ask: [rollout-preflight, --with, tests/clusters/with/role-without-list.yaml]
    verdict: at-risk
    exit: 1
    findings: [access-lost: at-risk]
    shows: ["web keeps its image, and loses the permission to list pods"]
  a new image may need fewer permissions:
    ask: [rollout-preflight, --with, tests/clusters/with/role-without-list.yaml, --with, kubectl set image deployment/web app=web:2 -n shop]
    verdict: safe
    exit: 0
    absent: [access-lost]
    shows: [the new image of web does without the permissions that it loses]
  a policy closes the port:
    ask: [rollout-preflight, --with, tests/clusters/with/policy-with-another-port.yaml]
    verdict: at-risk
    exit: 1
    findings: [access-lost: at-risk]
    shows: [NetworkPolicies allow web fewer clients on port 8000]
  a reader of a Secret keeps running:
    ask: [rollout-preflight, --with, tests/clusters/with/secret-with-a-new-token.yaml]
    verdict: at-risk
    exit: 1
    findings: [secret-changes: at-risk]
    shows: ["key token of Secret api gets a new value, and web does not restart"]
    hides: [second-value]
  the reader restarts:
    ask: [rollout-preflight, --with, tests/clusters/with/secret-with-a-new-token.yaml, --with, kubectl rollout restart deployment/web -n shop]
    verdict: safe
    exit: 0
    absent: [secret-changes]
  an Ingress alone gets an answer:
    ask: [rollout-preflight, --with, tests/clusters/with/ingress-with-another-host.yaml]
    verdict: at-risk
    exit: 1
    findings: [clients-cut-off: at-risk]
    shows: [Ingress shop no longer serves shop.example.com]
  a field needs a review:
    ask: [rollout-preflight, --with, 'kubectl patch service web -n shop -p ''{"spec":{"internalTrafficPolicy":"Local"}}''']
    verdict: at-risk
    exit: 1
    findings: [change-not-simulated: at-risk]
    absent: [clients-cut-off]
    shows: [Service web changes spec.internalTrafficPolicy, A node without a Ready pod drops the traffic]
  a drain does not check that field either:
    ask: [drain-preflight, n1, --with, 'kubectl patch service web -n shop -p ''{"spec":{"internalTrafficPolicy":"Local"}}''']
    verdict: unknown
    outcome: finishes
    exit: 3
    notAssessed: [what happens when Service web changes spec.internalTrafficPolicy]
  a PDB has an unknown field:
    ask: [rollout-preflight, --with, tests/clusters/with/misspelled-budget.yaml]
    verdict: at-risk
    exit: 1
    findings: [change-not-simulated: at-risk]
    shows: [unknown field spec.maxUnavailble]
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: web, namespace: shop}}
---
{apiVersion: v1, kind: Secret, metadata: {name: api, namespace: shop}, stringData: {token: first-value}}
---
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8000}]}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: shop}
rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web, namespace: shop}
spec: {podSelector: {}, ingress: [{ports: [{port: 8000}]}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop, namespace: shop}
spec: {rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}
