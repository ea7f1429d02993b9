# Each case has its own drained node.
nodes: [history, flag, second, sentinel, last, shards, unknown, scratch, spare]
namespaces: [app]
cases:
  the history of Prometheus is deleted:
    ask: [history]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [local-data: at-risk]
  a flag names the data directory:
    ask: [flag]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [local-data: at-risk]
  the finding names the second evicted pod if only that one has data:
    ask: [second]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document:
      /findings/0/message: the data of mixed-1 in /var/lib/mysql is deleted
  Redis under Sentinel copies its data from a replica:
    ask: [sentinel]
    verdict: safe
    outcome: finishes
    exit: 0
    document:
      /findings/0/message: the data of redis-ha-0 in /data is copied again from a replica
  Redis data is at risk if no replica remains to copy from:
    ask: [last]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [local-data: at-risk]
  replicas without Sentinel may be shards:
    ask: [shards]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [local-data: at-risk]
  a volume at an unknown path is named:
    ask: [unknown]
    verdict: safe
    outcome: finishes
    exit: 0
    document:
      /findings/0/message: emptyDir store (/srv/uploads) of files-0 is deleted
    shows: [/srv/uploads of files]
  scratch space is not named:
    ask: [scratch]
    verdict: safe
    outcome: finishes
    exit: 0
    document:
      /findings/0/message: the emptyDir data of web-0 is deleted
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: prometheus, namespace: app}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: prometheus}}
  template:
    metadata: {labels: {app: prometheus}}
    spec: {containers: [{name: main, volumeMounts: [{name: store, mountPath: /prometheus}]}], volumes: [{name: store, emptyDir: {}}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: prometheus-0
  namespace: app
  labels: {app: prometheus}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: prometheus, uid: '', controller: true}]
spec:
  nodeName: history
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /prometheus}]}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: prometheus-1
  namespace: app
  labels: {app: prometheus}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: prometheus, uid: '', controller: true}]
spec:
  nodeName: spare
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /prometheus}]}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: tsdb, namespace: app}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: tsdb}}
  template:
    metadata: {labels: {app: tsdb}}
    spec:
      containers: [{name: main, args: [--storage.tsdb.path=/mnt/fast/tsdb], volumeMounts: [{name: store, mountPath: /mnt/fast}]}]
      volumes: [{name: store, emptyDir: {}}]
---
apiVersion: v1
kind: Pod
metadata:
  name: tsdb-0
  namespace: app
  labels: {app: tsdb}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: tsdb, uid: '', controller: true}]
spec:
  nodeName: flag
  containers: [{name: main, args: [--storage.tsdb.path=/mnt/fast/tsdb], volumeMounts: [{name: store, mountPath: /mnt/fast}]}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: tsdb-1
  namespace: app
  labels: {app: tsdb}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: tsdb, uid: '', controller: true}]
spec:
  nodeName: spare
  containers: [{name: main, args: [--storage.tsdb.path=/mnt/fast/tsdb], volumeMounts: [{name: store, mountPath: /mnt/fast}]}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mixed, namespace: app}
spec:
  replicas: 5
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: mixed}}
  template:
    metadata: {labels: {app: mixed}}
    spec: {containers: [{name: main, volumeMounts: [{name: store, mountPath: /tmp}]}], volumes: [{name: store, emptyDir: {}}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: mixed-0
  namespace: app
  labels: {app: mixed}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: mixed, uid: '', controller: true}]
spec:
  nodeName: second
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /tmp}]}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: mixed-1
  namespace: app
  labels: {app: mixed}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: mixed, uid: '', controller: true}]
spec:
  nodeName: second
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /var/lib/mysql}]}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: mixed-2
  namespace: app
  labels: {app: mixed}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: mixed, uid: '', controller: true}]
spec:
  nodeName: spare
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /tmp}]}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: mixed-3
  namespace: app
  labels: {app: mixed}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: mixed, uid: '', controller: true}]
spec:
  nodeName: spare
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /tmp}]}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: mixed-4
  namespace: app
  labels: {app: mixed}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: mixed, uid: '', controller: true}]
spec:
  nodeName: spare
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /tmp}]}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis-ha, namespace: app}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: redis-ha}}
  template:
    metadata: {labels: {app: redis-ha}}
    spec:
      containers: [{name: main, volumeMounts: [{name: store, mountPath: /data}]}, {name: sentinel}]
      volumes: [{name: store, emptyDir: {}}]
---
apiVersion: v1
kind: Pod
metadata:
  name: redis-ha-0
  namespace: app
  labels: {app: redis-ha}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: redis-ha, uid: '', controller: true}]
spec:
  nodeName: sentinel
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /data}]}, {name: sentinel}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: redis-ha-1
  namespace: app
  labels: {app: redis-ha}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: redis-ha, uid: '', controller: true}]
spec:
  nodeName: spare
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /data}]}, {name: sentinel}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: redis-ha-2
  namespace: app
  labels: {app: redis-ha}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: redis-ha, uid: '', controller: true}]
spec:
  nodeName: spare
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /data}]}, {name: sentinel}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache, namespace: app}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec:
      containers: [{name: main, volumeMounts: [{name: store, mountPath: /data}]}, {name: sentinel}]
      volumes: [{name: store, emptyDir: {}}]
---
apiVersion: v1
kind: Pod
metadata:
  name: cache-0
  namespace: app
  labels: {app: cache}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: cache, uid: '', controller: true}]
spec:
  nodeName: last
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /data}]}, {name: sentinel}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: cache-1
  namespace: app
  labels: {app: cache}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: cache, uid: '', controller: true}]
spec:
  nodeName: last
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /data}]}, {name: sentinel}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: minio, namespace: app}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: minio}}
  template:
    metadata: {labels: {app: minio}}
    spec: {containers: [{name: main, volumeMounts: [{name: store, mountPath: /data}]}], volumes: [{name: store, emptyDir: {}}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: minio-0
  namespace: app
  labels: {app: minio}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: minio, uid: '', controller: true}]
spec:
  nodeName: shards
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /data}]}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: minio-1
  namespace: app
  labels: {app: minio}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: minio, uid: '', controller: true}]
spec:
  nodeName: spare
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /data}]}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: minio-2
  namespace: app
  labels: {app: minio}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: minio, uid: '', controller: true}]
spec:
  nodeName: spare
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /data}]}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: files, namespace: app}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: files}}
  template:
    metadata: {labels: {app: files}}
    spec: {containers: [{name: main, volumeMounts: [{name: store, mountPath: /srv/uploads}]}], volumes: [{name: store, emptyDir: {medium: Memory}}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: files-0
  namespace: app
  labels: {app: files}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: files, uid: '', controller: true}]
spec:
  nodeName: unknown
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /srv/uploads}]}]
  volumes: [{name: store, emptyDir: {medium: Memory}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: files-1
  namespace: app
  labels: {app: files}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: files, uid: '', controller: true}]
spec:
  nodeName: spare
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /srv/uploads}]}]
  volumes: [{name: store, emptyDir: {medium: Memory}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web, namespace: app}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, volumeMounts: [{name: store, mountPath: /tmp}]}], volumes: [{name: store, emptyDir: {}}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-0
  namespace: app
  labels: {app: web}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: '', controller: true}]
spec:
  nodeName: scratch
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /tmp}]}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-1
  namespace: app
  labels: {app: web}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: '', controller: true}]
spec:
  nodeName: spare
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /tmp}]}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
