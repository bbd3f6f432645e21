package io.nodewright.sandbox;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.nodewright.api.Keys;
import io.nodewright.sandbox.process.LogTail;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Describes a cluster and its operators for a test that timed out: the NodeWrights, the Nodes'
/// records, unfinished or terminating Jobs and pods, and each operator's log and threads. The
/// result is bounded in size and time.
record TimeoutDiagnostics(KubernetesClient client, List<OperatorProcess> operators) {

  private static final Duration TIMEOUT = Duration.ofSeconds(45);
  private static final int OBJECTS_PER_KIND = 20;
  private static final int VALUE_CHARS = 2_000;
  private static final int SECTION_CHARS = 80_000;
  private static final int LOG_BYTES = 10_000;

  private record Section(String title, FutureTask<String> text) {
    static Section start(String title, Callable<String> text) {
      FutureTask<String> task = new FutureTask<>(text);
      Thread.startVirtualThread(task);
      return new Section(title, task);
    }

    String await(Instant deadline) {
      try {
        long millis = Duration.between(Instant.now(), deadline).toMillis();
        return clip(text.get(millis, TimeUnit.MILLISECONDS), SECTION_CHARS);
      } catch (ExecutionException | TimeoutException e) {
        return "unavailable: " + e;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return "unavailable: " + e;
      } finally {
        text.cancel(true);
      }
    }
  }

  /// Collects the sections concurrently, so that an API server that hangs hides no thread dump.
  String describe() {
    Instant deadline = Instant.now().plus(TIMEOUT);
    List<Section> sections = new ArrayList<>();
    sections.add(Section.start("NodeWrights", this::nodeWrights));
    sections.add(Section.start("Nodes", this::nodes));
    sections.add(Section.start("Unfinished or terminating Jobs", this::jobs));
    sections.add(Section.start("Unfinished or terminating pods", this::pods));
    for (OperatorProcess operator : operators) {
      String name = "%s (PID %d)".formatted(operator.log().getFileName(), operator.pid());
      sections.add(Section.start("End of " + name, () -> LogTail.of(operator.log(), LOG_BYTES)));
      sections.add(Section.start("Threads of PID " + operator.pid(), () -> threads(operator)));
    }
    return sections.stream()
        .map(section -> "== %s\n%s\n".formatted(section.title(), section.await(deadline)))
        .collect(Collectors.joining());
  }

  private static String threads(OperatorProcess operator) throws IOException, InterruptedException {
    return operator.alive() ? ThreadDump.of(operator.pid()) : "exited with " + operator.awaitEnd();
  }

  private String nodeWrights() {
    return first(
        list("/apis/" + Keys.GROUP_VERSION + "/nodewrights")
            .sorted(Comparator.comparing(each -> complete(each.at("/status/status")))),
        each ->
            title("NodeWright", each)
                + fields(each, "/metadata", "generation", "finalizers", "annotations")
                + properties(each.path("status").properties().stream(), "status."));
  }

  private String nodes() {
    return first(
        list("/api/v1/nodes").sorted(Comparator.comparing(TimeoutDiagnostics::settled)),
        each ->
            title("Node", each)
                + line("ready", ready(each))
                + line("cordoned", each.at("/spec/unschedulable").asBoolean(false))
                + fields(each, "/spec", "taints")
                + properties(
                    each.at("/metadata/annotations").properties().stream()
                        .filter(annotation -> annotation.getKey().startsWith(Keys.PREFIX)),
                    ""));
  }

  private String jobs() {
    return first(
        list("/apis/batch/v1/jobs")
            .filter(each -> terminating(each) || !each.path("status").has("completionTime")),
        each ->
            title("Job", each)
                + fields(each, "/metadata", "finalizers")
                + fields(each, "/spec", "suspend")
                + fields(each, "/status", "active", "failed", "conditions"));
  }

  private String pods() {
    return first(
        list("/api/v1/pods")
            .filter(
                each ->
                    terminating(each) || !each.at("/status/phase").asString("").equals("Succeeded"))
            // Package pods come before workloads.
            .sorted(Comparator.comparing(each -> !each.at("/metadata/labels").has(Keys.NAME))),
        each ->
            title("Pod", each)
                + fields(each, "/spec", "nodeName")
                + fields(each, "/status", "phase", "initContainerStatuses", "containerStatuses"));
  }

  /// Reads plain JSON, because an object that our model cannot parse may be the cause.
  private Stream<JsonNode> list(String path) {
    String body = client.raw(path);
    return body == null
        ? Stream.empty()
        : JsonMapper.shared().readTree(body).path("items").valueStream();
  }

  /// Whether a node is unlikely to be the cause. Such nodes are the first to be omitted.
  private static boolean settled(JsonNode node) {
    JsonNode status = node.at("/metadata/labels").path(Keys.NODE_STATUS);
    return (status.isMissingNode() || complete(status))
        && ready(node)
        && !node.at("/spec/unschedulable").asBoolean(false);
  }

  private static boolean ready(JsonNode node) {
    return node.at("/status/conditions")
        .valueStream()
        .filter(condition -> condition.path("type").asString("").equals("Ready"))
        .anyMatch(condition -> condition.path("status").asString("").equals("True"));
  }

  private static boolean complete(JsonNode status) {
    return status.asString("").equals("complete");
  }

  private static boolean terminating(JsonNode object) {
    return object.path("metadata").has("deletionTimestamp");
  }

  private static String first(Stream<JsonNode> objects, Function<JsonNode, String> describe) {
    List<JsonNode> all = objects.toList();
    String shown = all.stream().limit(OBJECTS_PER_KIND).map(describe).collect(Collectors.joining());
    int omitted = all.size() - OBJECTS_PER_KIND;
    return omitted > 0 ? shown + "and " + omitted + " more" : shown;
  }

  private static String title(String kind, JsonNode object) {
    return "%s %s\n".formatted(kind, object.at("/metadata/name").asString(""))
        + fields(object, "/metadata", "uid", "creationTimestamp", "deletionTimestamp");
  }

  private static String fields(JsonNode object, String pointer, String... names) {
    JsonNode parent = object.at(pointer);
    return properties(
        Stream.of(names).filter(parent::has).map(name -> Map.entry(name, parent.path(name))), "");
  }

  private static String properties(Stream<Map.Entry<String, JsonNode>> all, String prefix) {
    return all.map(
            each -> {
              JsonNode value = each.getValue();
              return line(prefix + each.getKey(), value.isString() ? value.asString() : value);
            })
        .collect(Collectors.joining());
  }

  /// Clips each value separately, so that a large per-node map hides no condition.
  private static String line(String name, Object value) {
    return "  %s: %s\n".formatted(name, clip(value.toString(), VALUE_CHARS));
  }

  private static String clip(String text, int chars) {
    return text.length() <= chars
        ? text
        : "%s... (%d more characters)".formatted(text.substring(0, chars), text.length() - chars);
  }
}
