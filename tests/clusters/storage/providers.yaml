# cms and shop mount a volume of an NFS server in the cluster. Ceph has a monitor on each of three nodes.
nodes: [n1, n2, n3, n4]
run:
  storage/nfs: {on: [n4]}
  site/cms: {on: [n2], spec: &mount {volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]}}
  site/shop: {on: [n3], spec: *mount}
  rook-ceph/mon-a: {on: [n1], labels: {app: rook-ceph-mon, mon: a}, spec: {nodeSelector: {kubernetes.io/hostname: n1}}}
  rook-ceph/mon-b: {on: [n2], labels: {app: rook-ceph-mon, mon: b}, spec: {nodeSelector: {kubernetes.io/hostname: n2}}}
  rook-ceph/mon-c: {on: [n3], labels: {app: rook-ceph-mon, mon: c}, spec: {nodeSelector: {kubernetes.io/hostname: n3}}}
cases:
  the users of an NFS server hang during its drain:
    {ask: [n4], verdict: at-risk, outcome: finishes, exit: 1, findings: [dependency-outage: at-risk], shows: [cms and shop hang]}
  the users of an NFS server hang after its failure:
    {ask: [node-failure, n4], verdict: at-risk, exit: 1, findings: [dependency-outage: at-risk], shows: [cms and shop hang]}
  a rollout that keeps the NFS server Ready is safe:
    {ask: [rollout-preflight, deployment/nfs, -n, storage], verdict: safe, exit: 0, absent: [dependency-outage]}
  the users of an NFS server hang if its rollout stops it:
    ask: [rollout-preflight, deployment/nfs, -n, storage, --with, "kubectl patch deploy nfs --type=merge -p 'spec: {strategy: {type: Recreate}}'"]
    verdict: at-risk
    exit: 1
    findings: [dependency-outage: at-risk]
  the drain of one of three monitors is safe:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0}
  the drain of two of three monitors is unsafe:
    {ask: [n1, n2], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe], shows: [no quorum]}
---
{apiVersion: v1, kind: Service, metadata: {name: nfs, namespace: storage}, spec: {selector: {app: nfs}, ports: [{port: 2049}]}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: files, namespace: site, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
spec: {volumeName: files, accessModes: [ReadWriteMany]}
status: {phase: Bound}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: files}, spec: {nfs: {server: nfs.storage.svc.cluster.local}, accessModes: [ReadWriteMany], claimRef: {namespace: site, name: files}}}
