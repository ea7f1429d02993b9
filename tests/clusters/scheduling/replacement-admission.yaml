# Reasons why admission rejects a replacement. Each has its own node, and every replacement would fit on `spare`.
nodes: [account, class, runtime, ending, full, lowered, unstated, ratio, told, policy, spare]
run:
  account/web: {on: [account], spec: {serviceAccountName: gone}}
  class/web: {on: [class], spec: {priorityClassName: gone}}
  runtime/web: {on: [runtime], spec: {runtimeClassName: gone}}
  ending/web: {on: [ending]}
  full/web: {on: [full]}
  lowered/web: {on: [lowered, spare]}
  unstated/web: {on: [unstated]}
  ratio/web: {on: [ratio], spec: {containers: [{name: main, resources: {requests: {cpu: 1}, limits: {cpu: 4}}}]}}
  told/web: {on: [told], spec: {serviceAccountName: web, priorityClassName: high, runtimeClassName: kata}}
cases:
  a missing ServiceAccount prevents the replacement:
    {ask: [account], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-not-created: unsafe],
     document: {/ways: [], /evictions/0/replacement/reasons/0/reason: 'error looking up service account account/gone: serviceaccount "gone" not found'}}
  a missing PriorityClass prevents the replacement:
    {ask: [class], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-not-created],
     document: {/ways: [], /evictions/0/replacement/reasons/0/reason: no PriorityClass with name gone was found}}
  a missing RuntimeClass prevents the replacement:
    {ask: [runtime], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-not-created],
     document: {/ways: [], /evictions/0/replacement/reasons/0/reason: 'pod rejected: RuntimeClass "gone" not found'}}
  a terminating namespace prevents the replacement:
    {ask: [ending], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-not-created],
     document: {/ways: [], /evictions/0/replacement/reasons/0/reason: unable to create new content in namespace ending because it is being terminated}}
  a quota that the old pod fills admits its replacement:
    {ask: [full], verdict: at-risk, outcome: finishes, exit: 1, absent: [replacement-not-created],
     document: {/evictions/0/replacement/outcome: lands}}
  a quota below the current usage rejects the replacement:
    {ask: [lowered], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-not-created],
     document: {/ways: [], /evictions/0/replacement/reasons/0/reason: "exceeded quota: few, requested: pods=1, used: pods=1, limited: pods=1"}}
  a quota rejects a replacement that lacks a required request:
    {ask: [unstated], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-not-created],
     document: {/ways: [], /evictions/0/replacement/reasons/0/reason: "failed quota: cpu: must specify requests.cpu for: main"}}
  a LimitRange rejects a template that violates it:
    {ask: [ratio], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-not-created],
     document: {/ways: [], /evictions/0/replacement/reasons/0/reason: "cpu max limit to request ratio per Container is 2, but provided ratio is 4.000000"}}
  the replacement is created if all referenced objects exist:
    {ask: [told], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], absent: [replacement-not-created]}
  unread ServiceAccounts are stated as an assumption:
    {ask: [told], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], without: [ServiceAccount], assumed: [serviceaccounts]}
  unread PriorityClasses are stated as an assumption:
    {ask: [told], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], without: [PriorityClass], assumed: [priorityclasses]}
  unread RuntimeClasses are stated as an assumption:
    {ask: [told], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], without: [RuntimeClass], assumed: [runtimeclasses]}
  unread ResourceQuotas are stated as an assumption:
    {ask: [told], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], without: [ResourceQuota], assumed: [resourcequotas]}
  unread LimitRanges are stated as an assumption:
    {ask: [told], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], without: [LimitRange], assumed: [limitranges]}
  unread admission policies are stated as an assumption:
    ask: [told]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{single-replica: at-risk}]
    without: [ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding]
    assumed: [validatingadmissionpolicies]
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: account}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: web, namespace: told}}
---
{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 10}
---
{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: kata}, handler: kata}
---
{apiVersion: v1, kind: Namespace, metadata: {name: ending, deletionTimestamp: "2026-11-30T00:00:00Z"}, status: {phase: Terminating}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: one, namespace: full}, spec: {hard: {pods: 1, requests.cpu: 4}}, status: {hard: {pods: 1}, used: {pods: 1, requests.cpu: 1}}}
---
{apiVersion: v1, kind: LimitRange, metadata: {name: some, namespace: full}, spec: {limits: [{type: Container, defaultRequest: {cpu: 1}}]}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: few, namespace: lowered}, spec: {hard: {pods: 1}}, status: {hard: {pods: 1}, used: {pods: 2}}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: cpu, namespace: unstated}, spec: {hard: {requests.cpu: 4}}, status: {hard: {requests.cpu: 4}, used: {requests.cpu: 0}}}
---
{apiVersion: v1, kind: LimitRange, metadata: {name: tight, namespace: ratio}, spec: {limits: [{type: Container, maxLimitRequestRatio: {cpu: 2}}]}}
