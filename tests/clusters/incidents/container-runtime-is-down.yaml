# The kubelet of n1 responds, but stops no pod. That of n2 lacks only its network.
nodes: [n1, n2, n3, n4]
nodeFields:
  n1:
    object:
      spec: &tainted {taints: [{key: node.kubernetes.io/not-ready, effect: NoSchedule}]}
      status: {conditions: [{type: Ready, status: 'False', reason: KubeletNotReady, message: container runtime is down}]}
  n2:
    object:
      spec: *tainted
      status: {conditions: [{type: Ready, status: 'False', reason: KubeletNotReady, message: 'container runtime network not ready: NetworkReady=false'}]}
run:
  app/web: {on: [n1, n2, n3, n4], each: [&lost {status: {conditions: [{type: Ready, status: 'False'}]}}, *lost]}
  app/solo: {on: [n1], unready: true, object: {spec: {strategy: {type: Recreate}}}}
  logs/agent: {on: [n1, n2, n3, n4], kind: DaemonSet, spec: {hostNetwork: true, tolerations: [{operator: Exists}]}}
cases:
  its drain may hang:
    ask: [n1]
    verdict: at-risk
    outcome: hangs
    exit: 1
    findings: [node-not-responding: at-risk]
    shows: [container runtime is down, repair what the kubelet of n1 reports]
  a kubelet without a network stops pods: {ask: [n2], verdict: safe, outcome: finishes, exit: 0, absent: [node-not-responding]}
  the rollout of a DaemonSet may stall:
    {ask: [rollout-preflight, daemonset/agent, -n, logs], verdict: at-risk, exit: 1, findings: [rollout-stalls], shows: [repair what the kubelet of n1 reports]}
  a rollout with Recreate may stall:
    {ask: [rollout-preflight, deployment/solo, -n, app], verdict: at-risk, exit: 1, findings: [rollout-stalls]}
  its failure says that it is NotReady:
    {ask: [node-failure, n1], verdict: safe, exit: 0, document: {/brokenNow: [n1 is NotReady, solo is down, n2 is NotReady]}}
