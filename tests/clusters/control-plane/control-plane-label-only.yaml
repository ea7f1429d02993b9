# Only a label says that the node belongs to the control plane.
nodes: [master, worker]
cases:
  the effect of rebooting the labeled node is unknown:
    ask: [master]
    verdict: safe
    outcome: finishes
    exit: 0
    document:
      /reboot/verdict: unknown
---
apiVersion: v1
kind: Node
metadata: {name: master, labels: {node-role.kubernetes.io/control-plane: 'true'}}
status: {nodeInfo: {kubeletVersion: v1.34.4}, conditions: [{type: Ready, status: 'True'}]}
