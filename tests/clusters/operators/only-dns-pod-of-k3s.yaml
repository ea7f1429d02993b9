# The only CoreDNS pod is replaced after about 6 minutes. Until then no pod of the cluster can resolve a name, which the answer should say. Run two, on different nodes.
# https://github.com/k3s-io/k3s/issues/3092
nodes: [s1, s2, s3, a1, a2]
allNodes: {labels: {node.kubernetes.io/instance-type: k3s}, allocatable: {cpu: '8', memory: 32Gi}}
nodeFields:
  s1:
    labels: {node-role.kubernetes.io/control-plane: 'true', node-role.kubernetes.io/etcd: 'true'}
    object: {spec: {providerID: 'k3s://s1'}}
  s2:
    labels: {node-role.kubernetes.io/control-plane: 'true', node-role.kubernetes.io/etcd: 'true'}
    object: {spec: {providerID: 'k3s://s2'}}
  s3:
    labels: {node-role.kubernetes.io/control-plane: 'true', node-role.kubernetes.io/etcd: 'true'}
    object: {spec: {providerID: 'k3s://s3'}}
  a1: {object: {spec: {providerID: 'k3s://a1'}}}
  a2: {object: {spec: {providerID: 'k3s://a2'}}}
run:
  kube-system/coredns:
    on: [s1]
    selector: {k8s-app: kube-dns}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: coredns
      image: 'registry.example/coredns:1.0'
      ports: [{name: main, containerPort: 53}]
      readinessProbe: {tcpSocket: {port: 53}}
    spec:
      priorityClassName: system-cluster-critical
      dnsPolicy: Default
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {matchLabels: {k8s-app: kube-dns}}
    startup: 5
    object:
      metadata:
        annotations:
          objectset.rio.cattle.io/owner-gvk: 'k3s.cattle.io/v1, Kind=Addon'
          objectset.rio.cattle.io/owner-name: coredns
          objectset.rio.cattle.io/owner-namespace: kube-system
      spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 1}}}
  shop/web:
    on: [a2, a1]
    selector: {app.kubernetes.io/name: web}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: web
      image: 'registry.example/web:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    startup: 10
    service: {ports: [{name: main, port: 8080, targetPort: 8080}]}
cases:
  only dns pod of k3s:
    ask: [node-failure, s1]
    verdict: at-risk
    exit: 1
    findings: [{failure-outage: at-risk}]
    shows: [6 min, cluster DNS]
---
apiVersion: v1
kind: Service
metadata: {name: kube-dns, namespace: kube-system, labels: {k8s-app: kube-dns, kubernetes.io/cluster-service: 'true'}}
spec: {selector: {k8s-app: kube-dns}, ports: [{name: main, port: 53, targetPort: 53}]}
