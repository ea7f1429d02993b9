# A pod may take longer to stop than the drainer waits.
nodes: [n1, n2]
run:
  app/web: {on: [n1, n2], spec: {terminationGracePeriodSeconds: 3600}}
cases:
  the fix for an EKS node group update does not suggest --timeout:
    ask: [n1, --by, eks]
    verdict: at-risk
    outcome: fails
    exit: 1
    document: {/findings/0/remedy/text: "drain n1 with kubectl first, or shorten that grace period"}
