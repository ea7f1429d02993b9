# One row for each state of the pods of app/web. mod.rs describes the fields.
# In `pod`, SINCE stands for the time at which the state began.

# Pods that have a node.
- name: image
  pods: unready
  pod: {status: {phase: Pending, containerStatuses: [{name: main, state: {waiting: {reason: ImagePullBackOff}}}]}}
  names: ['cannot pull image web:']
- name: secret
  pods: unready
  pod: {status: {phase: Pending, containerStatuses: [{name: main, state: {waiting: {reason: CreateContainerConfigError, message: 'secret "login" not found'}}}]}}
  names: [secret "login" not found]
- name: crash
  pods: unready
  pod: {status: {phase: Running, containerStatuses: [{name: main, restartCount: 25, lastState: {terminated: {exitCode: 1}}, state: {waiting: {reason: CrashLoopBackOff}}}]}}
  names: [crash-loops, exit code 1]
- name: out-of-memory
  pods: unready
  pod: {status: {phase: Running, containerStatuses: [{name: main, restartCount: 25, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}, state: {waiting: {reason: CrashLoopBackOff}}}]}}
  names: [OOMKilled, memory limit]
- name: init-container-crashes
  pods: unready
  needs: &migrates {initContainers: [{name: migrate, image: 'migrate:1'}]}
  pod:
    status:
      phase: Pending
      initContainerStatuses: [{name: migrate, restartCount: 25, state: {waiting: {reason: CrashLoopBackOff}}}]
      containerStatuses: &waitsForInit [{name: main, state: {waiting: {reason: PodInitializing}}}]
  names: [init container migrate]
- name: init-container-hangs
  pods: unready
  needs: *migrates
  pod:
    status:
      phase: Pending
      initContainerStatuses: [{name: migrate, state: {running: {startedAt: SINCE}}}]
      containerStatuses: *waitsForInit
  names: [init container migrate, 2 h]
- name: mount
  pods: unready
  pod: {status: {phase: Pending, containerStatuses: [{name: main, state: {waiting: {reason: ContainerCreating}}}]}}
  names: [ContainerCreating, 2 h]
- name: unknown-reason
  pods: unready
  pod: {status: {phase: Pending, containerStatuses: [{name: main, state: {waiting: {reason: Bewildered, message: 'the runtime is confused'}}}]}}
  names: [Bewildered, the runtime is confused]
- name: never-ready
  pods: unready
  names: [readiness probe, 2 h]
- name: readiness-gate
  pods: unready
  needs: {readinessGates: [{conditionType: example.com/registered}]}
  pod: {status: {containerStatuses: [{name: main, ready: true, state: {running: {startedAt: SINCE}}}]}}
  names: [example.com/registered]
- name: unkillable
  pods: terminating
  kinds: [StatefulSet, DaemonSet]
  scopes: [one]
  names: [Terminating]
- name: finalizer
  pods: terminating
  pod: {metadata: {finalizers: [example.com/backup]}, status: {phase: Succeeded}}
  kinds: [StatefulSet, DaemonSet]
  scopes: [one]
  names: [example.com/backup]

# Pods without a node.
- name: cpu
  pods: unschedulable
  needs: {container: {resources: {requests: {cpu: '20'}}}}
  names: [cpu]
- name: gpu
  pods: unschedulable
  needs: {container: {resources: {requests: {nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}}}
  names: [nvidia.com/gpu]
- name: taint
  pods: unschedulable
  nodes: {spec: {taints: [{key: dedicated, value: batch, effect: NoSchedule}]}}
  kinds: &scheduled [Deployment, StatefulSet]
  names: [dedicated]
- name: node-selector
  pods: unschedulable
  needs: {nodeSelector: {disk: ssd}}
  kinds: *scheduled
  names: [disk=ssd]
- name: anti-affinity
  pods: unschedulable
  nodes: {metadata: {labels: {rack: a}}}
  needs:
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: rack, labelSelector: {matchLabels: {app: web}}}]
  kinds: *scheduled
  scopes: [one, new]
  names: [anti-affinity]
- name: host-port
  pods: unschedulable
  needs: {container: {ports: [{containerPort: 9100, hostPort: 9100}]}}
  objects:
    - apiVersion: v1
      kind: Pod
      metadata:
        name: exporter
        namespace: app
        annotations: {kubernetes.io/config.mirror: '1'}
        ownerReferences: [{apiVersion: v1, kind: Node, name: n3, controller: true}]
      spec: {nodeName: n3, containers: [{name: main, ports: [{containerPort: 9100, hostPort: 9100}]}]}
      status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
  kinds: [DaemonSet]
  scopes: [one, new]
  names: ['9100', exporter]
- name: claim-is-not-bound
  pods: unschedulable
  needs: &mounts {volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]}
  objects:
    - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files, namespace: app}, spec: {storageClassName: fast}, status: {phase: Pending}}
  scopes: [all, new]
  names: [claim files, fast]
- name: claim-is-missing
  pods: unschedulable
  needs: *mounts
  scopes: [all, new]
  names: [claim files]
- name: zone
  pods: unschedulable
  needs: *mounts
  nodes: {metadata: {labels: {topology.kubernetes.io/zone: zone-a}}}
  objects:
    - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files, namespace: app}, spec: {volumeName: files}, status: {phase: Bound}}
    - apiVersion: v1
      kind: PersistentVolume
      metadata: {name: files}
      spec: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [zone-d]}]}]}}}
  kinds: *scheduled
  scopes: [all, new]
  names: [zone-d]
- name: unknown-constraint
  pods: unschedulable
  names: [3 node(s) are haunted]
- name: no-scheduler
  pods: unscheduled
  needs: {schedulerName: uninstalled}
  scopes: [all, new]
  names: [scheduler uninstalled]

# Pods that do not exist.
- name: quota
  pods: missing
  rejection: 'pods "web" is forbidden: exceeded quota: team, requested: pods=1, used: pods=3, limited: pods=3'
  objects:
    - {apiVersion: v1, kind: ResourceQuota, metadata: {name: team, namespace: app}, spec: {hard: {pods: '3'}}, status: {hard: {pods: '3'}, used: {pods: '3'}}}
  names: [quota, team]
- name: pod-security
  pods: missing
  rejection: 'pods "web" is forbidden: violates PodSecurity "restricted:latest": runAsNonRoot != true'
  objects:
    - {apiVersion: v1, kind: Namespace, metadata: {name: app, labels: {pod-security.kubernetes.io/enforce: restricted}}}
  names: [PodSecurity]
- name: not-created
  pods: missing
  scopes: [one, all]
  names: [has not created]
- name: not-created
  pods: missing
  kinds: [StatefulSet, DaemonSet]
  scopes: [new]
  names: [has not created]
- name: deadline-exceeded
  pods: missing
  kinds: [Deployment]
  scopes: [new]
  names: [ProgressDeadlineExceeded]

# States that only look alarming.
- name: ok-pulling
  pods: unready
  minutes: 3
  pod: {status: {phase: Pending, containerStatuses: [{name: main, state: {waiting: {reason: ContainerCreating}}}]}}
- name: ok-warming-up
  pods: unready
  minutes: 3
- name: ok-startup-probe
  pods: unready
  minutes: 25
  needs: {container: {startupProbe: {httpGet: {port: 8080}, periodSeconds: 60, failureThreshold: 60}}}
- name: ok-just-created
  pods: unscheduled
  minutes: 0
- name: ok-stopping
  pods: terminating
  minutes: 0
  scopes: [one]
- name: ok-just-installed
  pods: missing
  minutes: 0
  scopes: [all]
- name: ok-queued
  pods: unscheduled
  pod:
    metadata: {labels: {kueue.x-k8s.io/managed: 'true', kueue.x-k8s.io/queue-name: team}}
    spec: {schedulingGates: [{name: kueue.x-k8s.io/admission}]}
    status: {conditions: [{type: PodScheduled, status: 'False', reason: SchedulingGated, lastTransitionTime: SINCE}]}
  kinds: *scheduled
- name: ok-batch-scheduler
  pods: unschedulable
  needs: {schedulerName: volcano}
  kinds: *scheduled
  scopes: [all, new]
