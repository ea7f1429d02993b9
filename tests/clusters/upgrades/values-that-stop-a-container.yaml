# The API server accepts each of these templates.
nodes: [n1, n2]
run:
  app/web:
    on: [n1, n2]
    container: {name: main, image: 'app:1'}
  app/files:
    on: [n1]
    container: {name: main, image: 'app:1', volumeMounts: [{name: data, mountPath: /data}]}
    spec: {volumes: [{name: data, emptyDir: {}}]}
cases:
  half a byte of memory:
    ask: [rollout-preflight, --with, tests/clusters/with/limit-in-millibytes.yaml]
    verdict: unsafe
    exit: 1
    saved: true
    findings: [rollout-stalls]
    shows: [memory limit of 512m]
  a fraction of a gibibyte:
    ask: [rollout-preflight, --with, tests/clusters/with/limit-with-fraction.yaml]
    verdict: safe
    exit: 0
    saved: true
  an init container must not be root:
    ask: [rollout-preflight, --with, tests/clusters/with/init-must-not-be-root.yaml]
    verdict: unsafe
    exit: 1
    saved: true
    findings: [rollout-stalls]
  an init container may be root:
    ask: [rollout-preflight, --with, tests/clusters/with/init-may-be-root.yaml]
    verdict: safe
    exit: 0
    saved: true
  every kubelet allows a safe sysctl:
    ask: [rollout-preflight, --with, tests/clusters/with/adds-safe-sysctl.yaml]
    verdict: safe
    exit: 0
    saved: true
  a stall comes before a backup:
    ask: [rollout-preflight, --with, tests/clusters/with/stall-with-empty-dir.yaml]
    verdict: unsafe
    exit: 1
    saved: true
    findings: [rollout-stalls]
    opens: [stalls]
    document: {/headline/todo: 'change the pod template, or what rejects it.'}
