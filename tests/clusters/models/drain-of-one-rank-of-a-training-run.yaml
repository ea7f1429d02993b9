# The ranks train together, so evicting one stops all of them.
nodes: [s1, s2, g1, g2, g3, g4, g5]
nodeFields:
  g1: {allocatable: {nvidia.com/gpu: '8'}}
  g2: {allocatable: {nvidia.com/gpu: '8'}}
  g3: {allocatable: {nvidia.com/gpu: '8'}}
  g4: {allocatable: {nvidia.com/gpu: '8'}}
  g5: {allocatable: {nvidia.com/gpu: '8'}}
run:
  ml/finetune:
    on: [g1, g2, g3, g4]
    kind: Pod
    owner: kubeflow.org/v1/PyTorchJob
    selector: {training.kubeflow.org/job-name: finetune}
    container: {resources: {requests: {nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}}
    spec: {restartPolicy: OnFailure}
    each:
      - {metadata: {labels: {training.kubeflow.org/replica-type: master, training.kubeflow.org/replica-index: '0'}}}
      - {metadata: {labels: {training.kubeflow.org/replica-type: worker, training.kubeflow.org/replica-index: '0'}}}
      - {metadata: {labels: {training.kubeflow.org/replica-type: worker, training.kubeflow.org/replica-index: '1'}}}
      - {metadata: {labels: {training.kubeflow.org/replica-type: worker, training.kubeflow.org/replica-index: '2'}}}
    startup: 20
cases:
  the run is interrupted:
    ask: [g2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{job-interrupted: at-risk}]
    shows: [checkpoint]
  a failure interrupts it too:
    ask: [node-failure, g2]
    verdict: at-risk
    exit: 1
    findings: [{job-interrupted: at-risk}]
