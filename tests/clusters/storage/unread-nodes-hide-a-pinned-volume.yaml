# A replacement is tied to the drained node by its volume, which only the Nodes show.
recording: volume-local
nodes: []
cases:
  accepting a Pending replacement does not accept what unread Nodes hide:
    {ask: [n1, --accept=replacement-pending], without: [Node], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [no nodes]}
