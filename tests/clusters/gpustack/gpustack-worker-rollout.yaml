# GPUStack's gateway reaches a model through the worker on its node.
# Source: gpustack/gpustack 2.3.0, gpustack/config/config.py (proxy_mode) and gpustack/gateway/utils.py.
nodes: [gpu-1, gpu-2, gpu-3]
nodeFields: {gpu-1: {labels: {vendor: nvidia}}, gpu-2: {labels: {vendor: nvidia}}, gpu-3: {labels: {vendor: amd}}}
run:
  gpustack-system/gpustack-worker-nvidia: {kind: DaemonSet, on: [gpu-1, gpu-2], spec: {nodeSelector: {vendor: nvidia}}}
  gpustack-system/gpustack-worker-amd: {kind: DaemonSet, on: [gpu-3], spec: {nodeSelector: {vendor: amd}}}
  gpustack-system/qwen-x7k2p: {kind: Pod, on: [gpu-1], labels: {runtime.gpustack.ai/workload: qwen-x7k2p}}
  gpustack-system/qwen-m4t9d: {kind: Pod, on: [gpu-2], labels: {runtime.gpustack.ai/workload: qwen-m4t9d}}
  gpustack-system/llama-q8w3e: {kind: Pod, on: [gpu-3], labels: {runtime.gpustack.ai/workload: llama-q8w3e}}
cases:
  a model with one replica is cut off:
    ask: [rollout-preflight, daemonset/gpustack-worker-amd, -n, gpustack-system]
    verdict: at-risk
    exit: 1
    findings: [dependency-outage: at-risk]
    shows: [llama]
  a model with replicas on two nodes stays reachable:
    {ask: [rollout-preflight, daemonset/gpustack-worker-nvidia, -n, gpustack-system], verdict: safe, exit: 0}
