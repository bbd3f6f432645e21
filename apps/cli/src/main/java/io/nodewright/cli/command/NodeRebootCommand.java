package io.nodewright.cli.command;

import io.nodewright.api.internal.edit.Lookup;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.console.OutputFormat;
import io.nodewright.cli.console.UsageFailure;
import io.nodewright.cli.nodes.RebootRequest;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "reboot",
    description = {
      "Drain and reboot nodes once, under their MaintenancePolicies.",
      "This creates a NodeWright, waits for it, and deletes it. If you stop waiting, it continues.",
      "Run the same command to wait again, or delete that NodeWright to cancel."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} node reboot <node…> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright node reboot gpu2",
      "  kubectl nodewright node reboot -l pool=gpu --max-unavailable 2 --timeout 0"
    })
final class NodeRebootCommand implements Callable<Integer> {
  private final Session session;

  @Option(
      names = "--max-unavailable",
      paramLabel = "<count>",
      description = "How many nodes to reboot at a time (default: 1).")
  private int maxUnavailable = 1;

  @Mixin private SelectorFlag selector = new SelectorFlag();
  @Mixin private TimeoutFlag timeout = new TimeoutFlag();
  @Mixin private ConfirmFlag confirm = new ConfirmFlag();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> patterns = new ArrayList<>();

  NodeRebootCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    Duration limit = timeout.value();
    if (maxUnavailable < 1) {
      throw new UsageFailure(
          "invalid --max-unavailable " + maxUnavailable + ": expected 1 or more");
    }
    List<String> names =
        selector.targets(session, selector.patterns(patterns)).stream()
            .map(NodeSummary::name)
            .toList();
    List<NodeView> nodes = names.stream().map(session.nodes()::view).toList();
    ObjectNode request = RebootRequest.of(nodes, maxUnavailable);
    if (session.dryRun()) {
      session
          .console()
          .text(
              session.format() == OutputFormat.JSON
                  ? JsonYamlPrinter.json(request)
                  : JsonYamlPrinter.manifest(request));
      return 0;
    }
    List<NodeWrightView> earlier =
        session.nodeWrights().list().values().stream()
            .filter(each -> each.rebootRequest() && !each.deleting())
            .toList();
    String name = unfinished(earlier, nodes).orElseGet(() -> create(request, names));
    earlier.stream()
        .filter(NodeRebootCommand::finished)
        .forEach(each -> session.nodeWrights().delete(each.name()));
    session.console().info("To cancel, run kubectl delete nodewright " + name);
    await(name, nodes, limit);
    session.nodeWrights().delete(name);
    if (session.format().machineReadable()) {
      ObjectNode result = JsonYamlPrinter.object();
      names.forEach(result.putArray("rebooted")::add);
      session.printDocument(result);
    } else {
      session.console().result("Rebooted " + NodeNames.counted(names));
    }
    return 0;
  }

  /// Another invocation may delete the request as soon as it is complete.
  private void await(String name, List<NodeView> nodes, Duration limit) {
    try {
      new WaitCommand(session, timeout).await(name, Status.COMPLETE, limit);
    } catch (Failure e) {
      if (!(session.nodeWrights().lookUp(name) instanceof Lookup.NotFound)) {
        throw e;
      }
      List<String> left =
          nodes.stream()
              .filter(node -> session.nodes().view(node.name()).bootId().equals(node.bootId()))
              .map(NodeView::name)
              .toList();
      if (!left.isEmpty()) {
        throw new Failure(
            "nodewright \"%s\" was deleted; no reboot was seen for %s"
                .formatted(name, NodeNames.counted(left)));
      }
    }
  }

  private String create(ObjectNode request, List<String> nodes) {
    session.preview(
        List.of(
            "This drains and reboots %s, %d at a time."
                .formatted(NodeNames.counted(nodes), maxUnavailable)));
    session.confirm(confirm.given());
    return session.nodeWrights().create(request);
  }

  /// A second request for the same node could reboot it twice.
  private Optional<String> unfinished(List<NodeWrightView> requests, List<NodeView> nodes) {
    for (NodeWrightView request : requests) {
      List<String> shared =
          nodes.stream()
              .filter(node -> request.spec().nodeSelector().matches(node.labels()))
              .map(NodeView::name)
              .toList();
      if (finished(request) || shared.isEmpty()) {
        continue;
      }
      if (shared.size() < nodes.size() || RebootRequest.size(request) != nodes.size()) {
        throw new Failure(
            "nodewright \"%s\" already has a request for %s; wait until it is complete, or delete it"
                .formatted(request.name(), NodeNames.counted(shared)));
      }
      session.console().info("Waiting for the earlier request for these nodes.");
      return Optional.of(request.name());
    }
    return Optional.empty();
  }

  private static boolean finished(NodeWrightView request) {
    return request.status().status() == Status.COMPLETE;
  }
}
