package io.nodewright.systemtest.compatibility;

import io.nodewright.sandbox.process.SourceCheckout;
import java.nio.file.Path;

/// The releases that this build must stay compatible with, oldest first.
enum Release {
  FIRST("d56e176"),
  SECOND("064cfaec"),
  THIRD("82773312"),
  FOURTH("19182c89");

  private final String commit;

  Release(String commit) {
    this.commit = commit;
  }

  String commit() {
    return commit;
  }

  /// The directory with the release's recorded state, which lets tests run without git history.
  Path fixtures() {
    return SourceCheckout.root().resolve("testing/system-tests/src/test/releases").resolve(commit);
  }

  /// Whether `-Drelease.record=COMMIT` asks this run to record the fixtures again.
  boolean recording() {
    return commit.equals(System.getProperty("release.record"));
  }

  @Override
  public String toString() {
    return commit;
  }
}
