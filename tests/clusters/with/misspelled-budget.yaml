{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web, namespace: shop}, spec: {maxUnavailble: 1, selector: {matchLabels: {app: web}}}}
