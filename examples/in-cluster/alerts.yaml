# Rules for Prometheus, for the metrics of metrics.yaml. With the Prometheus operator they are the
# `spec` of a PrometheusRule. If you change `--by` in metrics.yaml, change it here too.
groups:
- name: gpustack-ha
  rules:
  - alert: DrainDoesNotFinish
    expr: >-
      gpustack_ha_drain_cause
      * on (node) group_left (outcome) gpustack_ha_drain_outcome{outcome!="finishes", certainty="certain"}
    labels:
      severity: warning
    annotations:
      summary: "The drain of {{ $labels.node }} {{ $labels.outcome }}: {{ $labels.code }}, {{ $labels.object }} in {{ $labels.namespace }}"
      description: "The way out: kubectl gpustack-ha drain-preflight {{ $labels.node }} --by kured"
  - alert: DrainTakesSomethingDown
    expr: >-
      gpustack_ha_drain_verdict{verdict="unsafe"}
      and on (node) gpustack_ha_drain_outcome{outcome="finishes"}
    labels:
      severity: info
    annotations:
      summary: "Draining {{ $labels.node }} takes something down until the uncordon, or for good"
      description: "What, and how to avoid it: kubectl gpustack-ha drain-preflight {{ $labels.node }} --by kured"
  - alert: NodeLossNotSurvived
    # The verdict leaves out the limits of GPUStack's chart, such as its single server.
    expr: >-
      gpustack_ha_verify_verdict{verdict=~"at-risk|unsafe"}
      and ignoring (verdict) gpustack_ha_verify_survives_any_node == 0
    labels:
      severity: warning
    annotations:
      summary: "GPUStack's control plane does not survive the loss of one of its nodes"
      description: "Which, and why: kubectl gpustack-ha verify"
  - alert: AuditFindsMoreUnsafeWorkloads
    expr: >-
      gpustack_ha_audit_workloads{verdict="unsafe"}
      > gpustack_ha_audit_workloads{verdict="unsafe"} offset 1d
    labels:
      severity: info
    annotations:
      summary: "More workloads than yesterday are unsafe in a {{ $labels.event }}"
      description: "The risks and their cures: kubectl gpustack-ha audit"
  - alert: DrainPreflightIsOld
    expr: >-
      time() - gpustack_ha_read_timestamp_seconds > 3 * 3600
      or absent(gpustack_ha_read_timestamp_seconds{command="drain-preflight"})
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: "gpustack-ha {{ $labels.command }} has not read the cluster for three hours"
      description: "See the last run: kubectl logs -n gpustack-ha -l batch.kubernetes.io/job-name --tail=20"
