nodes: [n1, n2]
nodeFields:
  n1: {object: {status: {conditions: [{type: Ready, status: 'False', reason: KubeletNotReady, message: 'container runtime network not ready: NetworkPluginNotReady'}]}}}
run:
  shop/web: {on: [n1, n2], each: [{status: {conditions: [{type: Ready, status: 'False'}]}}]}
cases:
  the answer quotes the kubelet:
    {ask: [placement], verdict: unsafe, exit: 0, findings: [node-not-ready], opens: [NetworkPluginNotReady], hides: [bring n1 back], saved: true}
