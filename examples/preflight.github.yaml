# Checks the manifests of every pull request: does the change go through, and does it make a later drain or failure worse?
# It fails only for what the change adds. The repository holds the manifests in `deploy/`, and `cluster.json` as
# `kubectl gpustack-ha snapshot -O cluster.json` writes it, so the job needs no access to the cluster and no secret.
# Copy this to .github/workflows/. docs/gates.md has the steps that render a chart, or an application of Argo CD or Flux.
#
# The address in the install step is a placeholder. docs/install.md says how to build and publish the archive.
name: preflight
on: pull_request
permissions:
  contents: read
jobs:
  preflight:
    runs-on: ubuntu-24.04
    env:
      VERSION: v0.1.0
      CHANGE: deploy
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Install
        run: |
          archive=kubectl-gpustack_ha-$VERSION-linux-amd64.tar.gz
          page=https://example.invalid/OWNER/REPOSITORY/releases/download/$VERSION
          curl --fail --location --remote-name-all "$page/$archive" "$page/checksums.txt"
          sha256sum --check --ignore-missing checksums.txt
          sudo tar --extract --gzip --file "$archive" --directory /usr/local/bin kubectl-gpustack_ha
      - name: Does the change go through?
        # Some workloads go down in each of their rollouts, so accept that here. The next step finds new outages.
        run: kubectl gpustack-ha rollout-preflight -f cluster.json --with "$CHANGE" --accept by-design,single-replica -o github
      - name: Does it make a drain or a failure worse?
        run: kubectl gpustack-ha audit -f cluster.json --with "$CHANGE" --since cluster.json --fail-on new -o github
