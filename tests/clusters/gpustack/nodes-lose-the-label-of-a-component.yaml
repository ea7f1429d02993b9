# GPUStack's HA installation. Only the CSI controllers select the label that the change removes.
nodes: []
recording: ha-three-nodes
cases:
  only a replica that still selects the failed node waits for it:
    ask: [node-failure, n1, --with, kubectl label node n1 n2 n3 kubernetes.io/os-]
    verdict: unknown
    exit: 3
    document:
      /workloads/1/name: gpustack-operator-worker
      /workloads/1/cause: spread
      /workloads/3/name: csi-nfs-controller
      /workloads/3/cause: node-selector
