package io.nodewright.cli.command;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.OperatorDiscovery;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.edit.ChangeReport;
import io.nodewright.cli.edit.NodeWriter;
import io.nodewright.cli.explain.Explanation;
import io.nodewright.cli.nodes.NodePatterns;
import io.nodewright.cli.nodes.ResourceKind;
import io.nodewright.cli.verify.CheckResult;
import io.nodewright.cli.verify.DeclineReasons;
import io.nodewright.cli.verify.RecheckWatch;
import io.nodewright.cli.verify.Verification;
import io.nodewright.cli.verify.VerifyReport;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

@Command(
    name = "verify",
    description = {
      "Check now whether the hosts still match a NodeWright's packages.",
      "Exits with 2 if any has drifted, otherwise with 1 if any could not be checked.",
      "With recheck.onDrift: Repair, the operator repairs the drift that this finds."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} verify <nodewright> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright verify kernel-tune",
      "  kubectl nodewright verify kernel-tune --node 'gpu.*' --package grub -o json"
    })
final class VerifyCommand implements Callable<Integer> {
  private final Session session;

  @Option(
      names = "--node",
      split = ",",
      paramLabel = "<pattern>",
      description = "Only these nodes; repeatable.")
  private List<String> patterns = new ArrayList<>();

  @Option(
      names = "--package",
      split = ",",
      paramLabel = "<package>",
      description = "Only these packages; repeatable.")
  private List<String> packageNames = new ArrayList<>();

  @Mixin private SelectorFlag selector = new SelectorFlag();
  @Mixin private TimeoutFlag timeout = new TimeoutFlag();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  VerifyCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    String name = ResourceKind.NODEWRIGHT.strip(Session.requireArguments(arguments, 1).getFirst());
    Duration limit = timeout.value();
    NodePatterns chosen = new NodePatterns(patterns.isEmpty() ? List.of(".*") : patterns);
    NodeWrightView view = session.nodeWrights().get(name);
    Optional<String> hold = DeclineReasons.ofNodeWright(view);
    if (hold.isPresent()) {
      throw new Failure("cannot verify \"%s\": %s".formatted(name, hold.get()));
    }
    Verification verification = new Verification(view, packages(view));
    List<NodeSummary> nodes = nodes(view, chosen);
    requireRechecks();
    if (session.dryRun()) {
      session.finish(request(verification, nodes, session.resultPrinter()), "verify", name);
      return 0;
    }
    noteMissingOperator();
    session.console().info("Requesting checks on %d node(s)".formatted(nodes.size()));
    request(verification, nodes, new NodeWriter.ResultPrinter(session.console(), false, false));
    List<CheckResult> results =
        new RecheckWatch(session.api(), session.nodeWrights(), session.console())
            .await(verification, limit);
    VerifyReport report =
        new VerifyReport(
            name, DeclineReasons.explain(name, results, this::snapshot, Instant.now()));
    report.print(session.console(), session.format());
    noteRepairs(view, results);
    return report.exitCode();
  }

  private void noteRepairs(NodeWrightView view, List<CheckResult> results) {
    if (results.stream()
        .filter(each -> each.outcome() == CheckResult.Outcome.DRIFTED)
        .flatMap(each -> Stream.ofNullable(view.spec().packages().get(each.ref().name())))
        .anyMatch(spec -> spec.inspection().repairs())) {
      session
          .console()
          .note(
              "onDrift is Repair, so the operator may now repair and drain these nodes; follow it with kubectl nodewright explain "
                  + view.name());
    }
  }

  private ChangeReport request(
      Verification verification, List<NodeSummary> nodes, NodeWriter.ResultPrinter printer) {
    return verification.request(
        nodes, new NodeWriter(session.nodes(), printer, true), Instant.now());
  }

  private List<PackageRef> packages(NodeWrightView view) {
    SortedMap<String, PackageSpec> installed = new TreeMap<>(view.spec().packages());
    installed.values().removeIf(spec -> PackageProgress.uninstallRequested(spec, view.deleting()));
    if (installed.isEmpty()) {
      throw new Failure(
          "nothing to check: nodewright \"%s\" installs no package".formatted(view.name()));
    }
    for (String each : packageNames) {
      if (!installed.containsKey(each)) {
        throw new Failure(
            "nodewright \"%s\" does not install package \"%s\"; it has %s"
                .formatted(view.name(), each, String.join(", ", installed.keySet())));
      }
    }
    return installed.values().stream()
        .map(PackageSpec::ref)
        .filter(ref -> packageNames.isEmpty() || packageNames.contains(ref.name()))
        .toList();
  }

  /// The nodes to check. Skips those that are ignored or that the NodeWright does not select,
  /// unless they were given by exact name: `verify` must not succeed without checking a named node.
  private List<NodeSummary> nodes(NodeWrightView view, NodePatterns chosen) {
    Set<String> named = patterns.stream().map(ResourceKind.NODE::strip).collect(Collectors.toSet());
    List<NodeSummary> nodes = new ArrayList<>();
    List<String> ignored = new ArrayList<>();
    for (NodeSummary node : selector.targets(session, chosen)) {
      boolean selected = DeclineReasons.selects(view, node.labels());
      if (named.contains(node.name()) || (selected && !node.ignored())) {
        nodes.add(node);
      } else if (selected) {
        ignored.add(node.name());
      }
    }
    if (!ignored.isEmpty()) {
      session.console().note("skipped because of the ignore label: " + NodeNames.counted(ignored));
    }
    if (nodes.isEmpty()) {
      throw new Failure(
          "nothing to check: nodewright \"%s\" has no matching node".formatted(view.name()));
    }
    return nodes;
  }

  /// Fails if the operator is too old to run rechecks, because it would never answer the request.
  /// Detects this from the CRD's OpenAPI schema, which every user may read.
  private void requireRechecks() {
    try {
      JsonNode schema = session.api().json("/openapi/v3/apis/" + Keys.GROUP_VERSION);
      if (schema.findValue("configInterrupts") != null && schema.findValue("recheck") == null) {
        throw new Failure(
            "the installed operator does not support verify; upgrade it and its CRDs");
      }
    } catch (ApiFailure e) {
      session.console().detail(e.line());
    }
  }

  private void noteMissingOperator() {
    try {
      session.operators().required();
    } catch (ApiFailure e) {
      session.console().detail(e.line()); // the operator may exist, but be unreadable
    } catch (Failure e) {
      session.console().note(e.line() + "; checks cannot run without the operator");
    }
  }

  private Optional<FleetSnapshot> snapshot() {
    try {
      OperatorDiscovery operators = session.operators();
      return Optional.of(
          Explanation.read(
                  session.api(), operators.namespace(), operators.deployment().orElse(null))
              .snapshot());
    } catch (ApiFailure e) {
      session.console().detail(e.line());
      return Optional.empty();
    }
  }
}
