nodes: [n1, n10]
run:
  app/web: {on: [n10], spec: {nodeSelector: {kubernetes.io/hostname: n10}}}
cases:
  the message names the right node if one node name is a prefix of another:
    ask: [drain-plan, n1, n10, --by, kured]
    verdict: unsafe
    outcome: finishes
    exit: 1
    document: {/findings/0/message: web has no Ready pod until n10 is back}
  the message refers to all nodes of a batch:
    ask: [drain-plan, n1, n10, --by, kured, --max-unavailable, "2"]
    verdict: unsafe
    outcome: finishes
    exit: 1
    document: {/findings/0/message: web has no Ready pod until the nodes are back}
