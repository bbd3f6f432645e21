package io.nodewright.cli.verify;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.api.internal.edit.PlannedEdit;
import io.nodewright.api.node.RolloutAnnotation;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.edit.ChangeReport;
import io.nodewright.cli.edit.NodeWriter;
import io.nodewright.cli.verify.CheckResult.Outcome;
import io.nodewright.engine.inspection.NodeInspections;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.RolloutRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// The requests and results of one run of `verify`.
public final class Verification {
  private final NodeWrightView nodeWright;
  private final List<PackageRef> packages;
  private final Map<String, List<CheckRequest>> pending = new ConcurrentHashMap<>();
  private final List<CheckResult> finished = new ArrayList<>();

  public Verification(NodeWrightView nodeWright, List<PackageRef> packages) {
    this.nodeWright = nodeWright;
    this.packages = List.copyOf(packages);
  }

  /// Stores a request for each package, with one write per node.
  ///
  /// @param writer must make conditional writes
  public ChangeReport request(List<NodeSummary> nodes, NodeWriter writer, Instant now) {
    ChangeReport report = new ChangeReport();
    writer.run(nodes, node -> edit(node, now), report);
    report.forEachSkipped((node, reason) -> notRequested(node, Outcome.DECLINED, reason));
    report.forEachFailed((node, error) -> notRequested(node, Outcome.UNKNOWN, error));
    return report;
  }

  private PlannedEdit edit(NodeSummary node, Instant now) {
    Optional<String> obstacle =
        DeclineReasons.ofNode(nodeWright, node.labels(), node.state(nodeWright.name()));
    if (obstacle.isPresent()) {
      return new PlannedEdit.Skip(
          obstacle.get(), "node \"%s\": %s; skipped".formatted(node.name(), obstacle.get()), false);
    }
    RolloutRecord rollout = node.rollout(nodeWright.name());
    NodeInspections stored = rollout.inspections();
    List<CheckRequest> requests = new ArrayList<>();
    for (PackageRef ref : packages) {
      CheckRequest request = CheckRequest.after(node.name(), ref, stored.of(ref), now);
      requests.add(request);
      stored = stored.with(ref, stored.of(ref).toBuilder().requested(request.number()).build());
    }
    pending.put(node.name(), requests);
    ObjectNode patch = JsonYamlPrinter.object();
    patch
        .withObject("/metadata/annotations")
        .put(
            Keys.rollout(nodeWright.name()),
            RolloutAnnotation.write(rollout.withInspections(stored)));
    String line =
        "node \"%s\": check %s"
            .formatted(
                node.name(),
                packages.stream().map(PackageRef::shown).collect(Collectors.joining(", ")));
    return new PlannedEdit.Change(patch, line, line, List.of());
  }

  private void notRequested(String node, Outcome outcome, String cause) {
    pending.remove(node);
    packages.forEach(ref -> finished.add(new CheckResult(node, ref, outcome, cause)));
  }

  /// Collects the answers. The first answer to a request is final.
  ///
  /// @param nodes all nodes, as read after the requests were written
  void observe(NodeWrightView current, List<NodeView> nodes) {
    Map<String, NodeView> byName =
        nodes.stream().collect(Collectors.toMap(NodeView::name, node -> node));
    for (List<CheckRequest> requests : pending.values()) {
      for (CheckRequest request : List.copyOf(requests)) {
        NodeView node = byName.get(request.node());
        CheckResult result =
            node == null
                ? request.result(Outcome.UNKNOWN, "the node was deleted")
                : result(request, current, node);
        if (result.outcome() != Outcome.PENDING) {
          finished.add(result);
          requests.remove(request);
        }
      }
    }
    pending.values().removeIf(List::isEmpty);
  }

  private static CheckResult result(CheckRequest request, NodeWrightView view, NodeView node) {
    NodeRecord record = node.record(view.name());
    CheckResult result = request.resultIn(record.rollout().value().inspections().of(request.ref()));
    return switch (result.outcome()) {
      case CLEAN, DRIFTED, UNKNOWN -> result;
      // The operator may never write to a node that it cannot check, so do not wait for it.
      case PENDING ->
          DeclineReasons.ofNode(view, node.labels(), record.state())
              .map(cause -> request.result(Outcome.DECLINED, cause))
              .orElse(result);
      case DECLINED ->
          result.withMessage(
              DeclineReasons.ofNode(view, node.labels(), record.state())
                  .or(() -> DeclineReasons.ofWork(view, node))
                  .orElse(""));
    };
  }

  String name() {
    return nodeWright.name();
  }

  int unanswered() {
    return pending.values().stream().mapToInt(List::size).sum();
  }

  /// The results so far, ordered by node and package.
  List<CheckResult> results() {
    return Stream.concat(
            finished.stream(),
            pending.values().stream()
                .flatMap(List::stream)
                .map(each -> each.result(Outcome.PENDING, "the check has not finished")))
        .sorted(Comparator.comparing(CheckResult::node).thenComparing(CheckResult::ref))
        .toList();
  }
}
