nodes: [n1, n2]
run:
  app/web: {on: [n1, n2], budget: {maxUnavailable: 0}}
  data/cache:
    on: [n1]
    container: {volumeMounts: [{name: data, mountPath: /data}]}
    spec: {volumes: [{name: data, emptyDir: {}}]}
  gpustack-system/gpustack-server:
    on: [n1]
    kind: StatefulSet
    startup: 4
    selector: {app: gpustack-server}
    container: {name: gpustack-server, image: 'gpustack/gpustack:v2.3.0'}
cases:
  a row has a to-do, whole sentences, and no command:
    ask: [n1, --by-namespace]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pdb-blocks-drain, local-data]
    shows: ['To do: let PDB web allow', Ready. The data of]
    hides: [kubectl patch]
  the server has one duration:
    ask: [n1, --by-namespace]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [single-replica]
    shows: [gpustack-system gpustack-server (minutes)]
