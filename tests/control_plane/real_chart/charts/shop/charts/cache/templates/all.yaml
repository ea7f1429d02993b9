apiVersion: apps/v1
kind: Deployment
metadata: {name: shop-cache}
spec:
  replicas: {{ .Values.controller.replicas }}
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: cache}}, matchLabelKeys: [pod-template-hash]}
      containers:
        - {name: main, image: "example:1", args: [{{ if gt (int .Values.controller.replicas) 1 }}--leader-elect{{ end }}]}
{{- with .Values.controller.pdb }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: shop-cache}
spec: {{ merge (dict "selector" (dict "matchLabels" (dict "app" "cache"))) . | toJson }}
{{- end }}
