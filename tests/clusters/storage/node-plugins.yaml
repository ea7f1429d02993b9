# The DRA plugin of n1 and the CSI plugin of n2 are not Ready. The CSI driver was removed from n3. On n4, only a log
# agent and the plugin of another driver are down.
nodes: [n1, n2, n3, n4, n5]
nodeFields: {n4: {labels: &ok {disk: "yes"}}, n5: {labels: *ok}}
run:
  dra/gpu-plugin:
    on: [n1]
    kind: DaemonSet
    unready: true
    spec: {volumes: [&registry {name: registry, hostPath: {path: /var/lib/kubelet/plugins_registry}}]}
  csi/disk-plugin:
    on: [n2, n4, n5]
    kind: DaemonSet
    spec: {volumes: [*registry, {name: socket, hostPath: {path: /var/lib/kubelet/plugins/disk.csi.example.com/}}]}
    each: [{status: {conditions: [{type: Ready, status: "False"}]}}]
  csi/other-plugin:
    on: [n4]
    kind: DaemonSet
    unready: true
    spec: {volumes: [*registry, {name: socket, hostPath: {path: /var/lib/kubelet/plugins/other.csi.example.com}}]}
  logs/agent: {on: [n4], kind: DaemonSet, unready: true}
  ml/llm: {on: [n1, n5], spec: {resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]}}
  app/db: {on: [n2, n5], kind: StatefulSet, mounts: [files], spec: &fit {nodeSelector: *ok}}
  app/web: {on: [n3, n4, n5], mounts: [files], spec: *fit}
claims:
  app/files: {csi: {driver: disk.csi.example.com, volumeHandle: files}}
cases:
  a pod may stay Terminating while its DRA plugin is down:
    {ask: [n1], verdict: at-risk, outcome: hangs, exit: 1, findings: [node-plugin-down: at-risk], shows: [may stay Terminating]}
  a pod may stay Terminating while its CSI plugin is down:
    {ask: [n2, --fail-on, blocked], verdict: at-risk, outcome: hangs, exit: 1, findings: [node-plugin-down: at-risk], shows: [disk-plugin-0]}
  a pod stays Terminating if its CSI driver is gone:
    {ask: [n3], verdict: unsafe, outcome: hangs, exit: 1, findings: [node-plugin-down: unsafe]}
  other daemons that are down block nothing:
    {ask: [n4], verdict: safe, outcome: finishes, exit: 0, absent: [node-plugin-down]}
  a forced deletion does not need the plugin:
    {ask: [n3, --grace-period=0], verdict: safe, outcome: finishes, exit: 0}
  a StatefulSet's rollout waits for such a pod:
    {ask: [rollout-preflight, sts/db, -n, app], verdict: at-risk, exit: 1, findings: [rollout-stalls: at-risk], shows: [disk-plugin-0]}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n2}, spec: {drivers: [{name: disk.csi.example.com}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n3}, spec: {drivers: []}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n4}, spec: {drivers: [{name: disk.csi.example.com}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n5}, spec: {drivers: [{name: disk.csi.example.com}]}}
