# The head and both workers of a KServe predictor are one replica. The head's liveness probe fails without a worker.
nodes: [gpu-1, gpu-2, gpu-3, gpu-4, cpu-1]
nodeFields:
  gpu-1: {allocatable: {nvidia.com/gpu: '8'}}
  gpu-2: {allocatable: {nvidia.com/gpu: '8'}}
  gpu-3: {allocatable: {nvidia.com/gpu: '8'}}
  gpu-4: {allocatable: {nvidia.com/gpu: '8'}}
run:
  ml/deepseek-predictor:
    on: [gpu-1]
    selector: {app: isvc.deepseek-predictor}
    labels: {serving.kserve.io/inferenceservice: deepseek, component: predictor, isvc.generation: '1'}
    container:
      image: registry.example/huggingfaceserver:0.20
      resources: {requests: {cpu: '2', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}
    pod: {metadata: {annotations: {serving.kserve.io/deploymentMode: Standard, serving.kserve.io/autoscalerClass: none}}}
    startup: 300
    object:
      metadata: {ownerReferences: [{apiVersion: serving.kserve.io/v1beta1, kind: InferenceService, name: deepseek, controller: true, uid: ''}]}
      spec: {template: {metadata: {annotations: {serving.kserve.io/deploymentMode: Standard, serving.kserve.io/autoscalerClass: none}}}}
    service: {ports: [{port: 8080, targetPort: 8080}]}
  ml/deepseek-predictor-worker:
    on: [gpu-2, gpu-3]
    selector: {app: isvc.deepseek-predictor-worker}
    labels: {serving.kserve.io/inferenceservice: deepseek, component: predictor, isvc.generation: '1'}
    container:
      image: registry.example/huggingfaceserver:0.20
      resources: {requests: {cpu: '2', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}
    pod: {metadata: {annotations: {serving.kserve.io/deploymentMode: Standard, serving.kserve.io/autoscalerClass: none}}}
    startup: 300
    object:
      metadata: {ownerReferences: [{apiVersion: serving.kserve.io/v1beta1, kind: InferenceService, name: deepseek, controller: true, uid: ''}]}
      spec:
        strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 100%, maxUnavailable: 0%}}
        template: {metadata: {annotations: {serving.kserve.io/deploymentMode: Standard, serving.kserve.io/autoscalerClass: none}}}
cases:
  the model stops:
    ask: [gpu-2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{single-replica: at-risk}]
    shows: [deepseek]
    hides: [No workload loses its last Ready pod, every workload keeps a Ready pod]
---
apiVersion: serving.kserve.io/v1beta1
kind: InferenceService
metadata: {name: deepseek, namespace: ml, annotations: {serving.kserve.io/deploymentMode: Standard, serving.kserve.io/autoscalerClass: none}}
spec:
  predictor:
    minReplicas: 1
    maxReplicas: 1
    model:
      modelFormat: {name: huggingface}
      storageUri: oci://registry.example/deepseek:1
      resources: {requests: {cpu: '2', nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}
    workerSpec: {pipelineParallelSize: 3, tensorParallelSize: 8}
status: {deploymentMode: Standard}
