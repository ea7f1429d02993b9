nodes: [n1, n2, n3, spare]
run:
  app/edge: {on: [n1, spare]}
  app/game: {on: [n2, n2, spare]}
  app/shop: {on: [n3, spare]}
cases:
  a load balancer still sends requests to the node:
    ask: [n1]
    verdict: safe
    outcome: finishes
    exit: 0
    findings: [local-traffic-dropped: info]
  a NodePort Service loses both of its pods on the node:
    ask: [n2]
    verdict: safe
    outcome: finishes
    exit: 0
    findings: [local-traffic-dropped: info]
  other nodes forward the requests:
    ask: [n3]
    verdict: safe
    outcome: finishes
    exit: 0
    absent: [local-traffic-dropped]
---
{apiVersion: v1, kind: Service, metadata: {name: edge, namespace: app}, spec: {type: LoadBalancer, externalTrafficPolicy: Local, selector: {app: edge}, ports: [{port: 443}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: game, namespace: app}, spec: {type: NodePort, externalTrafficPolicy: Local, selector: {app: game}, ports: [{port: 443}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: shop, namespace: app}, spec: {type: LoadBalancer, externalTrafficPolicy: Cluster, selector: {app: shop}, ports: [{port: 443}]}}
