# Advice adds a pod only with evidence that the workload tolerates one. Each node runs one workload.
nodes: [surges, recreate, no-surge, paused, flux, dex, database, scratch, old-snapshot, tolerant, guarded, spare]
run:
  app/web: {on: [surges]}
  app/writer: {on: [recreate], deployment: {spec: {strategy: {type: Recreate}}}}
  app/serial: {on: [no-surge], deployment: {spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}}}
  app/paused: {on: [paused], deployment: {spec: {paused: true}}}
  app/synced: {on: [flux], deployment: {metadata: {labels: {kustomize.toolkit.fluxcd.io/name: apps}}}}
  app/dex: {on: [dex], labels: {app.kubernetes.io/name: argocd-dex-server}}
  app/db:
    on: [database]
    spec:
      containers: [{name: main, volumeMounts: [{name: store, mountPath: /var/lib/postgresql/data}]}]
      volumes: [{name: store, emptyDir: {}}]
  app/render:
    on: [scratch]
    spec:
      containers: [{name: main, volumeMounts: [{name: tmp, mountPath: /tmp}]}]
      volumes: [{name: tmp, emptyDir: {}}]
  app/legacy: {on: [old-snapshot], spec: {volumes: [{name: store, emptyDir: {}}]}}
  app/agent: {on: [tolerant], spec: {tolerations: [{operator: Exists}]}}
  app/api: {on: [guarded]}
cases:
  a single replica that surges is restarted on another node:
    ask: [surges]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document:
      /ways/0/before:
        - kubectl cordon surges
        - kubectl rollout restart deployment/web -n app
        - kubectl rollout status deployment/web -n app --timeout=10m
      /ways/0/after: [kubectl uncordon surges]
      /ways/0/downtime: []
      /ways/0/verdict: safe
  a restart gets a single replica past its PDB:
    ask: [guarded]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pdb-blocks-drain: unsafe]
    document:
      /ways/0/before/1: kubectl rollout restart deployment/api -n app
      /ways/0/before/3: null
      /ways/0/downtime: []
  a restart uses the field manager that Flux keeps:
    ask: [flux]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document:
      /ways/0/before/1: kubectl rollout restart deployment/synced -n app --field-manager=flux-client-side-apply
  a Recreate Deployment gets no second pod:
    ask: [recreate]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document:
      /ways/0/before: []
      /findings/0/remedy/command: null
      /noWayOut/0: "writer: its update strategy never runs two pods, so it may have to run alone"
  a Deployment without surge gets no second pod:
    ask: [no-surge]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document: {/ways/0/before: [], /findings/0/remedy/command: null}
  a paused Deployment is not restarted:
    ask: [paused]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document: {/ways/0/before: [], /findings/0/remedy/command: null}
  a known singleton gets no second pod although it surges:
    ask: [dex]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document: {/ways/0/before: [], /findings/0/remedy/command: null}
  a database in an emptyDir loses its data and gets no empty copy:
    ask: [database]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk, local-data: at-risk]
    document:
      /ways/0/before: []
      /noWayOut/0: "db: it keeps its data in an emptyDir at /var/lib/postgresql/data, so another pod would start empty"
  scratch space does not prevent a restart:
    ask: [scratch]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk, local-data: info]
    document: {/ways/0/before/1: kubectl rollout restart deployment/render -n app}
  an emptyDir whose mount path was not read prevents a second pod:
    ask: [old-snapshot]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk, local-data: info]
    document: {/ways/0/before: []}
  the plan removes the toleration of a pod that tolerates the cordon:
    ask: [tolerant]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-returns]
    document:
      /ways/0/before/1: >-
        kubectl patch deployment agent -n app --type=json -p '[{"op":"test","path":"/spec/template/spec/tolerations","value":[{"operator":"Exists"}]},{"op":"add","path":"/spec/template/spec/tolerations","value":[{"effect":"NoExecute","key":"node.kubernetes.io/not-ready","operator":"Exists","tolerationSeconds":300}]}]'
  an accepted outage justifies no change:
    ask: [surges, flux, --accept, single-replica=web]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document:
      /ways/0/before/1: kubectl rollout restart deployment/synced -n app --field-manager=flux-client-side-apply
      /ways/0/before/3: null
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: api, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: api}}}
status: {observedGeneration: 1, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1, disruptionsAllowed: 0}
