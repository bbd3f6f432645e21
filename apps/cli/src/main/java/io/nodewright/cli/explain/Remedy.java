package io.nodewright.cli.explain;

import io.nodewright.engine.status.Verdict;

/// Suggests how the user can end a wait, giving a plugin command where there is one.
public final class Remedy {

  private static final String PLUGIN = "kubectl nodewright ";

  private Remedy() {}

  /// The remedy; empty if no action is needed.
  ///
  /// @param several whether it applies to several nodes, in which case a placeholder replaces the
  ///   node name
  public static String of(String nodeWright, Verdict verdict, boolean several) {
    String node = several || verdict.node().isEmpty() ? "<node>" : verdict.node();
    String release = verdict.remedy();
    return switch (verdict.reason()) {
      case PAUSED -> PLUGIN + "resume " + nodeWright;
      case DISABLED -> PLUGIN + "enable " + nodeWright;
      case IGNORED -> PLUGIN + "node unignore " + node;
      case RETRYING ->
          release.isEmpty()
              ? "wait for the retry, or fix the cause and run "
                  + PLUGIN
                  + "package rerun %s --nodewright %s --node %s"
                      .formatted(verdict.packageName(), nodeWright, node)
              : release;

      case STATE_UNREADABLE ->
          release
              + "; to start over: "
              + PLUGIN
              + "node reset "
              + node
              + " --nodewright "
              + nodeWright;
      default -> release;
    };
  }
}
