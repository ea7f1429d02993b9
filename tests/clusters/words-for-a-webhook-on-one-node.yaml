recording: traps-four-nodes
nodes: []
run: {}
cases:
  the audit also warns of the drain:
    {ask: [audit], verdict: unsafe, exit: 1, findings: [webhook-unserved], opens: [is also unsafe]}
