package io.nodewright.cli.nodes;

import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// How many of a node's packages are complete.
public record PackageCompletion(int complete, int total) {

  /// Counts the packages in the spec; entries for other versions are ignored.
  ///
  /// @param nodeWright null if it was deleted, in which case the node's entries are counted
  public static PackageCompletion of(NodeState.Known state, @Nullable NodeWrightView nodeWright) {
    if (nodeWright == null) {
      long done = state.entries().values().stream().filter(PackageCompletion::complete).count();
      return new PackageCompletion((int) done, state.entries().size());
    }
    long done =
        nodeWright.spec().packages().values().stream()
            .filter(each -> PackageProgress.done(each, state.entries(), List.of()))
            .count();
    return new PackageCompletion((int) done, nodeWright.spec().packages().size());
  }

  public String shown() {
    return complete + "/" + total;
  }

  private static boolean complete(PackageRecord entry) {
    return entry.at(Stage.POST_INTERRUPT, StageState.COMPLETE)
        || (entry.at(Stage.CONFIG, StageState.COMPLETE) && !entry.interruptPending());
  }
}
