nodes: [n1, n2]
run:
  shop/chat: {on: [n1], spec: {resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]}}
cases:
  their supply is not known:
    {ask: [gpu], verdict: unknown, exit: 3, notAssessed: [the devices of chat]}
  a node without such a pod is answered:
    {ask: [gpu, n2], verdict: safe, exit: 0}
