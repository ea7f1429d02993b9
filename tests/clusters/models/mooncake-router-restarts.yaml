# In the mode vllm-mooncake, GPUStack restarts the router when a member changes.
nodes: [g1, g2]
run:
  ai/qwen-decode-aaaaa: {kind: Pod, on: [g1], selector: {runtime.gpustack.ai/workload: qwen-decode-aaaaa}, container: {args: ['{"kv_connector": "MooncakeConnector"}']}}
  ai/qwen-decode-bbbbb: {kind: Pod, on: [g2], selector: {runtime.gpustack.ai/workload: qwen-decode-bbbbb}, container: {args: ['{"kv_connector": "MooncakeConnector"}']}}
  ai/qwen-prefill-ccccc: {kind: Pod, on: [g2], selector: {runtime.gpustack.ai/workload: qwen-prefill-ccccc}, container: {args: ['{"kv_connector": "MooncakeConnector"}']}}
  ai/qwen-router-ddddd: {kind: Pod, on: [g2], selector: {runtime.gpustack.ai/workload: qwen-router-ddddd}}
cases:
  the loss of a spare member interrupts the model: {ask: [node-failure, g1], verdict: at-risk, exit: 1, findings: [dependency-outage]}
  so does its reboot: {ask: [drain-plan, g1, '--pod-selector=!runtime.gpustack.ai/workload'], verdict: at-risk, exit: 1, findings: [dependency-outage]}
