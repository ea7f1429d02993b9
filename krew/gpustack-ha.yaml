# Template of the krew manifest. `krew/package.sh` fills in the version, the addresses, and one platform for each archive.
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: gpustack-ha
spec:
  version: "@VERSION@"
  homepage: "@HOMEPAGE@"
  shortDescription: Predict drains, rollouts and node failures
  description: |
    Predicts what happens if you drain a node, roll out a workload or lose a
    node: whether it finishes, which workloads go down and for how long, and
    what to fix first. It works on any Kubernetes cluster, live or from files,
    and knows GPUStack's components in detail. Only the commands drain and
    failover-drill change a cluster, after asking.
  caveats: |
    For completion after `kubectl gpustack-ha`, run this once:
      kubectl gpustack-ha completion install
  platforms:
    - selector:
        matchLabels:
          os: "@OS@"
          arch: "@ARCH@"
      uri: "@URI@"
      sha256: "@SHA256@"
      bin: "@BIN@"
