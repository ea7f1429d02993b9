# Nothing shows that the pods of an unknown controller are replicas of each other.
nodes: [n1, n2, n3]
run:
  ai/serve:
    on: [n1, n2]
    kind: Pod
    owner: example.com/v1/Server
    each: [{}, {spec: {containers: [{name: router, image: 'example.com/router:1'}]}}]
cases:
  the answer states that it assumes so:
    ask: [n1]
    verdict: safe
    outcome: finishes
    exit: 0
    shows: [replicas of each other]
