# Says on every pull request what draining each node would do, and fails where a drain would not succeed. For a repository
# that holds `cluster.json`, as `kubectl gpustack-ha snapshot -O cluster.json` writes it. Copy to .github/workflows/. It
# needs no access to the cluster and no secret.
#
# The address in the install step is a placeholder. docs/install.md says how to build and publish the archive.
name: drain preflight
on: pull_request
permissions:
  contents: read
jobs:
  preflight:
    runs-on: ubuntu-24.04
    env:
      VERSION: v0.1.0
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
          fetch-depth: 2
      - name: Install
        run: |
          archive=kubectl-gpustack_ha-$VERSION-linux-amd64.tar.gz
          page=https://example.invalid/OWNER/REPOSITORY/releases/download/$VERSION
          curl --fail --location --remote-name-all "$page/$archive" "$page/checksums.txt"
          sha256sum --check --ignore-missing checksums.txt
          sudo tar --extract --gzip --file "$archive" --directory /usr/local/bin kubectl-gpustack_ha
      - name: Audit
        # Fails only on what the pull request adds, so old problems do not block it.
        run: |
          git show HEAD^1:cluster.json > "$RUNNER_TEMP/base.json"
          kubectl gpustack-ha audit -f cluster.json --since "$RUNNER_TEMP/base.json" --fail-on new --accept by-design -o github
      - name: Preflight
        shell: bash
        run: kubectl gpustack-ha drain-preflight --each -f cluster.json -o markdown --fail-on unsafe | tee "$GITHUB_STEP_SUMMARY"
