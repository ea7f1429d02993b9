# `verify` on a cluster without GPUStack: the general rules, of every workload, in a few lines.
nodes: [n1, n2]
run:
  app/web: {on: [n1, n2], labels: {app: web}}
  app/cache: {on: [n1]}
cases:
  a plain cluster:
    ask: [verify]
    verdict: safe
    exit: 0
    findings: [install-not-found: info, pdb-missing: info]
    document: {/install: null, /survivesAnyNode: null, /survives: "app/cache has only one replica", /checks/0/component: 2 workloads, /checks/0/state: ok}
  what few files leave open is told once:
    {ask: [verify], without: [Lease, EndpointSlice], verdict: unknown, exit: 3, document: {/checks/0/component: 2 workloads, /checks/0/state: unknown}}
  an API server may run where no pod shows it:
    {ask: [control-plane], without: [EndpointSlice], verdict: unknown, exit: 3, notAssessed: [the files hold no endpointslices.discovery.k8s.io]}
  a namespace, where no install is anywhere:
    {ask: [verify, -n, app], verdict: safe, exit: 0}
  a release that is not there:
    {ask: [verify, --release, other], exit: 3, says: there is no GPUStack installation of release other}
