# Predicts kured's drain of each node every hour, runs `verify` and `audit`, and sends their metrics to a Pushgateway:
#
#   kubectl apply -f metrics.yaml
#   kubectl create job now --from=cronjob/gpustack-ha -n gpustack-ha && kubectl logs -f job/now -n gpustack-ha --all-containers
#
# Have Prometheus scrape the Pushgateway with `honor_labels: true`. alerts.yaml has rules for it.
apiVersion: v1
kind: Namespace
metadata:
  name: gpustack-ha
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gpustack-ha
  namespace: gpustack-ha
---
# The output of `kubectl gpustack-ha drain-preflight --explain-rbac`. It also covers `verify` and `audit`.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gpustack-ha-drain-preflight
rules:
- apiGroups:
  - ""
  resources:
  - nodes
  - namespaces
  - pods
  - replicationcontrollers
  - services
  - persistentvolumeclaims
  - persistentvolumes
  - resourcequotas
  - limitranges
  - serviceaccounts
  verbs:
  - list
- apiGroups:
  - admissionregistration.k8s.io
  resources:
  - mutatingwebhookconfigurations
  - validatingwebhookconfigurations
  - validatingadmissionpolicies
  - validatingadmissionpolicybindings
  - mutatingadmissionpolicies
  - mutatingadmissionpolicybindings
  verbs:
  - list
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - list
- apiGroups:
  - apiregistration.k8s.io
  resources:
  - apiservices
  verbs:
  - list
- apiGroups:
  - apps
  resources:
  - deployments
  - replicasets
  - statefulsets
  - daemonsets
  verbs:
  - list
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - list
- apiGroups:
  - batch
  resources:
  - jobs
  verbs:
  - list
- apiGroups:
  - cluster.x-k8s.io
  resources:
  - machines
  verbs:
  - list
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - list
- apiGroups:
  - discovery.k8s.io
  resources:
  - endpointslices
  verbs:
  - list
- apiGroups:
  - etcd.k0sproject.io
  resources:
  - etcdmembers
  verbs:
  - list
- apiGroups:
  - gateway.networking.k8s.io
  resources:
  - httproutes
  - grpcroutes
  verbs:
  - list
- apiGroups:
  - inference.networking.k8s.io
  resources:
  - inferencepools
  verbs:
  - list
- apiGroups:
  - inference.networking.x-k8s.io
  resources:
  - inferencepools
  verbs:
  - list
- apiGroups:
  - karpenter.sh
  resources:
  - nodeclaims
  - nodepools
  verbs:
  - list
- apiGroups:
  - leaderworkerset.x-k8s.io
  resources:
  - leaderworkersets
  verbs:
  - list
- apiGroups:
  - longhorn.io
  resources:
  - replicas
  - settings
  verbs:
  - list
- apiGroups:
  - networking.k8s.io
  resources:
  - ingresses
  verbs:
  - list
- apiGroups:
  - node.k8s.io
  resources:
  - runtimeclasses
  verbs:
  - list
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - clusters
  verbs:
  - list
- apiGroups:
  - ray.io
  resources:
  - rayservices
  verbs:
  - list
- apiGroups:
  - resource.k8s.io
  resources:
  - resourceclaims
  - deviceclasses
  verbs:
  - list
- apiGroups:
  - scheduling.k8s.io
  resources:
  - priorityclasses
  verbs:
  - list
- apiGroups:
  - storage.k8s.io
  resources:
  - storageclasses
  - csinodes
  - csidrivers
  - volumeattachments
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - configmaps
  resourceNames:
  - kubeadm-config
  - cluster-autoscaler-status
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gpustack-ha-drain-preflight
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: gpustack-ha-drain-preflight
subjects:
- kind: ServiceAccount
  name: gpustack-ha
  namespace: gpustack-ha
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: gpustack-ha
  namespace: gpustack-ha
spec:
  schedule: "7 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 1
      activeDeadlineSeconds: 1800
      template:
        spec:
          serviceAccountName: gpustack-ha
          restartPolicy: Never
          securityContext:
            runAsNonRoot: true
            runAsUser: 65532
            seccompProfile:
              type: RuntimeDefault
          containers:
          - &command
            name: preflight
            image: registry.example.invalid/kubectl-gpustack-ha:v0.1.0
            args:
            - drain-preflight
            - --each
            # Name what drains your nodes. kubectl's own drain refuses every node that runs a model of GPUStack, unless you add --force.
            - --by=kured
            - --fail-on=never
            # Or a file for node-exporter's textfile collector, on a volume that this user may write: then keep the pod on one node.
            - --metrics-to=http://pushgateway.monitoring:9091
            resources:
              requests:
                cpu: 100m
                memory: 64Mi
            securityContext:
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities:
                drop: [ALL]
          - <<: *command
            name: verify
            args: [verify, --fail-on=never, --metrics-to=http://pushgateway.monitoring:9091]
          - <<: *command
            name: audit
            args: [audit, --fail-on=never, --output=name, --metrics-to=http://pushgateway.monitoring:9091]
