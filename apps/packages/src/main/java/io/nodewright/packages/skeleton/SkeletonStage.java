package io.nodewright.packages.skeleton;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/// A stage for which a step and its check can be generated.
public enum SkeletonStage {
  APPLY("apply"),
  CONFIG("config"),
  UPGRADE("upgrade"),
  POST_INTERRUPT("post-interrupt"),
  UNINSTALL("uninstall");

  private final String id;

  SkeletonStage(String id) {
    this.id = id;
  }

  /// The stage's name in config.json.
  public String id() {
    return id;
  }

  public static Optional<SkeletonStage> of(String word) {
    return Arrays.stream(values()).filter(each -> each.id.equals(word)).findFirst();
  }

  /// All stage names, comma-separated, for messages.
  public static String allIds() {
    return Arrays.stream(values()).map(SkeletonStage::id).collect(Collectors.joining(", "));
  }

  /// The base name of the stage's script.
  String script() {
    return id.replace('-', '_');
  }
}
