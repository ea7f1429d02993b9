# GPUStack splits a model into prefill, decode and router instances. Its API refuses a second router.
nodes: [cpu-1, gpu-1, gpu-2]
nodeFields:
  cpu-1: {labels: {feature.gpustack.ai/acceleratable: 'false'}}
  gpu-1: {labels: {feature.node.kubernetes.io/pci-10de.present: 'true'}, allocatable: {nvidia.com/gpu: '8'}}
  gpu-2: {labels: {feature.node.kubernetes.io/pci-10de.present: 'true'}, allocatable: {nvidia.com/gpu: '8'}}
run:
  gpustack-system/gpustack-worker-nvidia:
    on: [gpu-1, gpu-2]
    kind: DaemonSet
    selector: {app: gpustack-worker-nvidia, app.kubernetes.io/component: worker, gpustack.io/runtime: nvidia}
    container: {image: 'registry.example/gpustack:v2.3.0', env: [{name: GPUSTACK_RUNTIME_DEPLOY, value: Kubernetes}]}
    spec: {hostNetwork: true, nodeSelector: {feature.node.kubernetes.io/pci-10de.present: 'true'}}
  gpustack-system/gpustack-worker:
    on: [cpu-1]
    kind: DaemonSet
    selector: {app: gpustack-worker, app.kubernetes.io/component: worker, gpustack.io/runtime: cpu}
    container: {image: 'registry.example/gpustack:v2.3.0', env: [{name: GPUSTACK_RUNTIME_DEPLOY, value: Kubernetes}]}
    spec: {hostNetwork: true, nodeSelector: {feature.gpustack.ai/acceleratable: 'false'}}
  gpustack-system/qwen3-prefill-a1b2c:
    on: [gpu-1]
    kind: Pod
    selector: {runtime.gpustack.ai/workload: qwen3-prefill-a1b2c}
    container: {resources: {requests: {nvidia.com/gpu: '2'}, limits: {nvidia.com/gpu: '2'}}}
    spec: {hostNetwork: true, restartPolicy: Never}
  gpustack-system/qwen3-prefill-d3e4g:
    on: [gpu-2]
    kind: Pod
    selector: {runtime.gpustack.ai/workload: qwen3-prefill-d3e4g}
    container: {resources: {requests: {nvidia.com/gpu: '2'}, limits: {nvidia.com/gpu: '2'}}}
    spec: {hostNetwork: true, restartPolicy: Never}
  gpustack-system/qwen3-decode-h5i6j:
    on: [gpu-1]
    kind: Pod
    selector: {runtime.gpustack.ai/workload: qwen3-decode-h5i6j}
    container: {resources: {requests: {nvidia.com/gpu: '2'}, limits: {nvidia.com/gpu: '2'}}}
    spec: {hostNetwork: true, restartPolicy: Never}
  gpustack-system/qwen3-decode-k7l8m:
    on: [gpu-2]
    kind: Pod
    selector: {runtime.gpustack.ai/workload: qwen3-decode-k7l8m}
    container: {resources: {requests: {nvidia.com/gpu: '2'}, limits: {nvidia.com/gpu: '2'}}}
    spec: {hostNetwork: true, restartPolicy: Never}
  gpustack-system/qwen3-router-n9o0p:
    on: [cpu-1]
    kind: Pod
    selector: {runtime.gpustack.ai/workload: qwen3-router-n9o0p}
    spec: {hostNetwork: true, restartPolicy: Never}
cases:
  no second router is advised:
    ask: [node-failure, cpu-1]
    verdict: at-risk
    exit: 1
    findings: [{failure-stays-down: at-risk}]
    shows: [qwen3]
    hides: [another replica of qwen3-router, model qwen3-router, model/qwen3-router]
