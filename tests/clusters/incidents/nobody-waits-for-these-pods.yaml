nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  room/headroom:
    on: [n1, '']
    container: {image: 'registry.example/pause:3.10'}
    requests: &large {cpu: '10'}
    spec: {priority: -10, nodeSelector: {kubernetes.io/hostname: n1}}
    each: [{}, &pending {metadata: {creationTimestamp: '2026-03-02T08:00:00Z'}, status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, lastTransitionTime: '2026-03-02T08:00:00Z'}]}}]
  room/web: {on: [n2, n3]}
  low/server: {on: [''], requests: &huge {cpu: '20'}, spec: {priority: -10}, pod: *pending}
  ml/tune: {on: [''], kind: Pod, owner: kubeflow.org/v1/PyTorchJob, requests: *huge, pod: *pending}
  vms/windows: {on: [''], kind: Pod, owner: kubevirt.io/v1/VirtualMachineInstance, requests: *huge, pod: *pending}
  gke/web: {on: [''], requests: *huge, spec: {schedulerName: gke.io/optimize-utilization-scheduler}, pod: *pending}
  paused/linux:
    on: [n2]
    kind: Pod
    owner: kubevirt.io/v1/VirtualMachineInstance
    pod: {status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T08:00:00Z'}, {type: kubevirt.io/virtual-machine-unpaused, status: 'False'}]}}
  secrets/safe:
    on: [n2, n2]
    kind: StatefulSet
    each:
      - {}
      - metadata: {labels: {vault-active: 'false', vault-sealed: 'false'}}
        status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T08:00:00Z'}]}
cases:
  a placeholder may wait: {ask: [audit, -n, room], verdict: safe, exit: 0, hides: [headroom]}
  and may be evicted: {ask: [n1], verdict: safe, outcome: finishes, exit: 0}
  a low priority makes no placeholder: {ask: [placement, -n, low], verdict: unsafe, exit: 0, findings: [workload-down]}
  a training run waits for its turn: {ask: [placement, -n, ml], verdict: safe, exit: 0}
  a virtual machine is a server: {ask: [audit, -n, vms], verdict: at-risk, exit: 1, findings: [workload-down]}
  another name of the scheduler makes no queue: {ask: [placement, -n, gke], verdict: unsafe, exit: 0, findings: [workload-down]}
  a paused machine is not stuck: {ask: [audit, -n, paused], verdict: safe, exit: 0}
  a known standby is not stuck: {ask: [audit, -n, secrets], verdict: unsafe, exit: 1, findings: [failure-stays-down], absent: [replicas-not-ready]}
