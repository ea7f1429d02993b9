apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: cache
  namespace: tools
  labels: {kustomize.toolkit.fluxcd.io/name: tools, kustomize.toolkit.fluxcd.io/namespace: flux-system}
spec: {chart: {spec: {chart: cache, version: 2.0.0}}}
