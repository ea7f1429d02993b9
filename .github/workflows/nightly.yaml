name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
env:
  RUSTUP_TOOLCHAIN: "1.100"
jobs:
  # The tests that need no cluster, with every sweep in full.
  offline:
    env:
      RUSTC_WORKSPACE_WRAPPER: ${{ github.workspace }}/.ci/optimize-lib
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - run: cargo fetch --locked
      - run: ALL=1 cargo test
  # Every control-plane trial, on the oldest, the default and the newest version of Kubernetes.
  control-plane:
    strategy:
      fail-fast: false
      matrix:
        kubernetes: ["1.34", "", "1.38"]
    env:
      KUBERNETES: ${{ matrix.kubernetes }}
      RUSTC_WORKSPACE_WRAPPER: ${{ github.workspace }}/.ci/optimize-lib
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
        with:
          go-version: "1.27"
          cache: false
      - run: ALL=1 .ci/install
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: ALL=1 cargo test --test control_plane -- --include-ignored
  # Builds, checks and runs a release archive, so that a tag does not fail on it.
  archive:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --target x86_64-unknown-linux-musl
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends musl-tools
      - run: krew/package.sh x86_64-unknown-linux-musl
