# Fixes for a blocking PDB where scaling up by one replica would not help.
nodes: [auto, claim, three, spare]
run:
  app/auto: {on: [auto]}
  app/claim: {on: [claim], spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}
  app/three: {on: [three]}
cases:
  the fix raises minReplicas if an HPA would undo the scaling:
    {ask: [auto], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain],
     document: {/findings/0/remedy/command: "kubectl patch hpa auto -n app --type=json -p '[{\"op\":\"test\",\"path\":\"/spec/minReplicas\",\"value\":1},{\"op\":\"add\",\"path\":\"/spec/minReplicas\",\"value\":2}]'"}}
  the fix relaxes the PDB if the replicas would share a ReadWriteOnce volume:
    {ask: [claim], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain],
     document: {/findings/0/remedy/command: "kubectl patch pdb claim -n app --type=json -p '[{\"op\":\"test\",\"path\":\"/spec/minAvailable\",\"value\":1},{\"op\":\"add\",\"path\":\"/spec/minAvailable\",\"value\":0}]'",
                /findings/0/remedy/undo: "kubectl patch pdb claim -n app --type=json -p '[{\"op\":\"test\",\"path\":\"/spec/minAvailable\",\"value\":0},{\"op\":\"add\",\"path\":\"/spec/minAvailable\",\"value\":1}]'"}}
  the fix deletes two of three overlapping PDBs:
    {ask: [three], verdict: unsafe, outcome: fails, exit: 1, findings: [pdb-overlap],
     document: {/findings/0/remedy/command: "kubectl delete pdb three-2 three-3 -n app"}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: auto, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: auto}}}
status: {disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: auto, namespace: app}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: auto}, minReplicas: 1, maxReplicas: 3}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: claim, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: claim}}}
status: {disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: app}
spec: {accessModes: [ReadWriteOnce], volumeName: data, storageClassName: disk}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], storageClassName: disk, claimRef: {namespace: app, name: data}, csi: {driver: disk.example.com, volumeHandle: data}}
status: {phase: Bound}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: three-1, namespace: app}
spec: {minAvailable: 0, selector: {matchLabels: {app: three}}}
status: {disruptionsAllowed: 1, currentHealthy: 1, desiredHealthy: 0, expectedPods: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: three-2, namespace: app}
spec: {minAvailable: 0, selector: {matchLabels: {app: three}}}
status: {disruptionsAllowed: 1, currentHealthy: 1, desiredHealthy: 0, expectedPods: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: three-3, namespace: app}
spec: {minAvailable: 0, selector: {matchLabels: {app: three}}}
status: {disruptionsAllowed: 1, currentHealthy: 1, desiredHealthy: 0, expectedPods: 1}
