package io.nodewright.cli.command;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.Outage;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.UsageFailure;
import io.nodewright.cli.nodes.PublishedNodeStatus;
import io.nodewright.cli.nodes.ResourceKind;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "wait",
    description = {
      "Wait for a NodeWright, or some of its nodes, to reach a status.",
      "The status complete refers to the current spec. Progress and the time left go to stderr.",
      "Exits with 1 at once if the rollout has stopped, was rolled back, or keeps failing its preflight."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} wait <nodewright> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright wait kernel-tune",
      "  kubectl nodewright wait kernel-tune --for complete --node gpu1,gpu2 --timeout 30m"
    })
final class WaitCommand implements Callable<Integer> {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final Session session;
  private String lastProgress = "";
  private boolean nodesWereReadable;

  @Option(
      names = "--for",
      paramLabel = "<status>",
      description =
          "complete, blocked, waiting, disabled, paused, in_progress, erroring (default: complete).")
  private String wanted = "complete";

  @Option(
      names = "--node",
      split = ",",
      paramLabel = "<node>",
      description = "Wait for these nodes only (exact names); repeatable.")
  private List<String> nodes = new ArrayList<>();

  @Mixin private TimeoutFlag timeout = new TimeoutFlag();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  WaitCommand(Session session) {
    this.session = session;
  }

  /// For another command that waits.
  WaitCommand(Session session, TimeoutFlag timeout) {
    this(session);
    this.timeout = timeout;
  }

  @Override
  public Integer call() {
    String name = ResourceKind.NODEWRIGHT.strip(Session.requireArguments(arguments, 1).getFirst());
    Status status =
        Status.of(wanted)
            .orElseThrow(
                () -> new UsageFailure("invalid --for \"" + wanted + "\": no such status"));
    Duration limit = timeout.value();
    nodes.replaceAll(ResourceKind.NODE::strip);
    await(name, status, limit);
    session.console().result("NodeWright \"%s\": %s".formatted(name, status.word()));
    return 0;
  }

  void await(String name, Status status, Duration limit) {
    long end = System.nanoTime() + limit.toNanos();
    TimeLeftPrinter timeLeft = new TimeLeftPrinter(session, name);
    Outage outage = new Outage(session.console());
    NodeWrightView now = null;
    while (true) {
      String details;
      try {
        now = now == null ? session.nodeWrights().get(name) : session.nodeWrights().getAgain(name);
        boolean done = check(now, status);
        outage.succeeded();
        if (done) {
          return;
        }
        if (status == Status.COMPLETE && nodes.isEmpty()) {
          timeLeft.update();
        }
        details =
            "for details, run kubectl nodewright explain "
                + name
                + RolloutConditions.heldNodes(now);
      } catch (ApiFailure e) {
        if (now == null) {
          throw e; // more likely a wrong kubeconfig than an outage
        }
        outage.failed(e);
        details = "the current status is unknown: " + e.line();
      }
      if (!limit.isZero() && System.nanoTime() - end > 0) {
        throw new Failure("timed out after %s; %s".formatted(timeout.text(), details));
      }
      pause(outage.delay(POLL_INTERVAL));
    }
  }

  /// Whether the wait is over. If not, prints any progress, or fails if waiting cannot help.
  private boolean check(NodeWrightView now, Status status) {
    if (status == Status.COMPLETE) {
      RolloutConditions.failIfRolledBack(now);
    }
    if (reached(now, status)) {
      if (status != Status.COMPLETE || nodesAgree(now)) {
        return true;
      }
    } else if (status == Status.COMPLETE && lastProgress.isEmpty()) {
      probeNodes();
    }
    if (lastProgress.isEmpty()) {
      requireNodes(now);
    }
    if (status == Status.COMPLETE) {
      RolloutConditions.failIfStopped(now, nodes);
      RolloutConditions.failIfPreflightsFail(now);
    }
    String progress = RolloutConditions.progress(now);
    if (!progress.equals(lastProgress)) {
      session.console().info(progress);
      lastProgress = progress;
    }
    return false;
  }

  private void requireNodes(NodeWrightView nodeWright) {
    try {
      for (String node : nodes) {
        if (!nodeWright.status().nodeStatus().containsKey(node)
            && session.nodes().find(node).isEmpty()) {
          throw new Failure("node \"" + node + "\" not found");
        }
      }
    } catch (ApiFailure e) {
      session.console().detail(e.line()); // skip the check: the user may not be able to read nodes
    }
  }

  private boolean reached(NodeWrightView nodeWright, Status status) {
    PublishedStatus published = nodeWright.status();
    for (Condition condition : published.conditions()) {
      boolean stale =
          condition.type().equals("Ready")
              && condition.observedGeneration() < nodeWright.generation();
      // Older operators report `complete` while ConfigPending is still set, so keep waiting.
      boolean pending = status == Status.COMPLETE && condition.type().equals("ConfigPending");
      if (stale || pending) {
        return false;
      }
    }
    if (!nodes.isEmpty()) {
      return nodes.stream().allMatch(node -> hasStatus(nodeWright, node, status));
    }
    boolean current =
        status != Status.COMPLETE || published.observedGeneration() >= nodeWright.generation();
    return published.status() == status && current;
  }

  /// Whether the nodes' own state annotations also show completion. The NodeWright's status may be
  /// stale after a reset or rerun, because neither changes the generation.
  private boolean nodesAgree(NodeWrightView nodeWright) {
    try {
      Stream<NodeSummary> chosen =
          nodes.isEmpty()
              ? session.nodes().list().byName().values().stream()
              : nodes.stream().flatMap(name -> session.nodes().find(name).stream());
      boolean agree =
          chosen
              .filter(node -> nodeWright.spec().nodeSelector().matches(node.labels()))
              .filter(NodeSummary::linux)
              .allMatch(
                  node -> PublishedNodeStatus.complete(nodeWright, node.state(nodeWright.name())));
      nodesWereReadable = true;
      return agree;
    } catch (ApiFailure e) {
      if (e.temporary() || nodesWereReadable) {
        throw e;
      }
      session.console().detail(e.line()); // the user may not read nodes, so trust the status
      return true;
    }
  }

  /// A starting API server also answers with 403, so this finds out early whether the user may read
  /// nodes.
  private void probeNodes() {
    try {
      session.nodes().requireReadable(nodes);
      nodesWereReadable = true;
    } catch (ApiFailure e) {
      session.console().detail(e.line());
    }
  }

  private boolean hasStatus(NodeWrightView nodeWright, String node, Status wanted) {
    Status listed = nodeWright.status().nodeStatus().get(node);
    if (listed != null || !nodeWright.status().truncated()) {
      return listed == wanted;
    }
    String name = nodeWright.name();
    return session
        .nodes()
        .find(node)
        .map(
            seen ->
                PublishedNodeStatus.of(
                    nodeWright,
                    seen.annotations().getOrDefault(Keys.status(name), ""),
                    seen.state(name)))
        .equals(Optional.of(wanted));
  }

  private static void pause(Duration delay) {
    try {
      Thread.sleep(delay);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure("interrupted");
    }
  }
}
