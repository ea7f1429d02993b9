# Rook runs each OSD and monitor as a Deployment of one pod that is tied to its node. Two of three of each remain, so the storage serves.
# rook/rook pkg/operator/ceph/cluster/osd/spec.go
nodes: [n1, n2, n3]
allNodes: {allocatable: {nvidia.com/gpu: '2'}}
run:
  rook-ceph/rook-ceph-osd-0:
    on: [n1]
    labels: {app: rook-ceph-osd, ceph_daemon_id: '0', rook_cluster: rook-ceph}
    hashed: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}}
    spec: {nodeSelector: {kubernetes.io/hostname: n1}}
    startup: 20
    object:
      metadata:
        labels: {app: rook-ceph-osd, rook_cluster: rook-ceph}
        ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph, controller: true}]
      spec: {strategy: {type: Recreate}}
  rook-ceph/rook-ceph-mon-a:
    on: [n1]
    labels: {app: rook-ceph-mon, ceph_daemon_id: a, rook_cluster: rook-ceph}
    hashed: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}}
    spec: {nodeSelector: {kubernetes.io/hostname: n1}}
    startup: 20
    object:
      metadata:
        labels: {app: rook-ceph-mon, rook_cluster: rook-ceph}
        ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph, controller: true}]
      spec: {strategy: {type: Recreate}}
  rook-ceph/rook-ceph-osd-1:
    on: [n2]
    labels: {app: rook-ceph-osd, ceph_daemon_id: '1', rook_cluster: rook-ceph}
    hashed: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}}
    spec: {nodeSelector: {kubernetes.io/hostname: n2}}
    startup: 20
    object:
      metadata:
        labels: {app: rook-ceph-osd, rook_cluster: rook-ceph}
        ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph, controller: true}]
      spec: {strategy: {type: Recreate}}
  rook-ceph/rook-ceph-mon-b:
    on: [n2]
    labels: {app: rook-ceph-mon, ceph_daemon_id: b, rook_cluster: rook-ceph}
    hashed: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}}
    spec: {nodeSelector: {kubernetes.io/hostname: n2}}
    startup: 20
    object:
      metadata:
        labels: {app: rook-ceph-mon, rook_cluster: rook-ceph}
        ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph, controller: true}]
      spec: {strategy: {type: Recreate}}
  rook-ceph/rook-ceph-osd-2:
    on: [n3]
    labels: {app: rook-ceph-osd, ceph_daemon_id: '2', rook_cluster: rook-ceph}
    hashed: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}}
    spec: {nodeSelector: {kubernetes.io/hostname: n3}}
    startup: 20
    object:
      metadata:
        labels: {app: rook-ceph-osd, rook_cluster: rook-ceph}
        ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph, controller: true}]
      spec: {strategy: {type: Recreate}}
  rook-ceph/rook-ceph-mon-c:
    on: [n3]
    labels: {app: rook-ceph-mon, ceph_daemon_id: c, rook_cluster: rook-ceph}
    hashed: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}}
    spec: {nodeSelector: {kubernetes.io/hostname: n3}}
    startup: 20
    object:
      metadata:
        labels: {app: rook-ceph-mon, rook_cluster: rook-ceph}
        ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph, controller: true}]
      spec: {strategy: {type: Recreate}}
cases:
  failure of one ceph node:
    ask: [node-failure, n1]
    verdict: safe
    exit: 0
