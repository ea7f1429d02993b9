# The system-upgrade-controller of K3s and RKE2 upgrades a node only once its drain finishes: `prepare` runs before the
# cordon, and is tried again where it fails. Apply metrics.yaml first, for the role.
apiVersion: upgrade.cattle.io/v1
kind: Plan
metadata:
  name: agents
  namespace: system-upgrade
spec:
  concurrency: 1
  channel: https://update.k3s.io/v1-release/channels/stable
  nodeSelector:
    matchExpressions:
    - key: node-role.kubernetes.io/control-plane
      operator: DoesNotExist
  serviceAccountName: system-upgrade
  prepare:
    image: registry.example.invalid/kubectl-gpustack-ha:v0.1.0
    args:
    - drain-preflight
    - $(SYSTEM_UPGRADE_NODE_NAME)
    - --fail-on=blocked
    # As the controller's own drain. A pod without a controller, such as a model of GPUStack, stops both. To evict such
    # pods, add --force here and `force: true` to `drain`.
    - --pod-selector=!upgrade.cattle.io/controller
  drain: {}
  upgrade:
    image: rancher/k3s-upgrade
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: system-upgrade-drain-preflight
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: gpustack-ha-drain-preflight
subjects:
- kind: ServiceAccount
  name: system-upgrade
  namespace: system-upgrade
