# Each node has the pods of one case. A peer on n0 keeps each workload Ready.
nodes: [n0, n1, n3, n4, n5]
run:
  shop/kv:
    kind: StatefulSet
    on: [n1, n0]
    spec: &disk {volumes: [{name: work, emptyDir: {}}]}
    container: {volumeMounts: [{name: work, mountPath: /var/lib/weaviate}]}
  shop/dev:
    kind: Pod
    on: [n3]
    owner: worker.gpustack.ai/v1alpha1/Instance
    spec: {volumes: [{name: workspace, emptyDir: {}}]}
    container: {volumeMounts: [{name: workspace, mountPath: /workspace}]}
  shop/scratch:
    kind: StatefulSet
    on: [n4, n0]
    spec: *disk
    container:
      volumeMounts:
      - {name: work, mountPath: /tmp}
      - {name: work, mountPath: /root/.cache/huggingface}
      - {name: work, mountPath: /usr/local/etc/haproxy}
      - {name: work, mountPath: /var/lib/istio/data}
      - {name: work, mountPath: /vault/secrets}
      - {name: work, mountPath: /home/vault}
      - {name: work, mountPath: /visibility}
      - {name: work, mountPath: /.sigstore}
      - {name: work, mountPath: /home/argocd}
      - {name: work, mountPath: /helm-working-dir}
      - {name: work, mountPath: /app/config/gpg/keys}
  shop/plugins:
    kind: StatefulSet
    on: [n4, n0]
    spec: *disk
    container: {volumeMounts: [{name: work, mountPath: /opt/plugins, readOnly: true}]}
  shop/model:
    kind: StatefulSet
    on: [n5, n0]
    labels: {leaderworkerset.sigs.k8s.io/name: model}
    spec: *disk
    container: {volumeMounts: [{name: work, mountPath: /models}]}
cases:
  a StatefulSet without a claim loses its only volume:
    {ask: [n1, --max-downtime=1h], verdict: at-risk, outcome: finishes, exit: 1, findings: [local-data: at-risk], shows: [/var/lib/weaviate]}
  so it does in a rollout:
    {ask: [rollout-preflight, statefulset/kv, -n, shop], verdict: at-risk, exit: 1, findings: [local-data: at-risk]}
  an Instance loses its workspace:
    {ask: [n3], verdict: at-risk, outcome: finishes, exit: 1, findings: [local-data: at-risk], shows: [back up /workspace]}
  scratch space is not mentioned:
    {ask: [n4], verdict: safe, outcome: finishes, exit: 0, hides: [deletes]}
  a LeaderWorkerSet downloads its model again:
    {ask: [n5], verdict: safe, outcome: finishes, exit: 0, hides: [/models]}
