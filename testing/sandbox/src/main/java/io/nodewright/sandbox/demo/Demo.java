package io.nodewright.sandbox.demo;

import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.WaitSummary;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.process.ShutdownSignal;
import io.nodewright.sandbox.process.SourceCheckout;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The demo's three steps: a rollout, a bad edit, and its undo.
final class Demo {
  static final String NODE_WRIGHT = "kernel-tune";
  static final String ARGUMENT = "iommu=pt";
  static final String SYSCTL = "vm.swappiness";
  static final String SYSCTL_VALUE = "10";
  static final String TYPO = "vm.swapiness";

  private static final String MANIFEST = "samples/resources/kernel-tune.yaml";
  private static final Duration POLL = Duration.ofMillis(400);
  private static final Duration TRAINING = Duration.ofSeconds(3);

  private final PrintStream out = System.out;
  private final Sandbox sandbox;
  private final OperatorProcess operator;
  private final Duration timeout;
  private final ShutdownSignal shutdown;
  private final DemoWorkloads workloads;
  private final ClusterChanges changes;
  private Instant deadline = Instant.MAX;

  /// @param timeout the limit for each step
  Demo(Sandbox sandbox, OperatorProcess operator, Duration timeout, ShutdownSignal shutdown) {
    this.sandbox = sandbox;
    this.operator = operator;
    this.timeout = timeout;
    this.shutdown = shutdown;
    this.workloads = new DemoWorkloads(sandbox);
    this.changes = new ClusterChanges(sandbox);
  }

  /// Runs the steps and prints what happens.
  ///
  /// @throws IllegalStateException if a step times out or has another result than it should
  void run(DemoNodes nodes) throws IOException, InterruptedException {
    String example = Files.readString(SourceCheckout.root().resolve(MANIFEST));
    String revision = rollOut(example, nodes);
    breakIt(example, nodes);
    undo(example, revision);
  }

  private String rollOut(String example, DemoNodes nodes) throws InterruptedException {
    begin("1. Roll out a sysctl and a kernel argument: kubectl apply -f " + MANIFEST);
    await(_ -> workloads.isTraining() && workloads.readyWebPods().size() == nodes.names().size());
    print("The nodes run web pods, and %s also runs a training pod.".formatted(nodes.training()));
    if (!nodes.withArgument().isEmpty()) {
      print(
          "Already booted with %s: %s."
              .formatted(ARGUMENT, String.join(", ", nodes.withArgument())));
    }
    sandbox.apply(example);
    protectedPodWait(awaitWithoutFailure(status -> protectedPodWait(status).isPresent()))
        .ifPresent(wait -> print(describe(wait)));
    Thread.sleep(TRAINING);
    check(workloads.isTraining(), "the training pod was interrupted");
    print(nodes.training() + ": the training run ends");
    workloads.endTraining();
    PublishedStatus done = awaitWithoutFailure(this::finished);
    print(done.completeNodes() + " nodes are complete.");
    return done.rollout().revisionId();
  }

  private void breakIt(String example, DemoNodes nodes) throws InterruptedException {
    begin("2. Apply a bad edit: %s is misspelled as %s".formatted(SYSCTL, TYPO));
    sandbox.apply(example.replace(SYSCTL, TYPO));
    PublishedStatus stopped =
        await(status -> stopped(status) && !status.nodeStatus().containsValue(Status.IN_PROGRESS));
    stopped.waits().stream()
        .map(WaitSummary::first)
        .filter(wait -> stopped.nodeStatus().get(wait.node()) == Status.ERRORING)
        .forEach(wait -> print(describe(wait).replaceFirst(" log=.*", "")));
    int reached = Collections.frequency(stopped.nodeStatus().values(), Status.ERRORING);
    int total = nodes.names().size();
    check(reached <= Math.max(1, total / 10), "the bad edit reached more nodes than the budget");
    print("The rollout stopped after %d/%d nodes.".formatted(reached, total));
  }

  private void undo(String example, String revision) throws IOException, InterruptedException {
    Optional<DemoPlugin> plugin = DemoPlugin.find(sandbox);
    if (plugin.isPresent()) {
      begin("3. Undo it: kubectl nodewright rollout undo " + NODE_WRIGHT);
      plugin.get().undo(NODE_WRIGHT);
    } else {
      begin("3. Undo it: kubectl apply -f " + MANIFEST);
      sandbox.apply(example);
    }
    PublishedStatus done =
        await(status -> status.rollout().revisionId().equals(revision) && finished(status));
    print(done.completeNodes() + " nodes are complete, and none is cordoned.");
  }

  private void begin(String step) {
    out.printf("%n%s%n", step);
    deadline = Instant.now().plus(timeout);
  }

  private void print(String line) {
    out.println("   " + line);
  }

  private PublishedStatus awaitWithoutFailure(Predicate<PublishedStatus> condition)
      throws InterruptedException {
    PublishedStatus status = await(condition.or(Demo::stopped));
    check(!stopped(status), "a package failed" + waits(status));
    return status;
  }

  private PublishedStatus await(Predicate<PublishedStatus> condition) throws InterruptedException {
    while (true) {
      check(!shutdown.received() && operator.alive(), "the operator exited");
      NodeWright stored = sandbox.client().resources(NodeWright.class).withName(NODE_WRIGHT).get();
      PublishedStatus status =
          stored == null ? PublishedStatus.NONE : NodeWrightViews.of(stored).status();
      changes.poll(status).forEach(this::print);
      if (condition.test(status)) {
        return status;
      }
      check(
          Instant.now().isBefore(deadline),
          "the rollout timed out after %ds; raise --timeout to wait longer%s"
              .formatted(timeout.toSeconds(), waits(status)));
      Thread.sleep(POLL);
    }
  }

  private boolean finished(PublishedStatus status) {
    return status.status() == Status.COMPLETE && !changes.anyCordoned();
  }

  private static boolean stopped(PublishedStatus status) {
    return status.trueCondition(RolloutStatus.STOPPED).isPresent();
  }

  private static Optional<Verdict> protectedPodWait(PublishedStatus status) {
    return status.waits().stream()
        .map(WaitSummary::first)
        .filter(wait -> wait.reason() == Verdict.Reason.WAITS_FOR_PROTECTED_PODS)
        .findFirst();
  }

  private static String waits(PublishedStatus status) {
    return status.waits().stream()
        .map(wait -> "\n" + describe(wait.first()))
        .collect(Collectors.joining());
  }

  private static String describe(Verdict wait) {
    return wait.node() + ": " + wait.message();
  }

  private static void check(boolean condition, String failure) {
    if (!condition) {
      throw new IllegalStateException(failure);
    }
  }
}
