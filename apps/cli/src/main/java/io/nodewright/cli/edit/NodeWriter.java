package io.nodewright.cli.edit;

import io.nodewright.api.internal.edit.NodeChange;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.api.internal.edit.PlannedEdit;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.NodeClient;
import io.nodewright.cli.console.Console;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import tools.jackson.databind.node.ObjectNode;

/// Applies a change to up to ten nodes concurrently, and reports the results in the order of the
/// targets. After a resourceVersion conflict, it rereads the node and recomputes the patch.
public final class NodeWriter {

  private static final int MAX_CONCURRENT_WRITES = 10;
  private static final int MAX_ATTEMPTS = 5;

  private final NodeClient nodes;
  private final ResultPrinter printer;
  private final boolean conditional;

  /// @param conditional whether patches include the resourceVersion; unnecessary when only one key
  ///   is set
  public NodeWriter(NodeClient nodes, ResultPrinter printer, boolean conditional) {
    this.nodes = nodes;
    this.printer = printer;
    this.conditional = conditional;
  }

  /// Prints the results of a change.
  ///
  /// @param textOutput false to print no result lines, because the output is JSON or YAML
  public record ResultPrinter(Console console, boolean textOutput, boolean dryRun) {

    /// Prints one result line, with a prefix in a dry run.
    public void result(String line) {
      if (textOutput) {
        console.result(dryRun ? "[dry-run] " + line : line);
      }
    }
  }

  private sealed interface Outcome {
    record Changed(PlannedEdit.Change change) implements Outcome {}

    record Skipped(PlannedEdit.Skip skip) implements Outcome {}

    record Failed(String error) implements Outcome {}
  }

  /// Applies the change and records each node's outcome in `report`.
  public void run(Collection<NodeSummary> targets, NodeChange change, ChangeReport report) {
    try (ExecutorService threads =
        Executors.newFixedThreadPool(MAX_CONCURRENT_WRITES, Thread.ofVirtual().factory())) {
      List<NodeSummary> order = List.copyOf(targets);
      List<Future<Outcome>> running = new ArrayList<>();
      for (NodeSummary node : order) {
        running.add(threads.submit(() -> write(node, change)));
      }
      for (int i = 0; i < order.size(); i++) {
        reportOutcome(order.get(i).name(), outcome(running.get(i)), report);
      }
    }
  }

  private static Outcome outcome(Future<Outcome> running) {
    try {
      return running.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Outcome.Failed("interrupted");
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  private Outcome write(NodeSummary seen, NodeChange change) {
    NodeSummary node = seen;
    for (int attempt = 1; ; attempt++) {
      switch (change.plan(node)) {
        case PlannedEdit.Skip skip -> {
          return new Outcome.Skipped(skip);
        }
        case PlannedEdit.Refuse refuse -> {
          return new Outcome.Failed(refuse.error());
        }
        case PlannedEdit.Change wanted -> {
          if (printer.dryRun()) {
            return new Outcome.Changed(wanted);
          }
          try {
            nodes.merge(node.name(), patch(wanted, node));
            return new Outcome.Changed(wanted);
          } catch (ApiFailure e) {
            if (!e.conflict() || attempt == MAX_ATTEMPTS) {
              return new Outcome.Failed(
                  e.conflict()
                      ? "still changing after " + MAX_ATTEMPTS + " tries: " + e.line()
                      : e.line());
            }
          }
        }
      }
      try {
        Optional<NodeSummary> again = nodes.find(node.name());
        if (again.isEmpty()) {
          return new Outcome.Failed("the node is gone");
        }
        node = again.get();
      } catch (ApiFailure e) {
        return new Outcome.Failed(e.line());
      }
    }
  }

  private ObjectNode patch(PlannedEdit.Change wanted, NodeSummary node) {
    ObjectNode patch = wanted.patch();
    if (conditional) {
      ((ObjectNode) patch.path("metadata")).put("resourceVersion", node.resourceVersion());
    }
    return patch;
  }

  private void reportOutcome(String node, Outcome outcome, ChangeReport report) {
    switch (outcome) {
      case Outcome.Changed(var change) -> {
        report.changed(node);
        printer.result(printer.dryRun() ? change.plan() : change.done());
        if (!printer.dryRun()) {
          change.notes().forEach(printer.console()::note);
        }
      }
      case Outcome.Skipped(var skip) -> {
        report.skipped(node, skip.reason());
        if (skip.warning()) {
          printer.console().warning(skip.message());
        } else {
          printer.result(skip.message());
        }
      }
      case Outcome.Failed(var error) -> {
        report.failed(node, error);
        String line = error.startsWith("node \"") ? error : "node \"" + node + "\": " + error;
        printer.console().error(line);
      }
    }
  }
}
