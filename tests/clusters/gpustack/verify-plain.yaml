# `verify` on a cluster without GPUStack summarizes the general checks of all workloads.
nodes: [n1, n2]
run:
  app/web: {on: [n1, n2], labels: {app: web}}
  app/cache: {on: [n1]}
cases:
  verify checks all workloads of a cluster without GPUStack:
    ask: [verify]
    verdict: at-risk
    exit: 1
    findings: [install-not-found: info, pdb-missing: info]
    document: {/install: null, /survivesAnyNode: null, /survives: "app/cache has only one replica. It would be down for about 6 min", /checks/0/component: app/cache, /checks/1/component: 2 workloads, /checks/1/state: ok}
    shows: [is down if a node fails]
  verify summarizes the checks as unknown for a partial capture:
    {ask: [verify], without: [Lease, EndpointSlice], verdict: unknown, exit: 3, document: {/checks/1/component: 2 workloads, /checks/1/state: unknown}}
  control-plane is unknown without EndpointSlices, as an API server may have no pod:
    {ask: [control-plane], without: [EndpointSlice], verdict: unknown, exit: 3, notAssessed: [the files hold no endpointslices.discovery.k8s.io]}
  verify accepts a namespace without an installation:
    {ask: [verify, -n, app], verdict: at-risk, exit: 1, findings: [failure-outage: at-risk]}
  an unknown release is an error:
    {ask: [verify, --release, other], exit: 3, says: there is no GPUStack installation of release other}
