package io.nodewright.simulation.conformance;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.simulation.cluster.VirtualCluster;
import io.nodewright.simulation.controller.Disruptions;
import io.nodewright.simulation.fault.FaultCounts;
import io.nodewright.simulation.fault.FaultPlan;
import io.nodewright.simulation.fault.PodAdmission;
import io.nodewright.simulation.fault.PodInfo;
import io.nodewright.simulation.fault.StepInfo;
import io.nodewright.simulation.fault.StepOutcome;
import io.nodewright.simulation.server.Admission;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.ApiFailure;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.ObjectPart;
import io.nodewright.simulation.server.PatchKind;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// A new simulated cluster for one conformance case.
final class VirtualClusterFixture implements ClusterFixture {

  private static final Duration STEP = Duration.ofMillis(100);

  private final EventQueue queue = new EventQueue(Instant.parse("2026-01-01T00:00:00Z"));
  private final Map<String, List<ScriptedRun>> scripts = new HashMap<>();
  private final Map<String, Integer> runs = new HashMap<>();
  private final Map<String, String> refusals = new HashMap<>();
  private final VirtualCluster cluster =
      new VirtualCluster(queue, new ScriptedFaultPlan(), new FaultCounts(), Admission.OPEN);
  private final ApiClient client = cluster.server().as("kubectl");

  VirtualClusterFixture() {
    cluster.addMachine("node", Map.of());
    client.create(
        Kind.NODE, new NodeBuilder().withNewMetadata().withName("silent").endMetadata().build());
    pass(Duration.ofSeconds(1));
  }

  @Override
  public String name(String what) {
    return what;
  }

  @Override
  public String node() {
    return "node";
  }

  @Override
  public String silentNode() {
    return "silent";
  }

  @Override
  public void script(String job, ScriptedRun... to) {
    scripts.put(job, List.of(to));
    runs.remove(job);
  }

  @Override
  public void refuse(String job, String reason) {
    refusals.put(job, reason);
  }

  @Override
  public Response create(HasMetadata object) {
    return answer(() -> create(kind(object.getClass()), object));
  }

  private <T extends HasMetadata> void create(Kind<T> kind, HasMetadata object) {
    client.create(kind, kind.type().cast(object));
  }

  @Override
  public <T extends HasMetadata> Optional<T> get(Class<T> kind, String name) {
    return client.get(kind(kind), name).map(kind::cast);
  }

  @Override
  public List<Pod> pods(String job) {
    return client.list(Kind.POD).stream()
        .filter(
            pod -> job.equals(pod.getMetadata().getLabels().get("batch.kubernetes.io/job-name")))
        .sorted(
            Comparator.comparing((Pod pod) -> pod.getMetadata().getCreationTimestamp())
                .thenComparing(pod -> pod.getMetadata().getName()))
        .toList();
  }

  @Override
  public Response patch(
      Class<? extends HasMetadata> kind,
      String name,
      PatchKind form,
      String body,
      ObjectPart part) {
    return answer(() -> client.patch(kind(kind), name, form, body, part));
  }

  @Override
  public Response delete(Class<? extends HasMetadata> kind, String name, DeleteRequest deletion) {
    return answer(() -> client.delete(kind(kind), name, deletion));
  }

  @Override
  public Response evict(String pod) {
    return Disruptions.evict(client, pod, queue.now()) ? Response.DONE : new Response(404, "");
  }

  @Override
  public void until(String what, Duration atMost, BooleanSupplier holds) {
    Instant end = queue.now().plus(atMost);
    while (!holds.getAsBoolean()) {
      if (queue.now().isAfter(end)) {
        throw new AssertionError("not within " + atMost + ": " + what);
      }
      pass(STEP);
    }
  }

  @Override
  public void pass(Duration time) {
    boolean[] over = {false};
    queue.after(time, "pass", () -> over[0] = true);
    while (!over[0] && queue.step()) {
      // run events until the time has passed
    }
  }

  @Override
  public Instant now() {
    return queue.now();
  }

  @Override
  public Duration lag() {
    return Duration.ZERO;
  }

  private static Response answer(Runnable request) {
    try {
      request.run();
      return Response.DONE;
    } catch (ApiFailure e) {
      return new Response(e.code(), e.text());
    }
  }

  private static Kind<?> kind(Class<? extends HasMetadata> type) {
    return Kind.ALL.stream()
        .filter(kind -> kind.type().equals(type))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no such kind: " + type));
  }

  private final class ScriptedFaultPlan implements FaultPlan {

    @Override
    public PodAdmission pod(PodInfo pod) {
      String reason = refusals.get(pod.job());
      return reason == null
          ? PodAdmission.ACCEPTED
          : new PodAdmission.Rejected(Duration.ofMillis(100), reason);
    }

    @Override
    public StepOutcome step(StepInfo step) {
      List<ScriptedRun> script =
          scripts.getOrDefault(step.pod().job(), List.of(ScriptedRun.succeeds()));
      int earlier = runs.merge(step.pod().job(), 1, Integer::sum) - 1;
      ScriptedRun run = script.get(Math.min(earlier, script.size() - 1));
      return new StepOutcome.Exits(run.takes(), run.code());
    }
  }
}
