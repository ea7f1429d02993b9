# A workload stays down if its node fails.
nodes: [n1, n2, n3]
run: {dev/vault: {on: [n2], kind: StatefulSet}, dev/web: {on: [n1, n2]}}
cases:
  placement opens with the outage:
    ask: [placement, -n, dev]
    verdict: unsafe
    exit: 0
    findings: [{failure-stays-down: unsafe}]
    hides: [Nothing can be placed better, No finding counts]
    shows: ['If n2 fails, vault stays down until you act']
  an accepted outage does not count:
    ask: [placement, -n, dev, --accept, failure-stays-down]
    verdict: safe
    exit: 0
    shows: [ACCEPTED]
  verify fails without GPUStack, too:
    ask: [verify]
    verdict: unsafe
    exit: 1
    findings: [{failure-stays-down: unsafe}]
    hides: [No check fails]
