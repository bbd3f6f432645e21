package io.nodewright.api.admission;

import io.nodewright.engine.lifecycle.DependencyGraph;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Each dependency must be in the spec at exactly the required version, and there must be no cycle.
/// Uses the engine's dependency graph, so the webhook rejects exactly what the engine cannot run.
final class DependencyRules implements NodeWrightRule {

  @Override
  public List<Violation> violations(NodeWrightWrite write) {
    DependencyGraph graph = DependencyGraph.of(write.packagesAfter());
    List<Violation> found = new ArrayList<>();
    graph
        .missing()
        .forEach(
            (name, absent) -> found.add(violation("V20", name, "missing", uniqueNames(absent))));
    if (!graph.cyclic().isEmpty()) {
      String members =
          write.packagesAfter().values().stream()
              .filter(each -> graph.cyclic().contains(each.name()))
              .map(each -> each.ref().key())
              .collect(Collectors.joining(" "));
      found.add(violation("V21", graph.cyclic().iterator().next(), "cycle", members));
    }
    return found;
  }

  /// Converts the graph's `name version` entries to `name|version`.
  private static String uniqueNames(List<String> dependencies) {
    return dependencies.stream()
        .map(each -> each.replaceFirst(" ", "|"))
        .collect(Collectors.joining(" "));
  }

  private static Violation violation(String rule, String name, String fault, String packages) {
    return new Violation(
        rule,
        "spec.packages." + name + ".dependsOn",
        "error graph is not valid, %s: [%s]".formatted(fault, packages));
  }
}
