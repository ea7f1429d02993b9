# Both volumes were created with another number of copies than they have now. The second copy of lowered has failed.
nodes: [n1, n2, n3, n4, users]
run:
  longhorn-system/manager-1: &manager
    {on: [n1], kind: Pod, owner: longhorn.io/v1beta2/InstanceManager, labels: {longhorn.io/component: instance-manager}}
  longhorn-system/manager-2: {<<: *manager, on: [n2]}
  longhorn-system/manager-3: {<<: *manager, on: [n3]}
  longhorn-system/shared:
    {on: [n4], kind: Pod, owner: longhorn.io/v1beta2/ShareManager, labels: {longhorn.io/component: share-manager, longhorn.io/share-manager: shared}}
  app/db: {on: [users], mounts: [lowered]}
  app/queue: {on: [users], mounts: [raised]}
  app/cms: {on: [users], mounts: [shared]}
claims:
  app/lowered: {csi: {driver: driver.longhorn.io, volumeHandle: lowered, volumeAttributes: {numberOfReplicas: "3"}}}
  app/raised: {csi: {driver: driver.longhorn.io, volumeHandle: raised, volumeAttributes: {numberOfReplicas: "1"}}}
  app/shared: {csi: {driver: driver.longhorn.io, volumeHandle: shared}}
cases:
  a volume that was lowered to one copy stops with its node:
    {ask: [node-failure, n1], verdict: unsafe, exit: 1, findings: [dependency-outage: unsafe], shows: [db hangs], hides: [queue]}
  a volume that was raised to two copies survives:
    {ask: [node-failure, n2], verdict: safe, exit: 0}
  without replicas, the number at creation is assumed:
    {ask: [node-failure, n2], without: [Replica], verdict: at-risk, exit: 1, findings: [dependency-outage: at-risk], assumed: [replicas.longhorn.io], hides: [cms]}
  Longhorn deletes the share manager of a dead node:
    {ask: [node-failure, n4], verdict: at-risk, exit: 1, findings: [dependency-outage: at-risk], hides: [Terminating, until you act, out-of-service]}
---
{apiVersion: longhorn.io/v1beta2, kind: Replica, metadata: {name: lowered-1, namespace: longhorn-system}, spec: {volumeName: lowered, nodeID: n1, healthyAt: "2026-01-01T00:00:00Z"}}
---
apiVersion: longhorn.io/v1beta2
kind: Replica
metadata: {name: lowered-2, namespace: longhorn-system}
spec: {volumeName: lowered, nodeID: n2, healthyAt: '2026-01-01T00:00:00Z', failedAt: '2026-01-02T00:00:00Z'}
---
{apiVersion: longhorn.io/v1beta2, kind: Replica, metadata: {name: raised-1, namespace: longhorn-system}, spec: {volumeName: raised, nodeID: n2, healthyAt: "2026-01-01T00:00:00Z"}}
---
{apiVersion: longhorn.io/v1beta2, kind: Replica, metadata: {name: raised-2, namespace: longhorn-system}, spec: {volumeName: raised, nodeID: n3, healthyAt: "2026-01-01T00:00:00Z"}}
---
{apiVersion: longhorn.io/v1beta2, kind: Replica, metadata: {name: shared-1, namespace: longhorn-system}, spec: {volumeName: shared, nodeID: n2, healthyAt: "2026-01-01T00:00:00Z"}}
---
{apiVersion: longhorn.io/v1beta2, kind: Replica, metadata: {name: shared-2, namespace: longhorn-system}, spec: {volumeName: shared, nodeID: n3, healthyAt: "2026-01-01T00:00:00Z"}}
