package io.nodewright.cli.command;

import io.nodewright.api.internal.edit.BatchReset;
import io.nodewright.api.internal.edit.Lookup;
import io.nodewright.api.internal.edit.NodeChange;
import io.nodewright.api.internal.edit.NodeOrderEdit;
import io.nodewright.api.internal.edit.NodeReset;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.api.internal.edit.PackageStateRemoval;
import io.nodewright.api.internal.edit.UninstallGuard;
import io.nodewright.cli.cluster.NodeWrightClient;
import io.nodewright.cli.console.ExitException;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.edit.ChangeReport;
import io.nodewright.cli.edit.NodeWriter;
import io.nodewright.cli.nodes.ResourceKind;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "reset",
    description = {
      "Clear a NodeWright's state on all nodes, so that its packages run again.",
      "Cordoned nodes are uncordoned when the new run completes.",
      "With --package, only that package is cleared and the batch state is kept."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} reset <nodewright> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright reset kernel-tune",
      "  kubectl nodewright reset kernel-tune --package grub:1.3.0 --confirm"
    })
final class ResetCommand implements Callable<Integer> {

  private final Session session;
  @Mixin private ConfirmFlag confirm = new ConfirmFlag();
  @Mixin private AbandonUninstallFlag abandon = new AbandonUninstallFlag();

  @Option(names = "--skip-batch-reset", description = "Keep the batch state and node order.")
  private boolean skipBatchReset;

  @Option(
      names = "--package",
      paramLabel = "<name>[:<version>]",
      description = "Clear only this package, optionally only one version of it.")
  private @Nullable String packageText;

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  ResetCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    String name = ResourceKind.NODEWRIGHT.strip(Session.requireArguments(arguments, 1).getFirst());
    ChangeReport report = new ChangeReport();
    if (packageText != null) {
      resetPackage(name, PackageArgument.parse(packageText), report);
    } else {
      resetAll(name, report);
    }
    session.finish(report, "reset", name);
    return 0;
  }

  private void resetPackage(String name, PackageArgument wanted, ChangeReport report) {
    Lookup lookup = session.nodeWrights().lookUp(name);
    session.requireOperatorVersion(
        "reset --package", Session.MIN_VERSION_FOR_NODE_STATE, recordedVersion(lookup));
    Collection<NodeSummary> nodes = session.nodes().list().byName().values();
    List<NodeSummary> holders =
        nodes.stream()
            .filter(node -> node.hasStateOf(name))
            .filter(node -> wanted.mayBeIn(node.state(name)))
            .toList();
    if (holders.isEmpty() && lookup instanceof Lookup.NotFound) {
      throw NodeWrightClient.missing(name);
    }
    UninstallGuard guard =
        new UninstallGuard(name, lookup, wanted.name(), wanted.version(), abandon.given());
    List<String> warnings = guard.check(holders, Failure::new);
    List<String> affected =
        holders.stream()
            .filter(node -> wanted.matchesEntryIn(node.state(name)))
            .map(NodeSummary::name)
            .toList();
    warnings.forEach(session.console()::warning);
    if (!session.dryRun() && !affected.isEmpty()) {
      session.preview(
          List.of(
              "This will remove %s of NodeWright \"%s\" on %s"
                  .formatted(wanted.shown(), name, NodeNames.counted(affected))));
      session.confirm(confirm.given());
    }
    NodeWriter.ResultPrinter printer = session.resultPrinter();
    new NodeWriter(session.nodes(), printer, true)
        .run(
            holders,
            guard.wrap(
                withOrder(
                    name,
                    new PackageStateRemoval(name, wanted.name(), wanted.version()),
                    nodes,
                    wanted.name()::equals)),
            report);
    if (!session.dryRun()) {
      printer.result(report.summary());
    }
  }

  private void resetAll(String name, ChangeReport report) {
    Lookup lookup = session.nodeWrights().lookUp(name);
    NodeResetRunner resets = new NodeResetRunner(session, name, lookup, abandon.given());
    NodeReset reset = new NodeReset(name, lookup);
    Collection<NodeSummary> nodes = session.nodes().list().byName().values();
    List<NodeSummary> targets = nodes.stream().filter(reset::appliesTo).toList();
    List<String> warnings = resets.check(targets);
    Optional<BatchReset> batches = batches(name, lookup);
    if (targets.isEmpty() && batches.isEmpty()) {
      if (lookup instanceof Lookup.NotFound) {
        throw NodeWrightClient.missing(name);
      }
      session.resultPrinter().result("nothing to reset for NodeWright \"" + name + "\"");
      return;
    }
    warnings.forEach(session.console()::warning);
    if (!session.dryRun()) {
      session.preview(preview(name, targets, batches.isPresent()));
      session.confirm(confirm.given());
    }
    resets.run(targets, withOrder(name, reset, nodes, _ -> true), report);
    if (batches.isPresent()) {
      resetBatches(name, batches.get(), report);
    }
  }

  private NodeChange withOrder(
      String name, NodeChange reset, Collection<NodeSummary> nodes, Predicate<String> packages) {
    return skipBatchReset
        ? NodeOrderEdit.keeping(name, reset)
        : NodeOrderEdit.restarting(name, reset, nodes, packages);
  }

  private static List<String> preview(String name, List<NodeSummary> targets, boolean batches) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "This will reset NodeWright \"%s\" on %s"
            .formatted(name, NodeNames.counted(targets.stream().map(NodeSummary::name).toList())));
    if (batches) {
      lines.add("batch state and node order will be reset");
    }
    return lines;
  }

  private Optional<BatchReset> batches(String name, Lookup lookup) {
    if (skipBatchReset) {
      return Optional.empty();
    }
    return switch (lookup) {
      case Lookup.Found _ ->
          Optional.of(new BatchReset(session.nodeWrights().status(name), true))
              .filter(BatchReset::needed);
      case Lookup.NotFound _ -> {
        session.console().note("nodewright \"" + name + "\" is gone; there is no batch state");
        yield Optional.empty();
      }
      case Lookup.Unreadable _ -> Optional.empty();
    };
  }

  private void resetBatches(String name, BatchReset batches, ChangeReport report) {
    if (report.anyFailed()) {
      session.console().info("batch state not reset, because some nodes could not be reset");
      throw new ExitException(finish(report, name));
    }
    if (session.dryRun()) {
      session.resultPrinter().result(BatchStateWriter.plan(name, batches));
    } else {
      write(name, report);
      session.resultPrinter().result("batch state reset");
    }
    report.batchReset();
  }

  /// Resets the batch state. If that fails, the report is still printed, because the nodes have
  /// already been changed.
  private void write(String name, ChangeReport report) {
    try {
      BatchStateWriter.write(session.nodeWrights(), name, true);
    } catch (Failure e) {
      session.finish(report, "reset", name);
      throw e;
    }
  }

  private int finish(ChangeReport report, String name) {
    session.finish(report, "reset", name);
    return 1;
  }

  /// The operator version recorded on the NodeWright. Empty if the NodeWright is missing or
  /// unreadable, so that the version check falls back to the Deployment.
  private static String recordedVersion(Lookup lookup) {
    return switch (lookup) {
      case Lookup.Found(NodeWrightView view) -> view.operatorVersion();
      case Lookup.NotFound _, Lookup.Unreadable _ -> "";
    };
  }
}
