package io.nodewright.engine.internal.report;

import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.plan.PlannedNode;
import io.nodewright.engine.lifecycle.DependencyGraph;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PullFailure;
import io.nodewright.engine.status.Conditions;
import io.nodewright.engine.status.Texts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The conditions for packages that cannot start: `ImagePullFailed` and `DependencyGraphInvalid`.
final class PackageConditions {
  private static final int MAX_LINES = 10;

  private PackageConditions() {}

  static void addTo(Conditions conditions, ReconcileContext context, List<PlannedNode> planned) {
    imagePulls(conditions, context.now(), planned);
    dependencyGraph(conditions, context.graph());
  }

  /// Sets `ImagePullFailed`, without the kubelet's message, which changes with every retry.
  private static void imagePulls(Conditions conditions, Instant now, List<PlannedNode> planned) {
    SortedMap<String, SortedSet<String>> nodesByImage = new TreeMap<>();
    for (PlannedNode each : planned) {
      if (!each.node().unfinishedJob()) {
        continue;
      }
      for (JobFacts job : each.node().ownJobs()) {
        if (!job.unfinished() || job.deleting()) {
          continue;
        }
        PullFailure.of(job)
            .filter(failure -> !failure.reportAt().isAfter(now))
            .ifPresent(
                failure ->
                    nodesByImage
                        .computeIfAbsent(
                            "Package %s cannot pull image %s"
                                .formatted(job.key().ref().name(), failure.image()),
                            _ -> new TreeSet<>())
                        .add(each.node().name()));
      }
    }
    if (!nodesByImage.isEmpty()) {
      List<String> lines =
          nodesByImage.entrySet().stream()
              .map(each -> each.getKey() + " on " + Texts.some(each.getValue()) + ".")
              .toList();
      conditions.set(
          "ImagePullFailed",
          true,
          "ImagePullFailed",
          message(lines, "Check the image, its version and architectures, and the pull Secrets."));
    }
  }

  private static void dependencyGraph(Conditions conditions, DependencyGraph graph) {
    List<String> lines = new ArrayList<>();
    if (!graph.cyclic().isEmpty()) {
      lines.add("These packages form a dependency cycle: " + Texts.some(graph.cyclic()) + ".");
    }
    graph
        .missing()
        .forEach(
            (name, absent) ->
                lines.add(
                    "Package %s depends on %s, which the spec does not define."
                        .formatted(name, Texts.some(absent))));
    if (!lines.isEmpty()) {
      conditions.set(
          "DependencyGraphInvalid",
          true,
          graph.cyclic().isEmpty() ? "DependencyMissing" : "DependencyCycle",
          message(lines, "Correct dependsOn."));
    }
  }

  private static String message(List<String> lines, String remedy) {
    String more = lines.size() > MAX_LINES ? " And " + (lines.size() - MAX_LINES) + " more." : "";
    return String.join(" ", lines.stream().limit(MAX_LINES).toList()) + more + " " + remedy;
  }
}
