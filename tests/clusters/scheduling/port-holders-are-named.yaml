# In the worst run, both old NFS controllers are deleted, and one new pod ends up blocking the other.
nodes: []
recording: ha-one-node
cases:
  an unknown control plane is no finding if the failure is unsafe anyway:
    {ask: [node-failure, n1], verdict: unsafe, exit: 1, findings: [webhook-unserved], absent: [not-assessed]}
  the evidence names the pods that hold the port now:
    ask: [rollout-preflight, deployment/csi-nfs-controller, -n, gpustack-system]
    verdict: unsafe
    exit: 1
    document:
      /findings/0/evidence/0: "n1: csi-nfs-controller-6f87bd899b-plvp4 binds 29652 (argument --http-endpoint=localhost:29652 of container liveness-probe)"
