# Helm deletes what a release drops, and the cluster then deletes the contents of a namespace and the resources of a definition.
# Sources: helm/helm pkg/kube/client.go (update), https://github.com/helm/helm/issues/8163.
nodes: [n1, n2]
run:
  shop/web: {on: [n1, n2], spec: {containers: [{name: main, image: "app:1"}]}}
  shop/operator: {on: [n1, n2], spec: {containers: [{name: main, image: "app:1"}]}, object: {metadata: {annotations: {meta.helm.sh/release-name: operator, meta.helm.sh/release-namespace: shop}}}}
  shop/orders: {on: [n1], owner: example.com/v1/Database}
  team-data/db: {on: [n2], mounts: [disk]}
claims:
  team-data/disk: {persistentVolumeReclaimPolicy: Delete}
cases:
  a definition takes what its resources own:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-drops-a-definition.yaml]
    verdict: at-risk
    exit: 1
    findings: [{change-deletes: at-risk}]
    shows: ["CustomResourceDefinition databases.example.com and all of its resources, including Deployment orders"]
  a definition with the policy keep stays:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-drops-a-kept-definition.yaml]
    verdict: safe
    exit: 0
    absent: [change-deletes]
  a namespace takes a volume with it:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-drops-a-namespace.yaml]
    verdict: unsafe
    exit: 1
    findings: [{change-deletes: unsafe}]
    shows: [Namespace team-data and everything in it]
  kubectl deletes a definition:
    ask: [rollout-preflight, -n, shop, --with, "kubectl delete customresourcedefinitions databases.example.com"]
    verdict: at-risk
    exit: 1
    findings: [{change-deletes: at-risk}]
    shows: [Deployment orders]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: databases.example.com, annotations: {meta.helm.sh/release-name: operator, meta.helm.sh/release-namespace: shop}}
spec: {group: example.com, names: {plural: databases, kind: Database}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: caches.example.com, annotations: {meta.helm.sh/release-name: careful, meta.helm.sh/release-namespace: shop, helm.sh/resource-policy: keep}}
spec: {group: example.com, names: {plural: caches, kind: Cache}}
---
apiVersion: v1
kind: Namespace
metadata: {name: team-data, annotations: {meta.helm.sh/release-name: platform, meta.helm.sh/release-namespace: shop}}
