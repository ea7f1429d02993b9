# A new pod of api shows that Secret db has lost its key `password`. pay reads that key too, and web reads another.
nodes: [n1, n2, n3, n4, n5]
run:
  shop/api:
    on: [n2, n3]
    container: &needs {env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: password}}}]}
    each:
      - {}
      - status:
          phase: Pending
          conditions: [{type: Ready, status: 'False'}]
          containerStatuses: [{name: main, state: {waiting: {reason: CreateContainerConfigError, message: couldn't find key password in Secret shop/db}}}]
  shop/pay: {on: [n1], container: *needs}
  shop/web: {on: [n4, n2], container: {env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: host}}}]}}
  shop/mail:
    on: [n5, n2]
    container: *needs
    object: {metadata: {annotations: {deployment.kubernetes.io/revision: '2'}}}
    replicaSet: {metadata: {annotations: {deployment.kubernetes.io/revision: '1'}}}
cases:
  an older revision may not need it:
    {ask: [n5], verdict: at-risk, outcome: finishes, exit: 1, findings: [replica-never-ready], shows: [its older revision may also need key password]}
  a workload that reports it may be repaired by a new variable:
    {ask: [rollout-preflight, --with, kubectl set env deployment/api A=1 -n shop], verdict: at-risk, exit: 1, findings: [rollout-stalls], shows: [may still need]}
  a drain does not replace a pod that needs it:
    {ask: [n1], verdict: unsafe, outcome: finishes, exit: 1, findings: [replica-never-ready], shows: &step [add key password to Secret db in namespace shop], saved: true}
  nor does a failure:
    {ask: [node-failure, n1], verdict: unsafe, exit: 1, findings: [failure-stays-down], shows: *step}
  the audit has the same step:
    {ask: [audit, -n, shop], verdict: unsafe, exit: 1, findings: [replicas-not-ready], shows: *step, hides: [kubectl get pods]}
  another key does no harm:
    {ask: [n4], verdict: safe, outcome: finishes, exit: 0, absent: [replica-never-ready]}
  a new image needs it, too:
    {ask: [rollout-preflight, --with, kubectl set image deployment/pay main=pay:2 -n shop], verdict: unsafe, exit: 1, findings: [rollout-stalls], shows: *step}
  a new variable may leave the old one in place:
    {ask: [rollout-preflight, --with, kubectl set env deployment/pay B=1 -n shop], verdict: at-risk, exit: 1, findings: [rollout-stalls], shows: [may still need key password of Secret db]}
  it does no harm where nothing is missing:
    {ask: [rollout-preflight, --with, kubectl set env deployment/web B=1 -n shop], verdict: safe, exit: 0, absent: [rollout-stalls]}
  a change that brings the key starts:
    ask: [rollout-preflight, --with, kubectl apply -f tests/clusters/with/secret-with-a-password.yaml, --with, kubectl set image deployment/pay main=pay:2 -n shop]
    verdict: safe
    exit: 0
    absent: [rollout-stalls]
