# One of two monitors is no majority. All of Ceph stops, also the volume of shop/db on n3, and Rook cannot replace a monitor without a quorum. Run three.
# https://github.com/rook/rook/issues/6413
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  rook-ceph/rook-ceph-mon-a:
    on: [n1]
    labels: {app: rook-ceph-mon, ceph_daemon_id: a, ceph_daemon_type: mon, mon: a, mon_cluster: rook-ceph, rook_cluster: rook-ceph}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: mon
      image: 'registry.example/mon:1.0'
      ports: [{name: main, containerPort: 3300}]
      volumeMounts: [{name: data, mountPath: /var/lib/ceph/mon}]
    spec: {nodeSelector: {kubernetes.io/hostname: n1}, volumes: [{name: data, hostPath: {path: /var/lib/rook/mon-a/data}}]}
    startup: 10
    object:
      metadata: {ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph, controller: true}]}
      spec: {strategy: {type: Recreate}}
  rook-ceph/rook-ceph-mon-b:
    on: [n2]
    labels: {app: rook-ceph-mon, ceph_daemon_id: b, ceph_daemon_type: mon, mon: b, mon_cluster: rook-ceph, rook_cluster: rook-ceph}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: mon
      image: 'registry.example/mon:1.0'
      ports: [{name: main, containerPort: 3300}]
      volumeMounts: [{name: data, mountPath: /var/lib/ceph/mon}]
    spec: {nodeSelector: {kubernetes.io/hostname: n2}, volumes: [{name: data, hostPath: {path: /var/lib/rook/mon-b/data}}]}
    startup: 10
    object:
      metadata: {ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph, controller: true}]}
      spec: {strategy: {type: Recreate}}
  rook-ceph/rook-ceph-osd-0:
    on: [n1]
    selector: {app: rook-ceph-osd, ceph-osd-id: '0', rook_cluster: rook-ceph}
    labels: {ceph_daemon_type: osd, osd: '0', failure-domain: n1, topology-location-host: n1}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container: {name: osd, image: 'registry.example/osd:1.0', volumeMounts: [{name: data, mountPath: /var/lib/ceph/osd}]}
    spec: {nodeSelector: {kubernetes.io/hostname: n1}, volumes: [{name: data, hostPath: {path: /var/lib/rook/osd-0}}]}
    startup: 10
    object:
      metadata: {ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph, controller: true}]}
      spec: {strategy: {type: Recreate}}
  rook-ceph/rook-ceph-osd-1:
    on: [n2]
    selector: {app: rook-ceph-osd, ceph-osd-id: '1', rook_cluster: rook-ceph}
    labels: {ceph_daemon_type: osd, osd: '1', failure-domain: n2, topology-location-host: n2}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container: {name: osd, image: 'registry.example/osd:1.0', volumeMounts: [{name: data, mountPath: /var/lib/ceph/osd}]}
    spec: {nodeSelector: {kubernetes.io/hostname: n2}, volumes: [{name: data, hostPath: {path: /var/lib/rook/osd-1}}]}
    startup: 10
    object:
      metadata: {ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph, controller: true}]}
      spec: {strategy: {type: Recreate}}
  rook-ceph/rook-ceph-osd-2:
    on: [n3]
    selector: {app: rook-ceph-osd, ceph-osd-id: '2', rook_cluster: rook-ceph}
    labels: {ceph_daemon_type: osd, osd: '2', failure-domain: n3, topology-location-host: n3}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container: {name: osd, image: 'registry.example/osd:1.0', volumeMounts: [{name: data, mountPath: /var/lib/ceph/osd}]}
    spec: {nodeSelector: {kubernetes.io/hostname: n3}, volumes: [{name: data, hostPath: {path: /var/lib/rook/osd-2}}]}
    startup: 10
    object:
      metadata: {ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph, controller: true}]}
      spec: {strategy: {type: Recreate}}
  rook-ceph/rook-ceph-operator:
    on: [n3]
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container: {name: rook-ceph-operator, image: 'registry.example/rook-ceph-operator:1.0'}
    startup: 10
    object: {spec: {strategy: {type: Recreate}}}
  shop/db:
    on: [n3]
    kind: StatefulSet
    selector: {app.kubernetes.io/name: db}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: postgres
      image: 'registry.example/postgres:1.0'
      ports: [{name: main, containerPort: 5432}]
      readinessProbe: {tcpSocket: {port: 5432}}
      volumeMounts: [{name: data, mountPath: /data}]
    startup: 20
    object:
      spec:
        serviceName: db
        volumeClaimTemplates:
          - apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], storageClassName: ceph-block, resources: {requests: {storage: 8Gi}}}
    pod: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]}}
    service: {ports: [{name: main, port: 5432, targetPort: 5432}]}
claims:
  shop/data-db-0:
    capacity: {storage: 8Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: ceph-block
    csi: {driver: rook-ceph.rbd.csi.ceph.com, volumeHandle: shop-data-db-0, volumeAttributes: {clusterID: rook-ceph, pool: replicapool}}
cases:
  one of two ceph monitors:
    ask: [node-failure, n1]
    verdict: unsafe
    exit: 1
    findings: [{dependency-outage: unsafe}, {failure-stays-down: unsafe}]
    shows: [quorum]
---
apiVersion: v1
kind: Service
metadata:
  name: rook-ceph-mon-a
  namespace: rook-ceph
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph, controller: true}]
spec:
  selector: {app: rook-ceph-mon, ceph_daemon_id: a, ceph_daemon_type: mon, mon: a, mon_cluster: rook-ceph, rook_cluster: rook-ceph}
  ports: [{name: main, port: 3300, targetPort: 3300}]
---
apiVersion: v1
kind: Service
metadata:
  name: rook-ceph-mon-b
  namespace: rook-ceph
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph, controller: true}]
spec:
  selector: {app: rook-ceph-mon, ceph_daemon_id: b, ceph_daemon_type: mon, mon: b, mon_cluster: rook-ceph, rook_cluster: rook-ceph}
  ports: [{name: main, port: 3300, targetPort: 3300}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rook-ceph-osd
  namespace: rook-ceph
  generation: 1
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph, controller: true}]
spec: {selector: {matchLabels: {app: rook-ceph-osd}}, maxUnavailable: 1}
status: {observedGeneration: 1, expectedPods: 3, currentHealthy: 3, desiredHealthy: 2, disruptionsAllowed: 1}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: ceph-block}
provisioner: rook-ceph.rbd.csi.ceph.com
volumeBindingMode: Immediate
allowVolumeExpansion: true
reclaimPolicy: Delete
parameters: {clusterID: rook-ceph, pool: replicapool}
---
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: rook-ceph.rbd.csi.ceph.com}, spec: {attachRequired: true}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n1}, spec: {drivers: [{name: rook-ceph.rbd.csi.ceph.com, nodeID: n1}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n2}, spec: {drivers: [{name: rook-ceph.rbd.csi.ceph.com, nodeID: n2}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n3}, spec: {drivers: [{name: rook-ceph.rbd.csi.ceph.com, nodeID: n3}]}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: csi-5zjkdjdcsfs29qg2}
spec: {attacher: rook-ceph.rbd.csi.ceph.com, nodeName: n3, source: {persistentVolumeName: shop-data-db-0}}
status: {attached: true}
