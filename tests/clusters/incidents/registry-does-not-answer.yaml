nodes: [n1, n2, n3]
run:
  pull/api: &unreachable
    on: [n1]
    container: {image: 'registry.example.com/app:1'}
    pod:
      status:
        phase: Pending
        conditions: [{type: Ready, status: 'False'}]
        containerStatuses:
          - name: main
            state: {waiting: {reason: ImagePullBackOff, message: 'dial tcp 10.0.0.9:443: connect: connection refused'}}
  pull/auth: {<<: *unreachable, on: [n2]}
cases:
  its workloads share one repair:
    ask: [audit, -n, pull]
    verdict: at-risk
    exit: 1
    findings: [workload-down]
    shows: [cannot pull from registry.example.com (connection refused), As a result, repair registry.example.com]
    hides: [correct the image]
