# Each class has its own address. The public one is named in the deprecated annotation.
nodes: [n1, n2]
run:
  app/web:
    on: [n1, n2]
    container: {name: main, image: 'app:1'}
    service: {ports: [{port: 80}]}
cases:
  a host stays only in another class:
    ask: [rollout-preflight, --with, tests/clusters/with/ingress-other-host.yaml]
    verdict: at-risk
    exit: 1
    saved: true
    findings: [clients-cut-off]
    shows: [shop.example.com]
  the class moves to its field:
    ask: [rollout-preflight, --with, tests/clusters/with/ingress-class-field.yaml]
    verdict: safe
    exit: 0
    saved: true
  the class changes:
    ask: [rollout-preflight, --with, tests/clusters/with/ingress-other-class.yaml]
    verdict: at-risk
    exit: 1
    saved: true
    findings: [change-not-simulated]
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web, namespace: app, annotations: {kubernetes.io/ingress.class: public}}, spec: {rules: [
      {host: shop.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: inside, namespace: app}, spec: {ingressClassName: inside, rules: [{host: shop.example.com,
        http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}}
