{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web, namespace: app}, spec: {ingressClassName: public, rules: [{host: www.example.com,
        http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: inside, namespace: app}, spec: {ingressClassName: inside, rules: [{host: shop.example.com,
        http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}}
