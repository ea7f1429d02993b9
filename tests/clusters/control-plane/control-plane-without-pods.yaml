# A k3s server runs the API server in its own process, and its endpoints were not captured.
nodes: [server, agent]
cases:
  the reboot of the only server stops the API:
    ask: [server]
    verdict: safe
    outcome: finishes
    exit: 0
    document:
      /reboot/findings/0/code: last-control-plane-node
  an agent runs no API server:
    ask: [agent]
    verdict: safe
    outcome: finishes
    exit: 0
    document:
      /reboot/verdict: safe
---
apiVersion: v1
kind: Node
metadata: {name: server, labels: {node-role.kubernetes.io/control-plane: 'true'}}
status: {nodeInfo: {kubeletVersion: v1.34.4+k3s1}, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: v1, kind: Node, metadata: {name: agent, labels: {}}, status: {nodeInfo: {kubeletVersion: v1.34.4+k3s1}, conditions: [{type: Ready, status: "True"}]}}
