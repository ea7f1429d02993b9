# GPUStack's own chart without the operator: a server, a gateway with its controller, a plugin server.
nodes: [n1, n2, n3, plain]
run:
  gpustack-system/gpustack-higress-plugins:
    on: [n1]
    spec: {containers: [{name: higress-plugins}]}
    deployment: {metadata: {name: gpustack-higress-plugins, namespace: gpustack-system, labels: {helm.sh/chart: gpustack-chart-2.2.3, app.kubernetes.io/instance: gpustack}}}
  gpustack-system/higress-gateway: {on: [n1, n1]}
  gpustack-system/higress-controller: {on: [n1]}
  shop/web: {on: [plain, n2]}
cases:
  the result says what the outage of a component stops, and for how long:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    absent: [install-not-found, replacement-pending]
    document: {/losses/0/stops: "GPUStack's UI, API and scheduler stop for minutes. Up to version 2.2 no model answers either"}
  a node without GPUStack components is safe:
    {ask: [plain], verdict: safe, outcome: finishes, exit: 0, absent: [install-not-found]}
  placement lists each workload of the chart as a component:
    ask: [placement]
    verdict: at-risk
    exit: 0
    findings: [below-ha-replicas: at-risk, replicas-share-node: at-risk]
    document: {/install/release: gpustack, /components/0/name: gpustack-higress-plugins, /components/3/name: gpustack-server, /components/3/kind: StatefulSet}
  verify reports that the installation does not survive a node loss:
    {ask: [verify], verdict: at-risk, exit: 1, findings: [below-ha-replicas: at-risk], absent: [install-not-found], document: {/survivesAnyNode: false}}
  once the other risks are settled, the server needs no flag:
    ask: [verify, --accept, 'below-ha-replicas=gpustack-higress-plugins,below-ha-replicas=higress-controller,replicas-share-node']
    verdict: safe
    exit: 0
    findings: [failure-stays-down]
    shows: [limit If n1 fails]
  a gate that still has flags for the server passes:
    ask: [verify, --accept, 'below-ha-replicas=gpustack-higress-plugins,below-ha-replicas=higress-controller,replicas-share-node',
      --accept=below-ha-replicas=gpustack-system/gpustack-server, --accept=failure-stays-down=gpustack-system/gpustack-server]
    verdict: safe
    exit: 0
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: gpustack-server, namespace: gpustack-system, labels: {helm.sh/chart: gpustack-chart-2.2.3, app.kubernetes.io/instance: gpustack}}
spec: {replicas: 1, selector: {matchLabels: {app: gpustack-server}}, template: {metadata: {labels: {app: gpustack-server}}, spec: {containers: [{name: gpustack-server}]}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: gpustack-server-0
  namespace: gpustack-system
  labels: {app: gpustack-server}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: gpustack-server, uid: '', controller: true}]
spec: {nodeName: n1, containers: [{name: gpustack-server}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
