# One row for each obstacle to a new pod of app/web. obstacles.rs describes the fields.
- name: quota
  blocked:
    objects:
      - {apiVersion: v1, kind: ResourceQuota, metadata: {name: pods, namespace: app}, spec: {hard: {pods: '1'}}, status: {hard: {pods: '1'}, used: {pods: '3'}}}
- name: limit-range
  blocked:
    objects:
      - {apiVersion: v1, kind: LimitRange, metadata: {name: memory, namespace: app}, spec: {limits: [{type: Container, min: {memory: 8Gi}}]}}
- name: service-account
  needs: {serviceAccountName: web}
  free:
    objects: [{apiVersion: v1, kind: ServiceAccount, metadata: {name: web, namespace: app}}]
- name: priority-class
  needs: {priorityClassName: usual}
  free:
    objects: [{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: usual}, value: 0}]
- name: pod-security
  needsServer: true
  blocked:
    objects: [{apiVersion: v1, kind: Namespace, metadata: {name: app, labels: {pod-security.kubernetes.io/enforce: restricted}}}]
- name: policy
  needsServer: true
  both:
    objects:
      - &policy
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: owner, creationTimestamp: '2025-01-01T00:00:00Z'}
        spec: {matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}}
  blocked:
    objects:
      - &newBinding
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: new, creationTimestamp: '2026-02-01T00:00:00Z'}
        spec: {policyName: owner, validationActions: [Deny]}
- name: policy-after-one-that-the-pods-have-passed
  needsServer: true
  only: [restart, new-template, hook, scale-up]
  both:
    objects:
      - *policy
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: old, creationTimestamp: '2025-01-01T00:00:00Z'}
        spec: {policyName: owner, validationActions: [Deny]}
  blocked: {objects: [*newBinding]}
- name: policy-on-owners
  needsServer: true
  only: [restart, new-template, hook]
  blocked:
    objects:
      - *newBinding
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: owner}
        spec: {matchConstraints: {resourceRules: [{apiGroups: [apps, batch], apiVersions: [v1], operations: [CREATE], resources: ['*']}]}}
- name: policy-on-bindings
  needsServer: true
  blocked:
    objects:
      - *newBinding
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: owner}
        spec: {matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods/binding]}]}}
- name: last-creation-error
  only: [drain, node-failure, restart, scale-up, drain-cure, audit-cure]
  kinds: [Deployment]
  blocked:
    form:
      run:
        app/web:
          replicaSet: {status: {conditions: [{type: ReplicaFailure, status: 'True', reason: FailedCreate, message: a webhook denied the request}]}}
- name: webhook-on-pods
  webhook: {apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}
  blocked: {form: {run: {infra/gate: {on: []}}}}
- name: webhook-on-bindings
  webhook: {apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods/binding]}
  blocked: {form: {run: {infra/gate: {on: []}}}}
- name: webhook-on-statuses
  webhook: {apiGroups: [''], apiVersions: [v1], operations: [UPDATE], resources: [pods/status]}
  blocked: {form: {run: {infra/gate: {on: []}}}}
- name: webhook-on-owners
  webhook: {apiGroups: [apps, batch], apiVersions: [v1], operations: [CREATE], resources: [replicasets, controllerrevisions, jobs]}
  only: [restart, new-template, hook]
  blocked: {form: {run: {infra/gate: {on: []}}}}
- name: webhook-on-workloads
  webhook: {apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [deployments, statefulsets, daemonsets]}
  only: [restart, new-template]
  blocked: {form: {run: {infra/gate: {on: []}}}}
- name: webhook-on-scales
  webhook: {apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: ['*/scale']}
  only: [scale-up, drain-cure, audit-cure]
  blocked: {form: {run: {infra/gate: {on: []}}}}
- name: devices
  needs: {containers: [{name: main, image: 'web:1', resources: {requests: {nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}}]}
  free: {form: {allNodes: {allocatable: {nvidia.com/gpu: '8'}}}}
  blocked: {form: {allNodes: {allocatable: {nvidia.com/gpu: '0'}}}}
- name: deleted-claim
  needs: {volumes: [{name: shared, persistentVolumeClaim: {claimName: shared}}]}
  both: {form: {claims: {app/shared: {nfs: {server: 192.0.2.1, path: /}}}}}
  blocked:
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: shared, namespace: app, deletionTimestamp: '2026-02-01T00:00:00Z', finalizers: [kubernetes.io/pvc-protection]}
        spec: {volumeName: app-shared, accessModes: [ReadWriteMany]}
- name: runtime-handler
  onLastNode: true
  needs: {runtimeClassName: isolated}
  both:
    form: {allNodes: {object: {status: {runtimeHandlers: [{name: runc}, {name: runsc}]}}}}
    objects: [{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: isolated}, handler: runsc}]
  blocked: {form: {nodeFields: {n3: {object: {status: {runtimeHandlers: [{name: runc}]}}}}}}
- name: csi-driver
  onLastNode: true
  needs: {volumes: [{name: secrets, csi: {driver: secrets.example.com}}]}
  both:
    objects:
      - {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: secrets.example.com}, spec: {attachRequired: false}}
      - {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n1}, spec: &drivers {drivers: [{name: secrets.example.com}]}}
      - {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n2}, spec: *drivers}
  free: {objects: [{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n3}, spec: *drivers}]}
  blocked: {objects: [{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n3}, spec: {}}]}
- name: readiness-gate
  kinds: [Deployment, StatefulSet, DaemonSet]
  needs: {readinessGates: [{conditionType: KruisePodReady}]}
  free: {form: {run: {infra/kruise-controller-manager: {on: [n2, n3]}}}}
  blocked: {form: {run: {infra/kruise-controller-manager: {on: []}}}}
- name: root-in-an-init-container
  only: [new-template, hook]
  needs: {initContainers: [{name: setup, image: 'setup:1', securityContext: {runAsUser: 0}}]}
  blocked: {needs: {securityContext: {runAsNonRoot: true, runAsUser: 1000}}}
- name: probe-port-of-a-sidecar
  only: [new-template, hook]
  free:
    needs: {initContainers: [{name: proxy, image: 'proxy:1', restartPolicy: Always, startupProbe: {tcpSocket: {port: 80}}}]}
  blocked:
    needs: {initContainers: [{name: proxy, image: 'proxy:1', restartPolicy: Always, startupProbe: {tcpSocket: {port: http}}}]}
