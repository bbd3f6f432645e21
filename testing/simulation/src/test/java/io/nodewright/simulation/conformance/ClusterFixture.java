package io.nodewright.simulation.conformance;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.ObjectPart;
import io.nodewright.simulation.server.PatchKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The cluster as one conformance case sees it, with a dedicated node and unique object names.
public interface ClusterFixture {

  /// An object name that no other case uses.
  String name(String what);

  /// The case's node, whose kubelet follows [#script].
  String node();

  /// A Node without a kubelet, whose Pods never change status.
  String silentNode();

  /// Sets the outcomes of successive runs of the Job's init container, across all its Pods. The
  /// last outcome repeats. Without a script, every run succeeds quickly.
  void script(String job, ScriptedRun... runs);

  /// Makes the kubelet reject the Job's Pods from now on.
  ///
  /// @param reason such as `OutOfcpu`
  void refuse(String job, String reason);

  /// Creates an object in the suite's namespace.
  Response create(HasMetadata object);

  <T extends HasMetadata> Optional<T> get(Class<T> kind, String name);

  /// The Pods of a Job, oldest first.
  List<Pod> pods(String job);

  Response patch(
      Class<? extends HasMetadata> kind, String name, PatchKind form, String body, ObjectPart part);

  Response delete(Class<? extends HasMetadata> kind, String name, DeleteRequest deletion);

  /// Evicts a Pod through the eviction API.
  Response evict(String pod);

  /// Waits until the condition is true.
  ///
  /// @throws AssertionError on timeout
  void until(String what, Duration atMost, BooleanSupplier holds);

  /// Waits for that long in the cluster's time.
  void pass(Duration time);

  /// How far the controllers may lag behind the API server. Zero in the simulator.
  Duration lag();

  /// The cluster's current time, which may be virtual.
  Instant now();

  /// One scripted run of a container, with its duration and exit code.
  record ScriptedRun(Duration takes, int code) {
    private static final Duration QUICK = Duration.ofMillis(200);

    public static ScriptedRun fails() {
      return new ScriptedRun(QUICK, 1);
    }

    public static ScriptedRun succeeds() {
      return new ScriptedRun(QUICK, 0);
    }

    /// Runs until the container is killed.
    public static ScriptedRun hangs() {
      return new ScriptedRun(Duration.ofHours(1), 0);
    }
  }

  /// The API server's response.
  ///
  /// @param code the HTTP status; 200 for every success
  /// @param text the error message
  record Response(int code, String text) {
    public static final Response DONE = new Response(200, "");
  }
}
