# GPUStack supports only one server. Its volume is already on NFS, so no change is left to advise.
nodes: [n1, n2]
run:
  gpustack-system/gpustack-server:
    {kind: StatefulSet, on: [n1], mounts: [data], container: {name: gpustack-server}}
claims:
  gpustack-system/data: {nfs: {server: files.example.com}}
cases:
  verify does not ask for a shareable volume:
    ask: [verify]
    verdict: unsafe
    exit: 1
    findings: [below-ha-replicas: at-risk]
    shows: ["--accept=below-ha-replicas=gpustack-system/gpustack-server"]
    hides: [keep its volume]
  accepting its one replica accepts its outage:
    {ask: [verify, --accept, below-ha-replicas=gpustack-server], verdict: safe, exit: 0, findings: [failure-stays-down], shows: [ACCEPTED]}
