# GPUStack supports only one server. Its volume is already on NFS, so no change is left to advise.
nodes: [n1, n2]
run:
  gpustack-system/gpustack-server:
    {kind: StatefulSet, on: [n1], mounts: [data], container: {name: gpustack-server}}
claims:
  gpustack-system/data: {nfs: {server: files.example.com}}
cases:
  verify does not ask for a shareable volume:
    {ask: [verify], verdict: safe, exit: 0, findings: [below-ha-replicas: at-risk], opens: [OK], hides: [keep its volume, --accept]}
  a gate that accepts its one replica still passes:
    {ask: [verify, --accept, below-ha-replicas=gpustack-server], verdict: safe, exit: 0, findings: [failure-stays-down], opens: [OK]}
