package io.nodewright.cli.sequence;

import io.nodewright.cli.sequence.Sequence.ScheduledAction;
import io.nodewright.cli.sequence.UserAction.Command;
import io.nodewright.cli.sequence.UserAction.Edit;
import io.nodewright.cli.sequence.UserAction.Rerun;
import io.nodewright.cli.sequence.UserAction.RerunConfig;
import io.nodewright.cli.sequence.UserAction.Upgrade;
import io.nodewright.engine.status.Condition;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxNode;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/// Runs one [Sequence], and compares the hosts with the spec whenever the NodeWright is Ready.
final class SequenceRun implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(100);

  /// Idle time after which a rollout that should be blocked counts as blocked. Too short a value is
  /// harmless: the next action only happens earlier.
  private static final Duration HELD = Duration.ofSeconds(3);

  /// Idle time after which a rollout is stalled. The operator's longest timers here take 30 s.
  private static final Duration STALLED = Duration.ofSeconds(75);

  private enum WaitState {
    PENDING,
    REACHED,
    READY,
    HELD,
    STALLED
  }

  private final Sequence sequence;
  private final List<SandboxNode> hosts;
  private final UserActionPerformer user;
  private final RolloutObserver observer;
  private final Map<SandboxNode, RebootCauses> rebootCauses = new LinkedHashMap<>();

  /// Each host's step count at its last rerun or reset. These commands do not change the
  /// generation, so the Ready condition cannot be trusted until the host has run another step.
  private final Map<SandboxNode, Integer> reruns = new LinkedHashMap<>();

  private final List<String> log = new ArrayList<>();
  private final Instant started = Instant.now();

  SequenceRun(Sandbox sandbox, PluginRunner plugin, Sequence sequence, List<SandboxNode> hosts) {
    this.sequence = sequence;
    this.hosts = hosts;
    user = new UserActionPerformer(sandbox, plugin, sequence, hosts);
    observer = new RolloutObserver(sandbox.client(), sequence.name(), hosts);
    hosts.forEach(host -> rebootCauses.put(host, new RebootCauses(sequence.interrupt())));
  }

  /// Returns the log of the run.
  ///
  /// @throws AssertionError with the differences, the log and each host's history
  String run() {
    try {
      user.createResources();
      for (ScheduledAction step : sequence.steps()) {
        perform(step);
      }
      // If a downgrade was rejected, the spec may still have the failing version. Upgrade past it.
      if (!user.spec().canComplete()) {
        perform(new ScheduledAction(Milestone.IMMEDIATELY, new Upgrade()));
      }
      await(Milestone.SETTLED);
      return summary();
    } catch (AssertionError | IOException | RuntimeException e) {
      throw new AssertionError(failure(e), e instanceof AssertionError ? null : e);
    }
  }

  @Override
  public void close() {
    observer.close();
  }

  private void perform(ScheduledAction step) throws IOException {
    await(step.moment());
    // Mid-install, `rerun --stage config` would skip `apply`, so rerun the whole package instead.
    UserAction action =
        step.action() instanceof RerunConfig(int node) && !ready()
            ? new Rerun(node)
            : step.action();
    TestPackageSpec before = user.spec();
    Map<SandboxNode, Integer> journalLengths = new LinkedHashMap<>();
    if (action instanceof Command command) {
      user.targets(command).forEach(host -> journalLengths.put(host, HostState.steps(host).size()));
    }
    note(new ScheduledAction(step.moment(), action).toString());
    Optional<String> refusal = user.perform(action);
    observer.restart();
    refusal.ifPresent(message -> note("  refused: " + message));
    if (action instanceof Edit && refusal.isEmpty()) {
      rebootCauses.values().forEach(causes -> causes.edited(before, user.spec()));
    }
    // Count a rerun even if the command was refused: it may already have changed some nodes.
    journalLengths.keySet().stream().map(rebootCauses::get).forEach(RebootCauses::rerun);
    if (user.spec().uninstalling()) {
      reruns.clear();
    } else if (refusal.isEmpty()) {
      reruns.putAll(journalLengths);
    }
  }

  private void await(Milestone moment) throws IOException {
    if (moment == Milestone.IMMEDIATELY) {
      return;
    }
    AtomicReference<WaitState> progress = new AtomicReference<>();
    Await.until(
        "the rollout reaches " + moment,
        TIMEOUT,
        POLL,
        () -> progress.updateAndGet(_ -> progress(moment)) != WaitState.PENDING);
    switch (Objects.requireNonNull(progress.get())) {
      case READY -> {
        note("Ready");
        compareHosts();
      }
      case STALLED ->
          throw new AssertionError(
              "stalled; cordoned: %s; rerun not started: %s; %s"
                  .formatted(
                      observer.cordoned(),
                      awaitedReruns(),
                      observer.readyCondition(user.generation())));
      case HELD -> note("held");
      case REACHED, PENDING -> {}
    }
  }

  private WaitState progress(Milestone moment) {
    if (ready()) {
      return WaitState.READY;
    }
    if (observer.reached().compareTo(moment) >= 0) {
      return WaitState.REACHED;
    }
    if (user.expectsReady()) {
      return observer.idleFor(STALLED) ? WaitState.STALLED : WaitState.PENDING;
    }
    return observer.idleFor(HELD) ? WaitState.HELD : WaitState.PENDING;
  }

  private boolean ready() {
    return awaitedReruns().isEmpty()
        && observer.jobsFinished()
        && observer.cordoned().isEmpty()
        && observer.readyCondition(user.generation()).filter(Condition::holds).isPresent();
  }

  private List<String> awaitedReruns() {
    return reruns.entrySet().stream()
        .filter(rerun -> HostState.steps(rerun.getKey()).size() == rerun.getValue())
        .map(rerun -> rerun.getKey().name())
        .toList();
  }

  private void compareHosts() throws IOException {
    List<String> differences = new ArrayList<>();
    for (var entry : rebootCauses.entrySet()) {
      HostState host = HostState.read(entry.getKey());
      List<String> found =
          new ArrayList<>(HostSpecComparison.differences(host, user.spec(), sequence.interrupt()));
      found.addAll(entry.getValue().settle(host.reboots()));
      found.forEach(difference -> differences.add(entry.getKey().name() + ": " + difference));
    }
    if (observer.mostCordoned() > sequence.maxUnavailable()) {
      differences.add(
          "%d nodes were cordoned at once; the policy allows %d"
              .formatted(observer.mostCordoned(), sequence.maxUnavailable()));
    }
    if (!differences.isEmpty()) {
      throw new AssertionError("Ready, but\n  " + String.join("\n  ", differences));
    }
  }

  private void note(String line) {
    log.add("%4d s  %s".formatted(Duration.between(started, Instant.now()).toSeconds(), line));
  }

  private String summary() {
    return "seed %d: nodes %s, package interrupt %s, %s, config %s\n%s"
        .formatted(
            sequence.seed(),
            hosts.stream().map(SandboxNode::name).toList(),
            sequence.interrupt(),
            sequence.budgeted() ? "with interruptionBudget" : "no interruptionBudget",
            sequence.initial().config(),
            String.join("\n", log));
  }

  private String failure(Throwable cause) {
    StringBuilder text = new StringBuilder(summary()).append('\n').append(cause.getMessage());
    for (SandboxNode host : hosts) {
      text.append("\nhistory of ").append(host.name()).append(':');
      HostState.timeline(host).forEach(line -> text.append("\n  ").append(line));
    }
    return text.toString();
  }
}
