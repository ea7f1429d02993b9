nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    service: {ports: [{port: 443}]}
  gpustack-system/csi-nfs-controller:
    on: [n1, n1]
    selector: {app: csi-nfs-controller, app.kubernetes.io/name: csi-driver-nfs}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    spec: {hostNetwork: true}
    container: {name: nfs, args: [--drivername=nfs.csi.gpustack.ai, '--http-endpoint=localhost:29652']}
    object: {spec: {strategy: {type: Recreate}}}
    each: [{}, {status: {conditions: [{type: Ready, status: 'False'}]}}]
cases:
  audit advises the spread:
    ask: [audit]
    verdict: at-risk
    exit: 1
    findings: [replicas-not-ready]
    absent: [strategy-recreate]
    opens: [another replica holds host port 29652]
    shows: [add a topology spread constraint to csi-nfs-controller]
    hides: [free the port, add a node]
  placement advises the spread:
    ask: [placement]
    verdict: at-risk
    exit: 0
    findings: [replicas-not-ready]
    absent: [strategy-recreate]
    opens: [another replica holds host port 29652]
    shows: [add a topology spread constraint to csi-nfs-controller]
    hides: [free the port, add a node]
  so does a rollout:
    ask: [rollout-preflight, deployment/csi-nfs-controller, -n, gpustack-system]
    verdict: at-risk
    exit: 1
    findings: [rollout-stalls]
    shows: [add a topology spread constraint to csi-nfs-controller]
    hides: [free the port]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: worker.gpustack.ai, namespace: gpustack-system}
spec: {holderIdentity: 'gpustack-operator-worker-1-0_1', leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:58Z'}
