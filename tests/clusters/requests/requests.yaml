# Requests that fail although a Service keeps a Ready pod.
nodes: [n1, n2, n3, n4, n5, n6, spare]
nodeFields:
  n3: {allocatable: {nvidia.com/gpu: "2"}}
  spare: {allocatable: {nvidia.com/gpu: "4"}}
run:
  app/web: {on: [n1, spare], service: {ports: [{port: 80}]}}
  app/shop: {on: [n1, spare], service: {ports: [{port: 80}]}}
  app/worker: {on: [n2, spare]}
  app/api:
    on: [n2, spare]
    spec: {containers: [{name: main, readinessProbe: {tcpSocket: {port: 80}}, lifecycle: {preStop: {sleep: {seconds: 5}}}}]}
    service: {type: LoadBalancer, ports: [{port: 80}]}
  app/inner:
    on: [n2, spare]
    spec: {containers: [{name: main, readinessProbe: {tcpSocket: {port: 80}}}]}
    service: {ports: [{port: 80}]}
  edge/front:
    on: [n4, spare]
    spec: {containers: [{name: main, readinessProbe: {tcpSocket: {port: 80}}}]}
    service: {type: LoadBalancer, ports: [{port: 80}]}
  routed/site:
    on: [n6, spare]
    spec: {containers: [{name: main, readinessProbe: {tcpSocket: {port: 80}}}]}
    service: {ports: [{port: 80}]}
  routed/rpc:
    on: [n6, spare]
    spec: {containers: [{name: main, readinessProbe: {tcpSocket: {port: 80}}}]}
    service: {ports: [{port: 80}]}
  slow/java:
    on: [n3, spare]
    spec: {containers: [{name: main, livenessProbe: {initialDelaySeconds: 60, tcpSocket: {port: 80}}}]}
    service: {ports: [{port: 80}]}
  slow/model: {on: [n3, spare], requests: {nvidia.com/gpu: "1"}, service: {ports: [{port: 80}]}}
  one/single: {on: [n5], startup: 20, service: {ports: [{port: 80}]}}
cases:
  a rollout without a probe gets a note:
    ask: [rollout-preflight, deployment/web, -n, app]
    verdict: safe
    exit: 0
    findings: [probe-missing: info, pre-stop-missing: info]
    shows: ["web has no readiness probe, so requests may fail until a new pod listens"]
    hides: [preStop]
  the workloads of a drain share one risk for each cause:
    ask: [n1]
    outcome: finishes
    verdict: safe
    exit: 0
    shows: ["shop and web have no readiness probe"]
    document:
      /risks/0/cause: probe-missing
      /risks/0/severity: info
      /risks/0/workloads/1/name: web
      /risks/1/cause: pre-stop-missing
  a probe, or no Service:
    ask: [n2]
    outcome: finishes
    verdict: safe
    exit: 0
    absent: [probe-missing]
    hides: [preStop]
  a probe and a hook:
    ask: [rollout-preflight, deployment/api, -n, app]
    verdict: safe
    exit: 0
    absent: [probe-missing, pre-stop-missing]
  no hook behind a load balancer:
    ask: [rollout-preflight, deployment/front, -n, edge]
    verdict: safe
    exit: 0
    findings: [pre-stop-missing: info]
    shows: ["front has no preStop hook"]
  no hook behind an Ingress:
    {ask: [rollout-preflight, deployment/site, -n, routed], verdict: safe, exit: 0, findings: [pre-stop-missing: info], shows: ["site has no preStop hook"]}
  no hook behind a gateway route of another namespace:
    {ask: [rollout-preflight, deployment/rpc, -n, routed], verdict: safe, exit: 0, shows: ["rpc has no preStop hook"]}
  unread Ingresses are assumed:
    ask: [rollout-preflight, deployment/site, -n, routed]
    without: [Ingress]
    verdict: safe
    exit: 0
    assumed: [ingresses]
    hides: [preStop]
  a slow starter is at risk if Services were not read:
    ask: [rollout-preflight, deployment/java, -n, slow]
    without: [Service]
    verdict: at-risk
    exit: 1
    findings: [probe-missing: at-risk]
  slow starters are at risk:
    ask: [rollout-preflight, -A]
    verdict: at-risk
    exit: 1
    findings: [probe-missing: at-risk]
    document:
      /risks/0/cause: probe-missing
      /risks/0/workloads/0/name: java
      /risks/0/workloads/1/name: model
      /risks/1/cause: pre-stop-missing
  a plan without a probe says what clients may see:
    ask: [n5]
    outcome: finishes
    findings: [single-replica: at-risk]
    verdict: at-risk
    exit: 1
    shows: ["single has no readiness probe", "requests may fail"]
    hides: [nothing goes down]
  the audit has one risk for each cause:
    ask: [audit, -n, app]
    verdict: safe
    exit: 0
    document:
      /risks/0/cause: probe-missing
      /risks/1/cause: pre-stop-missing
      /risks/1/workloads/2/name: web
  a dead node gets its share of the requests:
    ask: [node-failure, n1]
    verdict: safe
    exit: 0
    findings: [failure-calls-time-out: info]
    shows: ["share of the requests to 2 Services fails"]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: entry, namespace: routed}
spec: {rules: [{http: {paths: [{path: /, backend: {service: {name: site, port: {number: 80}}}}]}}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: GRPCRoute
metadata: {name: entry, namespace: edge}
spec:
  rules:
    - backendRefs: [{name: rpc, namespace: routed, port: 80}, {kind: Bucket, name: inner, namespace: app}]
