# KServe 0.17 adds a variable to every predictor. wide has a workerSpec.
nodes: [n1, n2, n3]
run:
  kserve/manager: {on: [n1], container: {image: 'kserve/kserve-controller:v0.16.0'}}
  ml/granite:
    on: [n2]
    owner: serving.kserve.io/v1beta1/InferenceService
    labels: {serving.kserve.io/inferenceservice: granite, component: predictor}
    object: {metadata: {labels: {component: predictor}}, spec: {strategy: {type: Recreate}}}
  big/wide-predictor:
    on: [n3]
    owner: serving.kserve.io/v1beta1/InferenceService
    labels: {serving.kserve.io/inferenceservice: wide, component: predictor, isvc.generation: '1'}
cases:
  that version restarts the model:
    ask: [rollout-preflight, --with, 'kubectl set image deployment/manager -n kserve main=kserve/kserve-controller:v0.17.0']
    verdict: at-risk
    exit: 1
    findings: [single-replica]
  another version is assumed not to:
    ask: [rollout-preflight, --with, 'kubectl set image deployment/manager -n kserve main=kserve/kserve-controller:v0.16.1']
    verdict: safe
    exit: 0
    shows: [InferenceService granite]
  the cure for Recreate is the strategy: {ask: [audit, -n, ml], verdict: at-risk, exit: 1, findings: [single-replica], shows: [deploymentStrategy]}
  a workerSpec allows no replica: {ask: [node-failure, n3], verdict: at-risk, exit: 1, findings: [failure-outage], hides: [raise the replicas]}
