package io.nodewright.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.JobList;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nodewright.api.job.JobSettings;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.controller.port.HealthProbe;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.WriteFence;
import io.nodewright.controller.reconcile.ReconcileHooks;
import io.nodewright.engine.Decision;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusInFlightTest {

  private static final String WRITE = "PATCH " + Ref.nodeWright("nw").status().path();

  private final FakeKubeApi api = new FakeKubeApi();
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final Deque<Decision> decisions = new ArrayDeque<>();
  private final List<Integer> startLimits = new ArrayList<>();
  private final NodeWright stored = nodeWright("{}");
  private long now;

  private final Controller controller =
      new Controller(
          api,
          // The test calls each reconcile itself.
          TestSchedulers.manual(this::queueIfDue, _ -> {}, () -> now),
          WriteFence.open(),
          settings(),
          (_, _, _, _, maxStarts) -> {
            startLimits.add(maxStarts);
            return decisions.remove();
          },
          new AlwaysHealthyProbe(),
          new ReconcileHooks() {});

  @BeforeEach
  void lead() {
    api.answers("GET /apis/batch/v1/namespaces/nodewright/jobs", new JobList());
    api.answers(WRITE, stored);
    controller.caches().nodeWrights().write(() -> stored);
    controller.cachesSynced();
    controller.startedLeading();
    runTasks();
  }

  @ParameterizedTest
  @CsvSource({"false, 2, 64", "false, 4, 16", "true, 4, 16"})
  void fewerNodesStartWhileTheWriteIsSlow(boolean urgent, int seconds, int limit) {
    api.during(
        WRITE,
        () -> {
          now += Duration.ofSeconds(seconds).toNanos();
          reconcile(status(false), List.of(), List.of());
        });

    write(status(false), urgent);
    reconcile(status(false), List.of(), List.of());

    assertEquals(List.of(64, limit, 64), startLimits);
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 0"})
  void aBatchMemberProceedsUnlessTheWriteRemovesIt(boolean kept, int requests) {
    var work = new NodeActions("n1", true, List.of(new Action.PruneAttempt("pod", "uid")));
    api.during(WRITE, () -> reconcile(status(true), List.of(work), List.of()));

    write(status(kept), false);

    assertEquals(2, startLimits.size(), "reconciles");
    assertEquals(
        requests, api.requests().stream().filter(each -> each.line().startsWith("DELETE")).count());
  }

  private void write(PublishedStatus status, boolean urgent) {
    NodeWrightView seen = NodeWrightViews.of(stored);
    reconcile(status, List.of(), List.of(new Action.WriteStatus(seen, status, urgent)));
    runTasks();
  }

  private void reconcile(PublishedStatus status, List<NodeActions> nodes, List<Action> own) {
    decisions.add(new Decision("nw", nodes, own, List.of(), status, List.of(), Instant.EPOCH));
    controller.reconcile("nw");
  }

  private void queueIfDue(Duration delay, Runnable task) {
    if (delay.isZero()) {
      tasks.add(task);
    }
  }

  private void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private static PublishedStatus status(boolean withMember) {
    String members = withMember ? "{n1: '2026-03-04T10:00:00Z'}" : "{}";
    return NodeWrightViews.of(nodeWright("{completeNodes: 1/2, nodePriority: " + members + "}"))
        .status();
  }

  private static NodeWright nodeWright(String status) {
    return new KubernetesSerialization()
        .unmarshal(
            "metadata: {name: nw, uid: uid, resourceVersion: '1'}\nstatus: " + status,
            NodeWright.class);
  }

  private static ControllerSettings settings() {
    EngineSettings engine = EngineSettings.standard("agent", "v1.0.0");
    JobSettings jobs =
        new JobSettings(
            "nodewright", "agent", "/a", "/b", "", "256Mi", engine.runtimeRequiredTaint(), false);
    return new ControllerSettings(engine, jobs, "", "operator", Duration.ofMinutes(1), 64);
  }

  private static final class AlwaysHealthyProbe implements HealthProbe {
    @Override
    public Optional<String> validate(String expression) {
      return Optional.empty();
    }

    @Override
    public Optional<String> evaluate(String expression, Node node) {
      return Optional.empty();
    }

    @Override
    public Optional<String> query(String query) {
      return Optional.empty();
    }
  }
}
