# How long outages last, their order, and the gates that depend on them.
nodes: [quick, slow, flapped, mixed, annotated, team, data, hooked, pair, blocked, spare]
run:
  app/web:
    on: [quick]
    spec: &probed {containers: [{name: main, readinessProbe: {periodSeconds: 5}}]}
    pod: &in10s
      status:
        conditions:
        - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T08:00:00Z"}
        - {type: Ready, status: "True", lastTransitionTime: "2026-03-01T08:00:10Z"}
  app/chat:
    on: [slow]
    spec: *probed
    pod: &in11m
      status:
        conditions:
        - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T08:00:00Z"}
        - {type: Ready, status: "True", lastTransitionTime: "2026-03-01T08:11:00Z"}
  app/flaky:
    on: [flapped]
    spec: *probed
    pod:
      status:
        conditions:
        - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T08:00:00Z"}
        - {type: Ready, status: "True", lastTransitionTime: "2026-03-09T17:30:00Z"}
  app/admin: {on: [mixed], spec: *probed, pod: *in10s}
  app/model:
    on: [mixed]
    spec: *probed
    pod: *in11m
    deployment: {spec: {strategy: {type: Recreate}}}
  app/x-dns: {on: [mixed], labels: {k8s-app: kube-dns}, spec: *probed, pod: *in10s, deployment: {spec: {strategy: {type: Recreate}}}}
  app/dashboard:
    on: [annotated]
    deployment: {metadata: {annotations: {gpustack-ha/accept: "no-such-code, single-replica"}}}
  dev/tool: {on: [team]}
  app/cache:
    on: [data]
    spec:
      containers: [{name: main, volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]}]
      volumes: [{name: data, emptyDir: {}}]
    pod: *in10s
  app/hook: {on: [hooked], spec: *probed, pod: *in10s}
  guarded/shop: {on: [hooked], spec: *probed, pod: *in10s}
  app/twins:
    on: [pair, pair]
    spec: *probed
    each: [*in10s, *in11m]
  app/pinned: {on: [blocked]}
cases:
  an outage lasts as long as the pod took to start:
    ask: [slow]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document:
      /losses/0/downtimeSeconds: {least: 525, most: 798}
      /headline/text: "If slow is drained, chat has no Ready pod until its replacement is Ready (about 11 min). It has one replica, on slow."
  pods with different startup times widen the downtime range:
    ask: [pair]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/losses/0/downtimeSeconds: {least: 5, most: 798}}
  a later flap is no evidence, and an unknown duration is never tolerated:
    ask: [flapped, --max-downtime, 1000h]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/losses/0/name: flaky, /losses/0/downtimeSeconds: null}
  a short outage is tolerated:
    ask: [quick, --max-downtime, 1m]
    verdict: safe
    outcome: finishes
    exit: 0
    findings: [single-replica: info]
  the upper end of the range must be within the limit:
    ask: [quick, --max-downtime, 17s]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/losses/0/downtimeSeconds/most: 18}
  an outage until the uncordon has no duration:
    ask: [quick, --max-downtime, 1h, --with, "kubectl cordon slow flapped mixed annotated team data hooked pair blocked spare"]
    verdict: unsafe
    outcome: finishes
    exit: 1
    document: {/losses/0/name: web, /losses/0/downtimeSeconds: null}
  lost data is never tolerated:
    ask: [data, --max-downtime, 1h]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [local-data: at-risk]
  a replacement that waits for a webhook has no duration:
    ask: [hooked, --max-downtime, 1h]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [webhook-unserved: unsafe, single-replica: at-risk]
    document: {/losses/0/name: hook, /losses/1/name: shop, /losses/1/downtimeSeconds: null}
  outages are ordered with DNS first, then by duration:
    ask: [mixed]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document:
      /losses/0/name: x-dns
      /losses/1/name: model
      /losses/2/name: admin
      /headline/text: "If mixed is drained, x-dns has no Ready pod until its replacement is Ready (about 10 s). During that time, cluster DNS is down, so no pod can resolve a name. x-dns has one replica, on mixed."
  the advice changes nothing for a tolerated outage:
    ask: [mixed, --max-downtime, 1m]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/ways/0/before: []}
  a workload's annotation accepts a finding:
    ask: [annotated]
    verdict: safe
    outcome: finishes
    exit: 0
    document: {/accepted/0/object/name: dashboard}
  a namespace's annotation accepts a finding:
    ask: [team]
    verdict: safe
    outcome: finishes
    exit: 0
    document: {/accepted/0/object/name: tool}
  an annotation covers no other workload:
    ask: [annotated, quick]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/accepted/0/object/name: dashboard, /accepted/1: null}
  an accepted outage does not hide the other nodes:
    ask: [--each]
    verdict: unsafe
    exit: 1
    findings: [pdb-blocks-drain, single-replica]
  an outage does not fail the gate for blocked drains:
    ask: [hooked, --fail-on, blocked]
    verdict: unsafe
    outcome: finishes
    exit: 0
    findings: [webhook-unserved]
  a hang fails --fail-on blocked:
    ask: [blocked, --fail-on, blocked]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pdb-blocks-drain]
  a hang in drain-plan fails --fail-on blocked:
    ask: [drain-plan, quick, blocked, --fail-on, blocked]
    verdict: unsafe
    exit: 1
    findings: [pdb-blocks-drain]
  unread PDBs do not pass --fail-on blocked:
    ask: [hooked, --fail-on, blocked]
    without: [PodDisruptionBudget]
    verdict: unknown
    outcome: unknown
    exit: 3
    notAssessed: [poddisruptionbudgets]
  a plan adds up its steps, and marks an accepted one:
    ask: [drain-plan, quick, slow, --accept, single-replica]
    verdict: safe
    exit: 0
    document: {/steps/0/accepted: true, /estimate: {seconds: {least: 530, most: 820}, unknownPods: 0}}
  pdb works without GPUStack:
    ask: [pdb]
    verdict: unsafe
    exit: 0
    document: {/budgets/0/name: pinned, /budgets/1/name: tool}
  pdb shows one namespace:
    ask: [pdb, -n, dev]
    verdict: at-risk
    exit: 0
    absent: [pdb-never-allows]
    document: {/budgets/0/name: tool, /budgets/1: null}
  pdb shows one PDB:
    ask: [pdb, pinned]
    verdict: unsafe
    exit: 0
    absent: [pdb-selects-nothing, pdb-missing]
    document: {/budgets/0/name: pinned, /budgets/1: null}
  an unknown PDB is a usage error:
    ask: [pdb, pinned, -n, dev]
    exit: 2
    says: there is no PDB pinned in namespace dev
  placement shows one namespace:
    ask: [placement, -n, dev]
    verdict: at-risk
    exit: 0
    document: {/components/0/name: tool, /components/1: null}
  leases works without GPUStack:
    ask: [leases]
    verdict: safe
    exit: 0
    document: {/leases: []}
  an unknown release is an error:
    ask: [pdb, --release, other]
    exit: 3
    says: there is no GPUStack installation of release other
  an unknown namespace is an error:
    ask: [pdb, -n, typo]
    exit: 3
    says: no namespace typo
---
{apiVersion: v1, kind: Namespace, metadata: {name: dev, annotations: {gpustack-ha/accept: single-replica}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: pinned, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: pinned}}}
status: {currentHealthy: 1, desiredHealthy: 1, expectedPods: 1, disruptionsAllowed: 0}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: tool, namespace: dev}
spec: {minAvailable: 1, selector: {matchLabels: {app: renamed}}}
---
apiVersion: v1
kind: Service
metadata: {name: hook, namespace: app}
spec: {selector: {app: hook}, ports: [{port: 443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
- name: guard.example.org
  failurePolicy: Fail
  clientConfig: {service: {namespace: app, name: hook}}
  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: guarded}}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
