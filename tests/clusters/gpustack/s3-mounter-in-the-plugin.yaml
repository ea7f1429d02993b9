# With --no-systemd, geesefs runs in the pod of the node plugin.
nodes: [n1, n2]
run:
  storage/csi-s3-node: {kind: DaemonSet, on: [n1, n2], container: {image: 'csi-s3-driver:1'}}
  app/reader: {on: [n1], mounts: [inside]}
  app/other: {on: [n1], mounts: [outside]}
claims:
  app/inside: {csi: {driver: ru.yandex.s3.csi, volumeHandle: a, volumeAttributes: {options: --memory-limit 1000 --no-systemd}}}
  app/outside: {csi: {driver: ru.yandex.s3.csi, volumeHandle: b, volumeAttributes: {options: --memory-limit 1000}}}
cases:
  a restart breaks the mount:
    {ask: [rollout-preflight, ds/csi-s3-node, -n, storage], verdict: at-risk, exit: 1, findings: [dependency-outage], shows: [reader loses], hides: [other loses]}
