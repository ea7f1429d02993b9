---
apiVersion: serving.kserve.io/v1beta1
kind: InferenceService
metadata:
  name: qwen
  namespace: ml
  annotations: {serving.kserve.io/deploymentMode: Standard}
spec:
  predictor:
    minReplicas: 1
    maxReplicas: 1
    model:
      modelFormat: {name: huggingface}
      storageUri: hf://example/qwen-v1
      resources:
        requests: {cpu: '2', nvidia.com/gpu: '1'}
        limits: {nvidia.com/gpu: '1'}
  transformer:
    containers: [{name: kserve-container, image: 'registry.example/tokenizer:1'}]
