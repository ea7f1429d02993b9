# The gateway reaches a model through the worker of its node.
nodes: [g1, g2]
run:
  ai/gpustack-worker:
    kind: DaemonSet
    on: [g1, g2]
    each:
      - {}
      - status:
          conditions: [{type: Ready, status: 'False'}]
          containerStatuses: [{name: main, restartCount: 9, state: {waiting: {reason: CrashLoopBackOff}}}]
  ai/qwen-aaaaa: {kind: Pod, on: [g1], selector: {runtime.gpustack.ai/workload: qwen-aaaaa}}
  ai/qwen-bbbbb: {kind: Pod, on: [g2], selector: {runtime.gpustack.ai/workload: qwen-bbbbb}}
  ai/embed-ccccc: {kind: Pod, on: [g2], selector: {runtime.gpustack.ai/workload: embed-ccccc}}
cases:
  a failure does not count that replica: {ask: [node-failure, g1], verdict: at-risk, exit: 1, findings: [failure-stays-down]}
  a drain does not count it: {ask: [g1, --force], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica]}
  a model without another is down now:
    {ask: [placement, -A], verdict: unsafe, exit: 0, findings: [workload-down], shows: [embed does not answer]}
