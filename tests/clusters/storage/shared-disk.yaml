# ReadWriteOnce volumes: one in the template of a Deployment, and one created for a StatefulSet's replica.
nodes: [n1, n2, n3]
run:
  app/db: {on: [n1], spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: disk}}]}}
  app/web: {on: [n2]}
  app/two: {on: [n2, n2], spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: disk}}]}}
  app/scaled: {on: [n2]}
cases:
  the headline states one assumption for several unread storage kinds:
    ask: [n1]
    without: [PersistentVolumeClaim, PersistentVolume, CSINode]
    verdict: unknown
    outcome: finishes
    exit: 3
    notAssessed: [persistentvolumeclaims]
    shows:
      - Draining n1 finishes, provided that the volumes can be used on other nodes.
      - In the best case, db has no Ready pod
  no PDB is suggested for replicas that share a ReadWriteOnce volume:
    ask: [n2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document:
      /findings/1/object/name: scaled
      /findings/1/remedy/command: 'kubectl patch hpa web-load -n app --type=json -p ''[{"op":"test","path":"/spec/minReplicas","value":1},{"op":"add","path":"/spec/minReplicas","value":2}]'''
      /findings/0/object/name: two
      /findings/0/remedy/command: null
  no second replica is suggested if it would share the volume of the first:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document:
      /findings/0/remedy/text: "drain when the outage is acceptable. db cannot run a second pod, because another replica would share its volume (claim disk)"
      /findings/0/remedy/command: null
  a restart is suggested for a workload without a volume:
    ask: [n2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{single-replica: at-risk}]
    document:
      /findings/2/remedy/command: kubectl cordon n2 && kubectl rollout restart deployment/web -n app && kubectl rollout status deployment/web -n app --timeout=10m
  no second replica is suggested for a StatefulSet, as its volume would be empty:
    {ask: [n3], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], document: {/findings/0/remedy/command: null}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: own, namespace: app}
spec:
  replicas: 1
  selector: {matchLabels: {app: own}}
  template: {metadata: {labels: {app: own}}, spec: {containers: [{name: main}]}}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}}]
---
apiVersion: v1
kind: Pod
metadata: {name: own-0, namespace: app, labels: {app: own}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: own, controller: true}]}
spec: {nodeName: n3, containers: [{name: main}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-own-0}}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web-load, namespace: app}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: scaled}, minReplicas: 1, maxReplicas: 5}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-own-0, namespace: app}
spec: {accessModes: [ReadWriteOnce], volumeName: own}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: own}
spec: {accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: b}}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: disk, namespace: app}
spec: {accessModes: [ReadWriteOnce], volumeName: disk}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec: {accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: a}}
status: {phase: Bound}
---
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: disk.example.com}, spec: {attachRequired: true}}
