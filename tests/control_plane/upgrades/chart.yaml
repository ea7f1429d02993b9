# The objects of the chart, one of each common kind. NS stands for the release's namespace, and CA for the webhook's bundle.
# The first webhook call must wait for a Ready pod, so the trial labels the namespace only after the install.
{apiVersion: v1, kind: Namespace, metadata: {name: NS-data}}
---
{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: NS-high}, value: 10}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: account}, automountServiceAccountToken: true}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: binding}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects: [{kind: ServiceAccount, name: account}]
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, labels: {tier: front}}, data: {level: info, port: "80"}}
---
{apiVersion: v1, kind: Secret, metadata: {name: login}, type: Opaque, stringData: {password: open-sesame}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: files}
spec: {accessModes: [ReadWriteMany], storageClassName: standard, resources: {requests: {storage: 2Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: front}
spec: {selector: {app: web}, ports: [{name: https, port: 443, targetPort: 9443}]}
---
apiVersion: v1
kind: Service
metadata: {name: public}
spec: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8, 192.0.2.0/24], selector: {app: web}, ports: [{port: 80, targetPort: 9443}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}, annotations: {checksum: abc}}
    spec:
      serviceAccountName: account
      tolerations: [{key: pool, operator: Exists}]
      volumes: [{name: config, configMap: {name: settings}}]
      containers:
        - name: main
          image: "example:1"
          ports: [{containerPort: 9443}]
          securityContext: {privileged: false}
          env: [{name: MODE, value: fast}, {name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}]
          resources: {requests: {cpu: 10m}, limits: {memory: 64Mi}}
          readinessProbe: {exec: {command: ["true"]}, periodSeconds: 1}
          lifecycle: {preStop: {sleep: {seconds: 2}}}
          volumeMounts: [{name: config, mountPath: /etc/app}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 2
  serviceName: members
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      volumes: [{name: shared, persistentVolumeClaim: {claimName: files}}]
      containers: [{name: main, image: "example:1", volumeMounts: [{name: disk, mountPath: /data}]}]
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
  volumeClaimTemplates:
    - metadata: {name: disk}
      spec: {accessModes: [ReadWriteOnce], storageClassName: standard, resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      priorityClassName: NS-high
      hostPID: false
      nodeSelector: {kubernetes.io/os: linux}
      tolerations: [{key: agents, operator: Exists}]
      containers: [{name: main, image: "example:1"}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: setup}
spec:
  template:
    spec: {restartPolicy: Never, containers: [{name: main, image: "example:1"}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade}}
spec:
  template:
    spec: {restartPolicy: Never, containers: [{name: main, image: "example:1"}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: "@yearly"
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "example:1"}]}}}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: budget}, spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: scaler}
spec: {minReplicas: 1, maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: entry}
spec: {rules: [{host: shop.example.com, http: {paths: [{path: /api, pathType: Prefix, backend: {service: {name: front, port: {number: 443}}}}]}}]}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: fence}, spec: {podSelector: {}, ingress: [{ports: [{port: 9443}]}]}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.NS.example.com}
spec:
  group: NS.example.com
  scope: Namespaced
  names: {plural: widgets, kind: Widget}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: integer}, tuning: {type: object}}}}}}
---
{apiVersion: NS.example.com/v1, kind: Widget, metadata: {name: gadget}, spec: {size: 1}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: NS-guard}
webhooks:
  - name: widgets.NS.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    namespaceSelector: {matchLabels: {guarded: "true"}}
    rules: [{apiGroups: [NS.example.com], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [widgets]}]
    clientConfig: {caBundle: CA, service: {namespace: NS, name: front, path: /close}}
