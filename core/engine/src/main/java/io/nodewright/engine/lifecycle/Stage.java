package io.nodewright.engine.lifecycle;

import java.util.Optional;

/// A stage in a package's lifecycle on a node. The check that follows a stage's steps is part of
/// that stage.
public enum Stage {
  UNINSTALL("uninstall", 0),
  UNINSTALL_INTERRUPT("uninstall-interrupt", 1),
  APPLY("apply", 2),
  UPGRADE("upgrade", 2),
  CONFIG("config", 3),
  INTERRUPT("interrupt", 4),
  POST_INTERRUPT("post-interrupt", 5);

  private final String word;
  private final int progress;

  Stage(String word, int progress) {
    this.word = word;
    this.progress = progress;
  }

  /// The value in node annotations, Jobs and the status.
  public String word() {
    return word;
  }

  /// Whether this stage comes before `other` in the lifecycle. `apply` and `upgrade` rank the same.
  public boolean before(Stage other) {
    return progress < other.progress;
  }

  /// Whether this stage comes after `other` in a package's lifecycle.
  public boolean after(Stage other) {
    return progress > other.progress;
  }

  /// Whether this is `uninstall` or `uninstall-interrupt`.
  public boolean isUninstall() {
    return this == UNINSTALL || this == UNINSTALL_INTERRUPT;
  }

  /// Whether an interrupt Job, not a package Job, runs this stage.
  public boolean isInterrupt() {
    return this == INTERRUPT || this == UNINSTALL_INTERRUPT;
  }

  /// Parses a [#word]; empty if it is unknown.
  public static Optional<Stage> of(String word) {
    for (Stage stage : values()) {
      if (stage.word.equals(word)) {
        return Optional.of(stage);
      }
    }
    return Optional.empty();
  }

  /// @deprecated use [#isUninstall]
  @Deprecated
  public boolean inUninstallLane() {
    return isUninstall();
  }
}
