{{- define "budget" }}
{{- if .pdb.create }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: {{ .app }}}
spec:
  selector: {matchLabels: {app: {{ .app }}}}
  {{- with .pdb.minAvailable }}
  minAvailable: {{ . }}
  {{- end }}
  {{- with .pdb.maxUnavailable }}
  maxUnavailable: {{ . }}
  {{- end }}
{{- end }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: broker}
spec:
  replicas: {{ .Values.broker.count }}
  strategy: {{ toJson .Values.broker.updateStrategy }}
  selector: {matchLabels: {app: broker}}
  template:
    metadata: {labels: {app: broker}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: broker}}}
      containers: [{name: main, image: "example:1", env: [{name: TOKEN, value: {{ .Values.token | quote }}}]}]
{{- include "budget" (dict "app" "broker" "pdb" .Values.broker.pdb) }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: consumer}
spec:
  replicas: {{ .Values.consumer.count }}
  selector: {matchLabels: {app: consumer}}
  template:
    metadata: {labels: {app: consumer}}
    spec:
      containers: [{name: main, image: "example:1"}]
      {{- with .Values.consumer.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- range . }}
        - {{ toYaml . | indent 10 | trim }}
          labelSelector: {matchLabels: {app: consumer}}
        {{- end }}
      {{- end }}
{{- include "budget" (dict "app" "consumer" "pdb" .Values.consumer.pdb) }}
{{- range .Values.workers }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .name }}}
spec:
  replicas: {{ .replicas }}
  selector: {matchLabels: {app: {{ .name }}}}
  template:
    metadata: {labels: {app: {{ .name }}}}
    spec: {containers: [{name: main, image: "example:1", env: [{name: TOKEN, value: {{ .token | quote }}}]}]}
{{- end }}
