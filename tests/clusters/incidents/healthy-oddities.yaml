# n3 is joining, an agent serves only its own node, and a conversion webhook is never called.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n3: {object: {metadata: {creationTimestamp: '2026-03-02T09:59:50Z'}, status: {conditions: [{type: Ready, status: Unknown}]}}}
run:
  app/proxy: {on: [n1, n2, n3], kind: DaemonSet, each: [{}, {}, {status: {phase: Pending, conditions: []}}]}
  app/agent:
    on: [n1]
    kind: DaemonSet
    spec: {nodeSelector: {kubernetes.io/hostname: n1}}
    service: {internalTrafficPolicy: Local, ports: [{port: 80}]}
cases:
  a joining node stalls no rollout:
    {ask: [rollout-preflight, daemonset/proxy, -n, app], verdict: safe, exit: 0}
  nobody needs the agent of a failed node:
    {ask: [node-failure, n1], verdict: safe, exit: 0, findings: [failure-stays-down: info]}
  one version needs no conversion:
    {ask: [verify], verdict: safe, exit: 0, absent: [webhook-down]}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: carts.example.com}
spec:
  group: example.com
  names: {kind: Cart, plural: carts}
  versions: [{name: v1, served: true, storage: true}]
  conversion: {strategy: Webhook, webhook: {clientConfig: {service: {name: gone, namespace: app}}}}
