# Pods with imagePullPolicy Never. A replacement starts only on a node that already has the image.
nodes: []
run:
  shop/orders: {on: [a], spec: {containers: [{name: main, image: orders, imagePullPolicy: Never}]}}
  shop/many: {on: [m], spec: {containers: [{name: main, image: "registry.example.com/many:1", imagePullPolicy: Never}]}}
cases:
  the replacement does not run if the other nodes' complete image lists lack its image:
    ask: [drain-preflight, m]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [replacement-not-running: unsafe]
  a node that lists 50 images may have more:
    ask: [drain-preflight, a]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-not-running: at-risk]
---
apiVersion: v1
kind: Node
metadata: {name: a, labels: {kubernetes.io/hostname: a}}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions: [{type: Ready, status: 'True'}]
  images: [{names: ['docker.io/library/orders@sha256:0123', 'docker.io/library/orders:latest']}]
---
apiVersion: v1
kind: Node
metadata: {name: b, labels: {kubernetes.io/hostname: b}}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions: [{type: Ready, status: 'True'}]
  images: [{names: ['registry.k8s.io/pause:3.10']}]
---
apiVersion: v1
kind: Node
metadata: {name: m, labels: {kubernetes.io/hostname: m}}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions: [{type: Ready, status: 'True'}]
  images:
    - {names: [x0]}
    - {names: [x1]}
    - {names: [x2]}
    - {names: [x3]}
    - {names: [x4]}
    - {names: [x5]}
    - {names: [x6]}
    - {names: [x7]}
    - {names: [x8]}
    - {names: [x9]}
    - {names: [x10]}
    - {names: [x11]}
    - {names: [x12]}
    - {names: [x13]}
    - {names: [x14]}
    - {names: [x15]}
    - {names: [x16]}
    - {names: [x17]}
    - {names: [x18]}
    - {names: [x19]}
    - {names: [x20]}
    - {names: [x21]}
    - {names: [x22]}
    - {names: [x23]}
    - {names: [x24]}
    - {names: [x25]}
    - {names: [x26]}
    - {names: [x27]}
    - {names: [x28]}
    - {names: [x29]}
    - {names: [x30]}
    - {names: [x31]}
    - {names: [x32]}
    - {names: [x33]}
    - {names: [x34]}
    - {names: [x35]}
    - {names: [x36]}
    - {names: [x37]}
    - {names: [x38]}
    - {names: [x39]}
    - {names: [x40]}
    - {names: [x41]}
    - {names: [x42]}
    - {names: [x43]}
    - {names: [x44]}
    - {names: [x45]}
    - {names: [x46]}
    - {names: [x47]}
    - {names: [x48]}
    - {names: ['registry.example.com/many:1']}
