package io.nodewright.cli.sequence;

/// A version of the test package: N.0.0 works, and the `upgrade` step of N.1.0 fails.
record PackageVersion(int major, boolean failing) {
  static final PackageVersion FIRST = new PackageVersion(1, false);

  PackageVersion nextWorking() {
    return new PackageVersion(major + 1, false);
  }

  PackageVersion nextFailing() {
    return new PackageVersion(failing ? major + 1 : major, true);
  }

  PackageVersion previousWorking() {
    return new PackageVersion(failing ? major : Math.max(1, major - 1), false);
  }

  @Override
  public String toString() {
    return major + (failing ? ".1.0" : ".0.0");
  }
}
