# The only replica of large needs both of its workers, although numOfHosts is 1.
nodes: [g1, g2, g3, g4, g5, spare]
allNodes: {allocatable: {nvidia.com/gpu: '8'}}
run:
  ml/large-abcde:
    on: [g1, g2]
    kind: Pod
    owner: ray.io/v1/RayCluster
    selector: {ray.io/cluster: large-abcde, ray.io/node-type: worker, ray.io/group: gpu, ray.io/serve: 'true'}
    container: {resources: {requests: {nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}}
  ml/small-abcde:
    on: [g3, g4]
    kind: Pod
    owner: ray.io/v1/RayCluster
    selector: {ray.io/cluster: small-abcde, ray.io/node-type: worker, ray.io/group: gpu, ray.io/serve: 'true'}
    container: {resources: {requests: {nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}}
  ml/chat-abcde:
    on: [g5]
    kind: Pod
    owner: ray.io/v1/RayCluster
    selector: {ray.io/cluster: chat-abcde, ray.io/node-type: head, ray.io/group: gpu, ray.io/serve: 'true'}
    container: {resources: {requests: {nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}}
cases:
  one worker stops the model: {ask: [g1], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica]}
  each worker has a replica: {ask: [g3], verdict: safe, outcome: finishes, exit: 0}
  without the RayService, that is assumed:
    {ask: [g1], without: [RayService], verdict: safe, outcome: finishes, exit: 0, shows: [fits on one worker]}
  the cure for the head is in the RayService:
    {ask: [g5], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica], shows: [RayService], hides: [kubectl edit]}
---
apiVersion: ray.io/v1
kind: RayService
metadata: {name: large, namespace: ml}
spec:
  serveConfigV2: |
    applications:
    - args: {llm_configs: [{engine_kwargs: {tensor_parallel_size: 8, pipeline_parallel_size: 2}, deployment_config: {num_replicas: 1}}]}
---
apiVersion: ray.io/v1
kind: RayService
metadata: {name: small, namespace: ml}
spec:
  serveConfigV2: |
    applications:
    - args: {llm_configs: [{engine_kwargs: {tensor_parallel_size: 8, pipeline_parallel_size: 1}, deployment_config: {num_replicas: 2}}]}
