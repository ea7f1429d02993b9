# Manifests with tracking IDs are the whole application. A sync ignores Helm's resource policy.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
namespaces: [argocd]
run:
  shop/web:
    on: [n1, n2]
    container: {image: 'app:1'}
    startup: 20
    object: {metadata: {annotations: {argocd.argoproj.io/tracking-id: 'shop:apps/Deployment:shop/web'}}}
cases:
  the claim is deleted:
    ask: [rollout-preflight, --with, tests/clusters/with/gitops-prunes-what-helm-would-keep.yaml]
    verdict: unsafe
    exit: 1
    findings: [{change-deletes: unsafe}]
    shows: [invoices, sync-options=Prune=false]
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, provisioner: ebs.csi.aws.com, volumeBindingMode: WaitForFirstConsumer}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop, namespace: argocd}
spec:
  project: default
  source: {repoURL: 'https://git.example.com/apps.git', path: shop}
  destination: {server: 'https://kubernetes.default.svc', namespace: shop}
  syncPolicy: {automated: {prune: true}}
status:
  resources:
    - {group: apps, version: v1, kind: Deployment, namespace: shop, name: web, status: Synced}
    - {version: v1, kind: PersistentVolumeClaim, namespace: shop, name: invoices, status: Synced}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: invoices
  namespace: shop
  annotations: {helm.sh/resource-policy: keep, argocd.argoproj.io/tracking-id: 'shop:/PersistentVolumeClaim:shop/invoices'}
spec: {accessModes: [ReadWriteOnce], storageClassName: disk, resources: {requests: {storage: 10Gi}}, volumeName: pv-invoices}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-invoices}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 10Gi}
  storageClassName: disk
  persistentVolumeReclaimPolicy: Delete
  csi: {driver: ebs.csi.aws.com, volumeHandle: invoices}
  claimRef: {namespace: shop, name: invoices}
status: {phase: Bound}
