package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.WaitSummary;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// `V-explained`: a node that has been admitted, has no running Job and has made no progress for
/// ten minutes has a wait in `status.waits`. A Job or pod that such a wait names exists.
final class ExplainedWaitInvariant implements Invariant {

  /// Ten minutes, and the time that faults may take from the operator to notice and publish it.
  private static final Duration LIMIT = Duration.ofMinutes(12);

  /// How long a published cause may outlive its Job or pod.
  private static final Duration OUTDATED = Duration.ofMinutes(3);

  private static final Pattern AWAITED = Pattern.compile("(Job|Pod) ([a-z0-9.-]+)[^.]* is gone");

  private final Map<String, Instant> progress = new HashMap<>();
  private final Map<String, Instant> lastChanges = new HashMap<>();
  private Map<String, Instant> idleSince = new HashMap<>();
  private final Map<String, Instant> explainedAt = new HashMap<>();
  private Instant lastAction = Instant.MIN;

  @Override
  public String id() {
    return "V-explained";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.kind() == Kind.JOB || change.kind() == Kind.POD) {
      lastChanges.put(change.name(), change.at());
    }
    if (change.object() instanceof Job job) {
      progress.put(job.getSpec().getTemplate().getSpec().getNodeName(), change.at());
    } else if (change.after() instanceof Node after
        && !(change.before() instanceof Node before
            && Objects.equals(
                before.getMetadata().getAnnotations(), after.getMetadata().getAnnotations()))) {
      progress.put(change.name(), change.at());
    }
  }

  /// A restart or a shifted clock makes the operator measure each wait again.
  @Override
  public void acted(CheckContext context, UserAction action) {
    Instant end =
        action instanceof UserAction.KillOperator(Duration down)
            ? context.at().plus(down)
            : context.at();
    lastAction = end.isAfter(lastAction) ? end : lastAction;
  }

  @Override
  public void polled(CheckContext context, Findings findings) {
    Map<String, Instant> stillIdle = new HashMap<>();
    for (NodeWrightView nodeWright : context.state().nodeWrights().values()) {
      List<String> overdue = new ArrayList<>();
      for (Node node : context.state().selected(nodeWright)) {
        String name = node.getMetadata().getName();
        if (admitted(context, nodeWright, node) && !runsJob(context, name)) {
          String key = nodeWright.uid() + " " + name;
          Instant since = idleSince.getOrDefault(key, context.at());
          stillIdle.put(key, since);
          if (longAgo(context, since, lastAction, progress.getOrDefault(name, Instant.MIN))) {
            overdue.add(name);
          }
        }
      }
      check(context, nodeWright, overdue, findings);
    }
    idleSince = stillIdle;
  }

  private void check(
      CheckContext context, NodeWrightView nodeWright, List<String> overdue, Findings findings) {
    if (overdue.isEmpty()) {
      return;
    }
    findings.checked(id());
    List<WaitSummary> waits = nodeWright.status().waits();
    // The wait of a canary also explains the members that queue behind it.
    long expected =
        Math.max(1, overdue.stream().filter(node -> !queued(context, nodeWright, node)).count());
    if (waits.stream().mapToInt(WaitSummary::nodeCount).sum() >= expected) {
      explainedAt.put(nodeWright.uid(), context.at());
    } else if (longAgo(context, explainedAt.getOrDefault(nodeWright.uid(), Instant.MIN))) {
      findings.violated(
          id(),
          context.at(),
          "%s makes no progress on %s, but publishes only %s"
              .formatted(nodeWright.name(), overdue, waits));
    }
    for (WaitSummary wait : waits) {
      Matcher awaited = AWAITED.matcher(wait.first().message());
      if (awaited.find()
          && isLongGone(
              context, awaited.group(1).equals("Job") ? Kind.JOB : Kind.POD, awaited.group(2))) {
        findings.violated(id(), context.at(), "it does not exist: " + wait.first().message());
      }
    }
  }

  private static boolean queued(CheckContext context, NodeWrightView nodeWright, String name) {
    Node node = Objects.requireNonNull(context.state().nodes().get(name));
    return context.excuses(
        !nodeWright.spec().rollout().pauseAt().isEmpty()
            && !UncordonInvariant.cordoned(node)
            && context.state().entries(node, nodeWright.name()).values().stream()
                .noneMatch(entry -> entry.state().open()));
  }

  private boolean isLongGone(CheckContext context, Kind<?> kind, String name) {
    return context.state().server().get(kind, name).isEmpty()
        && lastChanges.getOrDefault(name, Instant.MIN).isBefore(context.at().minus(OUTDATED));
  }

  private static boolean admitted(CheckContext context, NodeWrightView nodeWright, Node node) {
    boolean cordoned =
        NullDefaults.map(node.getMetadata().getAnnotations())
            .containsKey(Keys.cordon(nodeWright.name()));
    return (cordoned
            || nodeWright.status().nodePriority().containsKey(node.getMetadata().getName()))
        && !context.state().complete(nodeWright, node);
  }

  private static boolean runsJob(CheckContext context, String node) {
    return context.state().jobsAndInspections().stream()
        .anyMatch(job -> job.key().node().equals(node) && job.active() && !job.deleting());
  }

  private static boolean longAgo(CheckContext context, Instant... times) {
    return Stream.of(times).allMatch(each -> each.isBefore(context.at().minus(LIMIT)));
  }
}
