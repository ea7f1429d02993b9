# The surge pod needs a node without the host port. The pods name only two of the three nodes.
nodes: [n1, n2, n3]
run:
  app/nfs:
    on: [n1, n2]
    spec: {hostNetwork: true}
    container: {args: ['--http-endpoint=localhost:29652'], livenessProbe: {httpGet: {host: localhost, port: 29652}}}
cases:
  no cure rests on them:
    {ask: [audit], without: [Node], verdict: unknown, exit: 3, notAssessed: [where the new pods], hides: [Recreate]}
