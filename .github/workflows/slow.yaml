name: Slow suites

on:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  suite:
    name: ${{ matrix.command }}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        command:
          # The longest classes have their own jobs, to stay within a job's six hours.
          - slow '-Dtest=*Test,!*KillTest,!KillDrillTest,!SeedsTest,!RollbackScenariosTest'
          - slow SeedsTest
          - slow RollbackScenariosTest
          - matrix
          - kills
          - simulate --seeds 3000
          - e2e --published
          - e2e --nodes 1 --parts no-budget
          - e2e --kubeadm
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
      - run: ./nodewright ${{ matrix.command }}
