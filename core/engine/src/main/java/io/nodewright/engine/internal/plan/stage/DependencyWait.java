package io.nodewright.engine.internal.plan.stage;

import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.Optional;

/// The wait reason of a package with a dependency that the spec will never install.
public final class DependencyWait {
  private DependencyWait() {}

  /// The wait reason if a dependency is undefined or marked for uninstall; otherwise empty.
  public static Optional<Verdict> of(ReconcileContext context, PackageSpec spec) {
    for (String name : spec.dependsOn().keySet()) {
      PackageSpec dependency = context.packages().get(name);
      if (dependency != null && context.uninstalls(dependency) && !context.uninstalls(spec)) {
        String cause = "dependency " + name + " is marked for uninstall";
        String remedy = context.view().deleting() ? "" : "cancel the uninstall, or edit dependsOn";
        return Optional.of(
            Verdict.onAllNodes(spec.name(), Reason.DEPENDENCY_UNINSTALLED, cause, remedy));
      }
    }
    return Optional.ofNullable(context.graph().missing().get(spec.name()))
        .map(absent -> "the spec does not define " + String.join(", ", absent))
        .map(
            cause ->
                Verdict.onAllNodes(
                    spec.name(), Reason.DEPENDENCY_MISSING, cause, "correct dependsOn"));
  }
}
