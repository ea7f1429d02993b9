# The gateway asks the endpoint picker of an InferencePool about each request, and drops the request without an answer.
nodes: [n1, n2, n3]
run:
  ai/llama: {on: [n2, n3]}
  ai/picker: {on: [n1], startup: 20, service: {ports: [{port: 9002}]}}
  ai/qwen: {on: [n2, n3]}
lags: true
cases:
  without the picker's Service, the model's outage is unknown:
    {ask: [audit, deploy/llama, -n, ai], without: [Service], verdict: unknown, exit: 3, notAssessed: [endpoint picker]}
  only the pool that fails closed is down:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [dependency-outage]
    shows: [InferencePool llama]
    hides: [InferencePool qwen]
  the picker stays:
    ask: [n2]
    verdict: safe
    outcome: finishes
    exit: 0
    absent: [dependency-outage]
---
apiVersion: inference.networking.k8s.io/v1
kind: InferencePool
metadata: {name: llama, namespace: ai}
spec: {selector: {matchLabels: {app: llama}}, targetPorts: [{number: 8000}], endpointPickerRef: {name: picker, port: {number: 9002}}}
---
apiVersion: inference.networking.k8s.io/v1
kind: InferencePool
metadata: {name: qwen, namespace: ai}
spec: {selector: {matchLabels: {app: qwen}}, targetPorts: [{number: 8000}], endpointPickerRef: {name: picker, failureMode: FailOpen}}
