# A DeviceTaintRule can evict pods, and is not simulated. The cluster after such a change is not known.
nodes: [n1, n2, n3]
run:
  shop/web: {on: [n1, n2]}
cases:
  the drain alone is safe:
    ask: [n1]
    outcome: finishes
    verdict: safe
    exit: 0
  the drain after the change is unknown:
    ask: [n1, --with, tests/clusters/with/device-taint-rule.yaml]
    outcome: finishes
    verdict: unknown
    exit: 3
    notAssessed: [DeviceTaintRule repair]
  the failure after the change is unknown:
    ask: [node-failure, n3, --with, tests/clusters/with/device-taint-rule.yaml]
    verdict: unknown
    exit: 3
    notAssessed: [DeviceTaintRule repair]
