# CloudNativePG's operator has no Ready pod, and only it promotes a replica.
nodes: [n1, n2, n3, n4]
run:
  db/pg:
    on: [n1, n2, n3]
    kind: Pod
    owner: postgresql.cnpg.io/v1/Cluster
    labels: {cnpg.io/instanceRole: replica}
    each: [{metadata: {labels: {cnpg.io/instanceRole: primary}}}]
  cnpg-system/cnpg: {on: [n4], labels: {app.kubernetes.io/name: cloudnative-pg}, unready: true}
cases:
  a primary fails while the operator is down:
    {ask: [node-failure, n1], verdict: unsafe, exit: 1, findings: [dependency-outage: unsafe], shows: [pg has no primary, repair cnpg], hides: [by itself]}
  a replica needs no failover:
    {ask: [node-failure, n2], verdict: safe, exit: 0}
---
{apiVersion: v1, kind: Service, metadata: {name: pg-rw, namespace: db}, spec: {selector: {cnpg.io/instanceRole: primary}, ports: [{port: 5432}]}}
