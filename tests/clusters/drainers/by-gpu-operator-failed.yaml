# The GPU operator has given up on g1, whose GPU pod has an emptyDir.
nodes: [g1, g2]
run:
  app/vllm:
    on: [g1, g2]
    spec:
      containers: [{name: app, resources: {limits: {nvidia.com/gpu: "1"}}}]
      volumes: [{name: dshm, emptyDir: {medium: Memory}}]
cases:
  stuck names the cause, and suggests no kubectl flag:
    ask: [stuck]
    verdict: unsafe
    exit: 0
    findings: [drain-refused: unsafe]
    document:
      /nodes/0/ways: []
      /findings/0/message: app/vllm-1-0 has an emptyDir volume. The drain evicts nothing from g1
      /assumed/0/what: "for a driver upgrade of the GPU operator, gpuPodDeletion.force, .deleteEmptyDir and drain.enable are off, as by default"
---
apiVersion: v1
kind: Node
metadata: {name: g1, labels: {nvidia.com/gpu-driver-upgrade-state: upgrade-failed}}
spec: {unschedulable: true}
status: {allocatable: {pods: "110", nvidia.com/gpu: "2"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: g2}
status: {allocatable: {pods: "110", nvidia.com/gpu: "2"}, conditions: [{type: Ready, status: "True"}]}
