package io.nodewright.cli.command;

import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.NodeWrightClient;
import io.nodewright.cli.cluster.OperatorDeployment;
import io.nodewright.cli.cluster.RevisionClient;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.explain.DriftText;
import io.nodewright.cli.explain.ExplainRenderer;
import io.nodewright.cli.explain.Explanation;
import io.nodewright.cli.explain.Explanation.Finding;
import io.nodewright.cli.explain.TimeLeft;
import io.nodewright.cli.nodes.NodePatterns;
import io.nodewright.cli.nodes.ResourceKind;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "explain",
    description = {
      "Explain what a node or NodeWright is waiting for, and how to release it.",
      "Runs the operator's decision logic on the current cluster state.",
      "If a node and a NodeWright have the same name, use node/NAME for the node."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} explain <node|nodewright> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright explain gpu2",
      "  kubectl nodewright explain kernel-tune",
      "  kubectl nodewright explain kernel-tune --node 'gpu.*' -o json"
    })
final class ExplainCommand implements Callable<Integer> {

  private final Session session;
  @Mixin private NodeWrightFlag nodeWright = new NodeWrightFlag();

  @Option(
      names = "--node",
      split = ",",
      paramLabel = "<pattern>",
      description = "Only these nodes; repeatable.")
  private List<String> patterns = new ArrayList<>();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  ExplainCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    String flag = nodeWright.value(session.console());
    String given = arguments.isEmpty() && !(patterns.isEmpty() && flag.isEmpty()) ? flag : only();
    String name = ResourceKind.stripAny(given);
    NodePatterns chosen = new NodePatterns(patterns);
    session.api();
    Explanation fleet =
        Explanation.read(session.api(), session.operators().namespace(), operator());
    boolean ofNodeWright = !ResourceKind.NODE.prefixes(given) && fleet.hasNodeWright(name);
    if (!flag.isEmpty() && !fleet.hasNodeWright(flag)) {
      throw NodeWrightClient.missing(flag);
    }
    List<String> nodes = new ArrayList<>(session.matchNodes(chosen, fleet.nodes()));
    if (!ofNodeWright && !name.isEmpty()) {
      if (ResourceKind.NODEWRIGHT.prefixes(given) || !fleet.nodes().contains(name)) {
        throw ResourceKind.notFound(given);
      }
      nodes.add(name);
    }
    Instant now = Instant.now();
    if (nodes.isEmpty() && patterns.isEmpty()) {
      explainNodeWright(fleet, name, now);
    } else {
      explainNodes(fleet, nodes, ofNodeWright ? name : flag, now);
    }
    return 0;
  }

  private String only() {
    return Session.requireArguments(arguments, 1).getFirst();
  }

  /// The operator's Deployment, or null if it is unreadable or missing. If it is missing, prints a
  /// note that no rollout can progress.
  private @Nullable OperatorDeployment operator() {
    try {
      return session.operators().required();
    } catch (ApiFailure e) {
      session.console().detail(e.line()); // no note: the operator may exist, but be unreadable
    } catch (Failure e) {
      session.console().note(e.line() + "; rollouts cannot progress without the operator");
    }
    return null;
  }

  private void explainNodeWright(Explanation fleet, String name, Instant now) {
    Explanation.Report report = fleet.masked(name, now);
    List<Finding> findings = report.findings();
    TimeLeft timeLeft = fleet.timeLeft(report, now);
    if (session.format().machineReadable()) {
      ArrayNode document = report.document();
      timeLeft
          .summary()
          .<JsonNode>map(JsonMapper.shared()::valueToTree)
          .ifPresent(
              range -> document.forEach(entry -> ((ObjectNode) entry).set("timeLeft", range)));
      session.printDocument(document);
      return;
    }
    fleet
        .nodeWright(name)
        .ifPresent(
            view -> session.console().result(header(view) + DriftText.headline(report.drift())));
    if (findings.isEmpty() && !fleet.selectsAnyNode(name)) {
      session.console().result("  no node matches spec.nodeSelectors");
      return;
    }
    // If there is no estimate, say why only with --verbose: the wait reasons below explain it.
    timeLeft
        .text()
        .map("  time left: "::concat)
        .ifPresent(
            timeLeft.range().isPresent() ? session.console()::result : session.console()::detail);
    ExplainRenderer.lines(findings, false, now).forEach(session.console()::result);
    DriftText.lines(report.nodeWright(), report.drift(), now).forEach(session.console()::result);
  }

  private static String header(NodeWrightView view) {
    return "NodeWright %s: %s%s, %s nodes complete%s"
        .formatted(
            view.name(),
            view.status().status().word(),
            deleting(view),
            view.status().completeNodes(),
            RevisionClient.neededFor(view) && view.status().rollout().revision() > 0
                ? " at revision " + view.status().rollout().revision()
                : "");
  }

  private static String deleting(NodeWrightView view) {
    return view.deleting() ? ", being deleted" : "";
  }

  private void explainNodes(Explanation fleet, List<String> nodes, String only, Instant now) {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    Map<String, Explanation.Report> reports = new HashMap<>();
    for (String node : nodes) {
      List<NodeWrightView> concerning =
          fleet.nodeWrightsOf(node).stream()
              .filter(view -> only.isEmpty() || view.name().equals(only))
              .toList();
      if (!session.format().machineReadable() && concerning.isEmpty()) {
        session.console().result("node " + node + ": no NodeWright selects it");
      }
      for (NodeWrightView view : concerning) {
        Explanation.Report report =
            reports.computeIfAbsent(view.name(), name -> fleet.masked(name, now)).on(node);
        all.addAll(report.document());
        if (!session.format().machineReadable()) {
          session
              .console()
              .result(
                  "node %s, NodeWright %s: %s"
                          .formatted(node, view.name(), fleet.status(view, node) + deleting(view))
                      + (report.drifted() ? ", drifted" : ""));
          ExplainRenderer.lines(report.findings(), true, now).forEach(session.console()::result);
          DriftText.lines(report.nodeWright(), report.drift(), now)
              .forEach(session.console()::result);
        }
      }
    }
    if (session.format().machineReadable()) {
      session.printDocument(all);
    }
  }
}
