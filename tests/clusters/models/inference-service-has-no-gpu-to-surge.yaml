# A new storageUri changes the pod template, and the surge pod finds no GPU. KServe would revert a patch of the Deployment.
nodes: [gpu-1, cpu-1]
nodeFields: {gpu-1: {allocatable: {cpu: '32', nvidia.com/gpu: '1'}}}
run:
  ml/qwen-predictor:
    on: [gpu-1]
    selector: {app: isvc.qwen-predictor}
    labels: {serving.kserve.io/inferenceservice: qwen, component: predictor}
    container:
      name: kserve-container
      image: registry.example/huggingfaceserver:0.20
      resources: {requests: {cpu: '2', nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}
      ports: [{containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    pod: {metadata: {annotations: {serving.kserve.io/deploymentMode: Standard}}}
    startup: 300
    object:
      metadata:
        labels: {component: predictor}
        ownerReferences: [{apiVersion: serving.kserve.io/v1beta1, kind: InferenceService, name: qwen, controller: true, uid: ''}]
      spec: {template: {metadata: {annotations: {serving.kserve.io/deploymentMode: Standard}}}}
    service: {clusterIP: 10.96.0.12, ports: [{port: 8080, targetPort: 8080}]}
cases:
  the fix is a field of the resource:
    ask: [rollout-preflight, -n, ml, --with, tests/clusters/with/inference-service-has-no-gpu-to-surge.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
    absent: [change-not-simulated]
    shows: [nvidia.com/gpu, deploymentStrategy]
    hides: [kubectl patch deployment]
  another field is named as not simulated:
    ask: [rollout-preflight, -n, ml, --with, tests/clusters/with/inference-service-gets-a-transformer.yaml]
    verdict: at-risk
    exit: 1
    findings: [change-not-simulated]
    absent: [rollout-stalls]
    shows: [transformer]
---
apiVersion: serving.kserve.io/v1beta1
kind: InferenceService
metadata: {name: qwen, namespace: ml, annotations: {serving.kserve.io/deploymentMode: Standard}}
spec:
  predictor:
    minReplicas: 1
    maxReplicas: 1
    model:
      modelFormat: {name: huggingface}
      storageUri: hf://example/qwen-v1
      resources: {requests: {cpu: '2', nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}
status: {deploymentMode: Standard}
