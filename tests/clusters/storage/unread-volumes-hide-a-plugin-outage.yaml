# The CSI plugin of n1 is not Ready. Only the PersistentVolume shows that db needs it.
nodes: [n1, n2, n3]
run:
  csi/disk-plugin:
    on: [n1, n2, n3]
    kind: DaemonSet
    spec:
      volumes:
        - {name: registry, hostPath: {path: /var/lib/kubelet/plugins_registry}}
        - {name: socket, hostPath: {path: /var/lib/kubelet/plugins/disk.csi.example.com}}
    each: [{status: {conditions: [{type: Ready, status: "False"}]}}]
  app/db: {on: [n1, n2], kind: StatefulSet, mounts: [files]}
  app/cache: {on: [n2, n3], kind: StatefulSet, mounts: [files]}
claims:
  app/files: {csi: {driver: disk.csi.example.com, volumeHandle: files}}
cases:
  the rollout may stall:
    {ask: [rollout-preflight, sts/db, -n, app], verdict: at-risk, exit: 1, findings: [rollout-stalls]}
  it is unknown without the volumes:
    {ask: [rollout-preflight, sts/db, -n, app], without: [PersistentVolume], verdict: unknown, exit: 3, notAssessed: [persistentvolumes]}
  it is unknown without the claims:
    {ask: [rollout-preflight, sts/db, -n, app], without: [PersistentVolumeClaim], verdict: unknown, exit: 3, notAssessed: [persistentvolumeclaims]}
  a rollout on nodes with Ready plugins needs no volumes:
    {ask: [rollout-preflight, sts/cache, -n, app], without: [PersistentVolume], verdict: safe, exit: 0}
