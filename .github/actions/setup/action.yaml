name: Set up
description: Installs the system packages, JDK 25 and micromamba in a debian:12 container.

runs:
  using: composite
  steps:
    - shell: bash
      run: apt-get install --yes bzip2 chromium chromium-driver curl iproute2 openssl procps python3-pip xz-utils
    - uses: actions/setup-java@v4
      with:
        distribution: temurin
        java-version: "25"
        check-latest: true
    - uses: mamba-org/setup-micromamba@v2
