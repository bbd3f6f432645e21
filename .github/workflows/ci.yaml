name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # The images are built from Debian's packages, and the real nodes need namespaces and cgroups.
    container:
      image: debian:12
      options: --init --privileged --cgroupns=host --volume /tmp --volume /var/cache/ci
    env:
      LANG: C.UTF-8
      # A volume, because overlay mounts cannot be nested in the container's own overlay.
      XDG_CACHE_HOME: /var/cache/ci
    steps:
      - name: Install Git
        run: |
          apt-get update
          apt-get install --yes ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: ./.github/actions/setup
      # The first two tiers of tests, and the real nodes. slow.yaml has the third tier.
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: "*/*/target/surefire-reports"
