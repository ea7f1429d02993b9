{{- $password := randAlphaNum 16 }}
apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {password: {{ $password | quote }}, token: {{ .Values.token | quote }}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: {{ .Values.replicaCount }}
  selector: {matchLabels: {app: shop}}
  template:
    metadata:
      labels: {app: shop}
      annotations: {checksum: {{ sha256sum $password | quote }}}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor,
           labelSelector: {matchLabels: {app: shop}}, matchLabelKeys: [pod-template-hash]}
      containers: [{name: main, image: "example:1", envFrom: [{secretRef: {name: login}}]}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop-mailer}
spec:
  replicas: {{ .Values.mailer.replicaCount }}
  selector: {matchLabels: {app: mailer}}
  template:
    metadata: {labels: {app: mailer}}
    spec: {containers: [{name: main, image: "example:1"}]}
{{- if .Values.podDisruptionBudget.enabled }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: shop}
spec: {minAvailable: {{ .Values.podDisruptionBudget.minAvailable }}, selector: {matchLabels: {app: shop}}}
{{- end }}
