# A reboot leaves rejected pods behind. A later pod got a GPU on g3, so the node works.
nodes: [s1, s2, g1, g2, g3]
nodeFields: {g1: {allocatable: {nvidia.com/gpu: '4'}}, g2: {allocatable: {nvidia.com/gpu: '4'}}, g3: {allocatable: {nvidia.com/gpu: '4'}}}
run:
  ai/chat:
    on: [g1, g2]
    container: {resources: {requests: {nvidia.com/gpu: '3'}, limits: {nvidia.com/gpu: '3'}}}
    startup: 240
    service: {ports: [{port: 8000, targetPort: 8000}]}
  ai/ocr:
    on: [g3, g3]
    container: {resources: {requests: {nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}}
    each:
      - {}
      - status:
          phase: Failed
          reason: UnexpectedAdmissionError
          message: 'Pod was rejected: Allocate failed due to no healthy devices present, which is unexpected'
    startup: 20
    object: {spec: {replicas: 1}}
cases:
  the node counts:
    ask: [node-failure, g1]
    verdict: safe
    exit: 0
