# Both replicas are on the drained node, and only one replacement can run.
nodes: [n1, n2]
run:
  app/model: {on: [n1, n1], spec: {containers: [{name: main, resources: {requests: {cpu: "7"}}}]}}
  app/other: {on: [n2], spec: {containers: [{name: main, resources: {requests: {cpu: "4"}}}]}}
cases:
  the finding names the full outage first:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document:
      /findings/0/message: model has no Ready pod until a replacement is Ready. Then it runs 1 of 2 replicas until you uncordon n1
