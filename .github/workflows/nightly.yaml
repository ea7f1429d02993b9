name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  # The tests that need no cluster, on every recording instead of a sample.
  offline:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - run: ALL=1 cargo test
  # Every control-plane trial, on the oldest, the default and the newest version of Kubernetes.
  control-plane:
    strategy:
      fail-fast: false
      matrix:
        kubernetes: ["1.34", "", "1.38"]
    env:
      KUBERNETES: ${{ matrix.kubernetes }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-go@44694675825211faa026b3c33043df3e48a5fa00 # v6.0.0
        with:
          go-version: "1.26"
          cache: false
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: ALL=1 cargo test --test control_plane
  # The example alerts in a real Prometheus, with kured's query.
  alerts:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends prometheus
      - run: "cargo test --test integration -- --ignored monitoring::"
