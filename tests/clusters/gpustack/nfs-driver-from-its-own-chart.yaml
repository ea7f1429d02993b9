nodes: [n1, n2, n3]
allNodes: {labels: {kubernetes.io/os: linux}}
run:
  kube-system/csi-nfs-controller:
    on: [n1, n2]
    selector: {app: csi-nfs-controller}
    hashed: true
    spec: {hostNetwork: true, containers: [{name: csi-provisioner, image: 'example.com/csi-provisioner:v6.3.0', args: [--leader-election]}, {name: liveness-probe, image: 'example.com/livenessprobe:v2.19.0', args: ['--http-endpoint=localhost:29652']}, {name: nfs, image: 'example.com/nfsplugin:v4.13.4', args: [--drivername=nfs.csi.k8s.io], livenessProbe: {httpGet: {host: localhost, port: 29652}}}]}
    object: {metadata: {labels: {app.kubernetes.io/instance: csi-driver-nfs, helm.sh/chart: csi-driver-nfs-4.13.4, app.kubernetes.io/name: csi-driver-nfs}, annotations: {meta.helm.sh/release-name: csi-driver-nfs, meta.helm.sh/release-namespace: kube-system}}, spec: {strategy: {type: Recreate}}}
cases:
  the fix is an anti-affinity, because the chart has no spread:
    ask: [placement]
    verdict: at-risk
    exit: 0
    findings: [{surge-port-collision: at-risk}]
    shows: [podAntiAffinity]
    hides: [topologySpreadConstraints]
