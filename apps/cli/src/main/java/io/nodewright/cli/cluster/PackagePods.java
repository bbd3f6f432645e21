package io.nodewright.cli.cluster;

import io.nodewright.api.Keys;
import io.nodewright.api.Names;
import io.nodewright.api.job.CoveredPackages;
import io.nodewright.api.job.PackageIdentity;
import io.nodewright.engine.lifecycle.Inspection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Finds the pods of a package.
public final class PackagePods {

  private static final String COPY = "-init";

  private final ApiClient api;
  private final String namespace;
  private final boolean everyContainer;

  /// @param everyContainer whether to also show containers that run no step
  public PackagePods(ApiClient api, String namespace, boolean everyContainer) {
    this.api = api;
    this.namespace = namespace;
    this.everyContainer = everyContainer;
  }

  /// Which of a node's pods to include. Each pod is one attempt at a stage.
  public enum AttemptFilter {
    ALL,
    FIRST_FAILED,
    LAST_FAILED
  }

  /// Selects the pods of a package.
  ///
  /// @param node empty for all nodes
  /// @param stage a stage or an inspection; empty for all stages, but no inspection
  public record Query(
      String nodeWright, String packageName, String node, String stage, AttemptFilter attempts) {}

  /// A pod and its step containers in the order in which they run.
  public record PackagePod(
      String namespace,
      String name,
      String uid,
      String node,
      String started,
      boolean failed,
      List<StepContainer> containers) {
    public PackagePod {
      containers = List.copyOf(containers);
    }
  }

  /// A container of a package pod.
  ///
  /// @param started whether it has started, and so may have a log
  /// @param shown whether its log is to be printed
  /// @param problem a problem that no printed log reveals, such as `has not started:
  ///   ImagePullBackOff`; empty if there is none
  public record StepContainer(
      String name, boolean started, boolean running, boolean shown, int restarts, String problem) {}

  /// The matching pods, sorted by node and then by start time.
  public List<PackagePod> find(Query wanted) {
    String field =
        wanted.node().isEmpty()
            ? ""
            : "&fieldSelector=" + ApiClient.encoded("spec.nodeName=" + wanted.node());
    List<PackagePod> pods = new ArrayList<>();
    JsonNode all =
        api.json("/api/v1/namespaces/" + namespace + "/pods?" + labels(wanted) + field)
            .path("items");
    boolean mayShare =
        all.valueStream()
            .anyMatch(
                pod -> pod.at("/metadata/labels").has(Keys.INTERRUPT) && !matches(pod, wanted));
    Set<String> shared = mayShare ? interruptJobs(wanted) : Set.of();
    for (JsonNode pod : all) {
      if (matches(pod, wanted)
          || shared.contains(pod.at("/metadata/ownerReferences/0/uid").stringValue(""))) {
        pods.add(read(pod));
      }
    }
    pods.sort(
        Comparator.comparing(PackagePod::node)
            .thenComparing(PackagePod::started)
            .thenComparing(PackagePod::name));
    return of(wanted.attempts(), pods);
  }

  /// The UIDs of the package's interrupt Jobs. Their pods name only one of the packages.
  private Set<String> interruptJobs(Query wanted) {
    try {
      return jobs(labels(wanted) + ApiClient.encoded("," + Keys.INTERRUPT))
          .valueStream()
          .filter(job -> matches(job, wanted))
          .map(job -> job.at("/metadata/uid").stringValue(""))
          .collect(Collectors.toSet());
    } catch (ApiFailure e) {
      if (e.forbidden()) {
        return Set.of(); // access to pods is enough for the package's other logs
      }
      throw e;
    }
  }

  private JsonNode jobs(String query) {
    return api.json("/apis/batch/v1/namespaces/" + namespace + "/jobs?" + query).path("items");
  }

  /// Whether any matching Job is unfinished.
  public boolean running(Query wanted) {
    for (JsonNode job : jobs(labels(wanted))) {
      boolean there =
          wanted.node().isEmpty()
              || wanted
                  .node()
                  .equals(
                      job.path("spec")
                          .path("template")
                          .path("spec")
                          .path("nodeName")
                          .stringValue(""));
      if (there && matches(job, wanted) && !finished(job)) {
        return true;
      }
    }
    return false;
  }

  private static boolean finished(JsonNode job) {
    for (JsonNode condition : job.path("status").path("conditions")) {
      String type = condition.path("type").stringValue("");
      if ((type.equals("Complete") || type.equals("Failed"))
          && condition.path("status").stringValue("").equals("True")) {
        return true;
      }
    }
    return false;
  }

  private static List<PackagePod> of(AttemptFilter attempts, List<PackagePod> pods) {
    if (attempts == AttemptFilter.ALL) {
      return pods;
    }
    Map<String, PackagePod> byNode = new LinkedHashMap<>();
    for (PackagePod pod : pods) {
      if (pod.failed()) {
        if (attempts == AttemptFilter.FIRST_FAILED) {
          byNode.putIfAbsent(pod.node(), pod);
        } else {
          byNode.put(pod.node(), pod);
        }
      }
    }
    return List.copyOf(byNode.values());
  }

  private static String labels(Query wanted) {
    String stage = wanted.stage().isEmpty() ? "" : "," + Keys.STAGE + "=" + wanted.stage();
    return "labelSelector="
        + ApiClient.encoded(Keys.NAME + "=" + Names.labelValue(wanted.nodeWright()) + stage);
  }

  private static boolean matches(JsonNode object, Query wanted) {
    String stage = object.at("/metadata/labels").path(Keys.STAGE).stringValue("");
    return (Inspection.of(stage).isEmpty() || stage.equals(wanted.stage()))
        && belongs(object, wanted.packageName());
  }

  /// Matches on the package annotation, or on the package label if the annotation is missing.
  private static boolean belongs(JsonNode object, String packageName) {
    JsonNode metadata = object.path("metadata");
    Optional<PackageIdentity> identity =
        PackageIdentity.parse(metadata.path("annotations").path(Keys.PACKAGE).stringValue(""));
    if (identity.isPresent()) {
      return CoveredPackages.parse(
              metadata.path("annotations").path(Keys.COVERS).stringValue(null),
              identity.get().ref())
          .stream()
          .anyMatch(ref -> ref.name().equals(packageName));
    }
    String label = metadata.path("labels").path(Keys.PACKAGE).stringValue("");
    return label.startsWith(packageName + "-") // so that "grub" does not match "grub-extra"
        && OperatorVersion.isVersion(label.substring(packageName.length() + 1));
  }

  private PackagePod read(JsonNode pod) {
    JsonNode metadata = pod.path("metadata");
    JsonNode status = pod.path("status");
    List<StepContainer> containers = new ArrayList<>();
    JsonNode statuses = status.path("initContainerStatuses");
    for (JsonNode each : pod.path("spec").path("initContainers")) {
      String name = each.path("name").stringValue("");
      // Following an injected sidecar would delay the steps' logs until the pod ends.
      boolean sidecar = each.path("restartPolicy").stringValue("").equals("Always");
      if (sidecar && !everyContainer) {
        continue;
      }
      boolean shown = everyContainer || !name.endsWith(COPY);
      containers.add(container(name, shown, containers.isEmpty(), statuses));
    }
    if (everyContainer) {
      for (JsonNode each : pod.path("spec").path("containers")) {
        String name = each.path("name").stringValue("");
        containers.add(container(name, true, false, status.path("containerStatuses")));
      }
    }
    return new PackagePod(
        metadata.path("namespace").stringValue(""),
        metadata.path("name").stringValue(""),
        metadata.path("uid").stringValue(""),
        pod.path("spec").path("nodeName").stringValue(""),
        status.path("startTime").stringValue(metadata.path("creationTimestamp").stringValue("")),
        status.path("phase").stringValue("").equals("Failed"),
        containers);
  }

  /// @param first whether it is the pod's first init container
  private static StepContainer container(
      String name, boolean shown, boolean first, JsonNode statuses) {
    for (JsonNode status : statuses) {
      if (status.path("name").stringValue("").equals(name)) {
        JsonNode state = status.path("state");
        boolean begun =
            state.has("running")
                || state.has("terminated")
                || status.path("lastState").has("terminated");
        return new StepContainer(
            name,
            begun,
            state.has("running"),
            shown,
            status.path("restartCount").intValue(0),
            begun ? (shown ? "" : failed(state)) : notStarted(state, first));
      }
    }
    return new StepContainer(name, false, false, shown, 0, "");
  }

  /// Why a container has not started; empty if it is just waiting for an earlier container.
  /// `PodInitializing` means such a wait, except in the first container, which has none before it.
  private static String notStarted(JsonNode state, boolean first) {
    String reason = state.path("waiting").path("reason").stringValue("");
    boolean turn = reason.isEmpty() || (reason.equals("PodInitializing") && !first);
    return turn ? "" : "has not started: " + reason;
  }

  /// Describes the failure of a container whose log is shown only with `-v`. Otherwise the user
  /// could not tell why the following steps do not start.
  private static String failed(JsonNode state) {
    String waits = state.path("waiting").path("reason").stringValue("");
    if (!waits.isEmpty()) {
      return "has failed and is waiting to restart: " + waits + " (-v shows its log)";
    }
    JsonNode ended = state.path("terminated");
    int code = ended.path("exitCode").intValue(0);
    return code == 0
        ? ""
        : "has failed: %s, exit code %d (-v shows its log)"
            .formatted(ended.path("reason").stringValue("Error"), code);
  }
}
