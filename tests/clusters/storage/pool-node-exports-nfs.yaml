# A node of a cloud's pool exports a directory. Only the PersistentVolume names it.
nodes: [n1, n2]
allNodes: {labels: {eks.amazonaws.com/nodegroup: general}}
run:
  app/web: {on: [n2], mounts: [files]}
claims:
  app/files: {nfs: {server: n1}}
cases:
  a shared claim whose volume was not read may be on the failed node:
    {ask: [node-failure, n1], without: [PersistentVolume], verdict: unknown, exit: 3, notAssessed: [storage on n1]}
