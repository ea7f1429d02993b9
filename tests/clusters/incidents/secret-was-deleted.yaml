# A new pod of api shows that Secret db is gone. pay needs it too, and web can do without it.
nodes: [n1, n2, n3]
run:
  shop/api:
    on: [n2, n3]
    container: &needs {envFrom: [{secretRef: {name: db}}]}
    each:
      - {}
      - status:
          phase: Pending
          conditions: [{type: Ready, status: 'False'}]
          containerStatuses: [{name: main, state: {waiting: {reason: CreateContainerConfigError, message: secret "db" not found}}}]
  shop/pay: {on: [n1, n2], container: *needs}
  shop/cart: {on: [n1], container: *needs}
  shop/web: {on: [n1, n2], container: {envFrom: [{secretRef: {name: db, optional: true}}]}}
  other/pay: {on: [n1, n2], container: *needs}
cases:
  a drain does not replace a pod that needs it:
    {ask: [n1], verdict: unsafe, outcome: finishes, exit: 1, findings: [replica-never-ready], shows: &step [create Secret db in namespace shop]}
  nor does a failure:
    {ask: [node-failure, n1], verdict: unsafe, exit: 1, findings: [failure-stays-down], shows: *step}
  a rollout stalls:
    {ask: [rollout-preflight, deployment/pay, -n, shop], verdict: unsafe, exit: 1, findings: [rollout-stalls], shows: *step}
  the audit has the same step:
    {ask: [audit, -n, shop], verdict: unsafe, exit: 1, findings: [replicas-not-ready], shows: *step, hides: [kubectl get pods]}
  an optional reference does no harm:
    {ask: [rollout-preflight, deployment/web, -n, shop], verdict: safe, exit: 0, absent: [rollout-stalls]}
  another namespace has its own Secret:
    {ask: [rollout-preflight, deployment/pay, -n, other], verdict: safe, exit: 0, absent: [rollout-stalls]}
