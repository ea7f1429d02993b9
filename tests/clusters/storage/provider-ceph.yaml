# Six OSD hosts in three zones, two managers, and the metadata servers of two file systems.
nodes: [a1, a2, b1, b2, c1, c2, n1, n2, n3, users]
nodeFields:
  a1: {labels: {topology.kubernetes.io/zone: a}}
  a2: {labels: {topology.kubernetes.io/zone: a}}
  b1: {labels: {topology.kubernetes.io/zone: b}}
  b2: {labels: {topology.kubernetes.io/zone: b}}
  c1: {labels: {topology.kubernetes.io/zone: c}}
  c2: {labels: {topology.kubernetes.io/zone: c}}
run:
  rook-ceph/osd-a1: {on: [a1], labels: {app: rook-ceph-osd, osd: a1}, spec: {nodeSelector: {kubernetes.io/hostname: a1}}}
  rook-ceph/osd-a2: {on: [a2], labels: {app: rook-ceph-osd, osd: a2}, spec: {nodeSelector: {kubernetes.io/hostname: a2}}}
  rook-ceph/osd-b1: {on: [b1], labels: {app: rook-ceph-osd, osd: b1}, spec: {nodeSelector: {kubernetes.io/hostname: b1}}}
  rook-ceph/osd-b2: {on: [b2], labels: {app: rook-ceph-osd, osd: b2}, spec: {nodeSelector: {kubernetes.io/hostname: b2}}}
  rook-ceph/osd-c1: {on: [c1], labels: {app: rook-ceph-osd, osd: c1}, spec: {nodeSelector: {kubernetes.io/hostname: c1}}}
  rook-ceph/osd-c2: {on: [c2], labels: {app: rook-ceph-osd, osd: c2}, spec: {nodeSelector: {kubernetes.io/hostname: c2}}}
  rook-ceph/mgr-a: {on: [n1], labels: {app: rook-ceph-mgr, mgr: a}}
  rook-ceph/mgr-b: {on: [n2], labels: {app: rook-ceph-mgr, mgr: b}}
  rook-ceph/mds-spread-a: {on: [n1], labels: {app: rook-ceph-mds, rook_file_system: spread, mds: a}}
  rook-ceph/mds-spread-b: {on: [n2], labels: {app: rook-ceph-mds, rook_file_system: spread, mds: b}}
  rook-ceph/mds-shared-a: {on: [n3], labels: {app: rook-ceph-mds, rook_file_system: shared, mds: a}}
  rook-ceph/mds-shared-b: {on: [n3], labels: {app: rook-ceph-mds, rook_file_system: shared, mds: b}}
  app/cms: {on: [users], mounts: [uploads]}
  app/wiki: {on: [users], mounts: [pages]}
claims:
  # A subvolume group has a hash as its clusterID.
  app/uploads: {csi: {driver: rook-ceph.cephfs.csi.ceph.com, volumeAttributes: {clusterID: 80fc4f4bacc064be641633e6ed25ba7e, fsName: shared}}}
  app/pages: {csi: {driver: rook-ceph.cephfs.csi.ceph.com, volumeAttributes: {clusterID: rook-ceph, fsName: spread}}}
cases:
  a standby replaces a manager and a metadata server:
    {ask: [node-failure, n1], verdict: safe, exit: 0}
  the drain of a daemon with a standby is safe:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0}
  the users of a file system hang without its metadata servers:
    {ask: [node-failure, n3], verdict: at-risk, exit: 1, findings: [dependency-outage: at-risk], shows: [cms hangs], hides: [wiki]}
  the loss of one of three zones is only a possible outage:
    ask: [node-failure, -l, topology.kubernetes.io/zone=a]
    verdict: at-risk
    exit: 1
    findings: [dependency-outage: at-risk]
    shows: ["failureDomain: zone"]
    hides: [at least three hosts]
  the loss of hosts in two zones is unsafe:
    {ask: [node-failure, a1, b1], verdict: unsafe, exit: 1, findings: [failure-stays-down: unsafe], hides: [at least three hosts]}
