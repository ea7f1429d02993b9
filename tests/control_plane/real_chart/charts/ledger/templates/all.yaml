apiVersion: v1
kind: Secret
metadata: {name: ledger, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
stringData: {password: {{ .Values.password | quote }}}
{{- with .Values.account }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{ . }}}
{{- end }}
{{- if .Values.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: ledger}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ledger}
spec:
  replicas: 2
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      {{- with .Values.account }}
      serviceAccountName: {{ . }}
      {{- end }}
      containers: [{name: main, image: "example:1", envFrom: [{secretRef: {name: ledger}}, {configMapRef: {name: ledger}}]}]
{{- end }}
