package io.nodewright.api.node;

import io.nodewright.api.value.Times;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.revision.NodeHistory;
import io.nodewright.engine.revision.NodeRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Encodes and decodes the `history` field of a node's `rollout_<name>` annotation.
final class NodeHistories {
  private NodeHistories() {}

  /// Skips any run that is malformed.
  static NodeHistory read(JsonNode json) {
    List<NodeRun> runs = json.valueStream().flatMap(each -> run(each).stream()).toList();
    return runs.isEmpty() ? NodeHistory.NONE : new NodeHistory(runs);
  }

  private static Optional<NodeRun> run(JsonNode json) {
    String revision = json.path("revision").stringValue("").intern();
    String word = json.path("result").stringValue("");
    NodeRun.Result result =
        Stream.of(NodeRun.Result.values())
            .filter(each -> each.word().equals(word))
            .findFirst()
            .orElse(NodeRun.Result.SUPERSEDED);
    return Times.parse(json.path("started").stringValue(""))
        .filter(_ -> !revision.isEmpty())
        .map(
            started ->
                new NodeRun(
                    revision,
                    started,
                    started.plus(seconds(json.path("seconds"))),
                    result,
                    json.path("failed").booleanValue(false),
                    packages(json.path("packages")),
                    seconds(json.path("drain")),
                    seconds(json.path("stages")),
                    seconds(json.path("interrupt"))));
  }

  private static List<NodeRun.PackageStages> packages(JsonNode json) {
    List<NodeRun.PackageStages> packages = new ArrayList<>();
    for (Map.Entry<String, JsonNode> each : json.properties()) {
      String[] parts = each.getKey().split("[|]", 2);
      if (parts.length == 2 && !parts[0].isBlank() && !parts[1].isBlank()) {
        packages.add(
            new NodeRun.PackageStages(
                new PackageRef(parts[0].intern(), parts[1].intern()),
                Stream.of(each.getValue().stringValue("").split(",", -1))
                    .flatMap(stage -> Stage.of(stage).stream())
                    .toList()));
      }
    }
    return packages;
  }

  private static Duration seconds(JsonNode json) {
    return Duration.ofSeconds(Math.max(0, json.intValue(0)));
  }

  static void write(NodeHistory history, ArrayNode json) {
    for (NodeRun run : history.runs()) {
      ObjectNode each =
          json.addObject()
              .put("revision", run.revisionId())
              .put("started", Times.text(run.started()))
              .put("result", run.result().word());
      if (run.failed()) {
        each.put("failed", true);
      }
      put(each, "seconds", Duration.between(run.started(), run.updated()));
      put(each, "drain", run.drain());
      put(each, "stages", run.stages());
      put(each, "interrupt", run.interrupt());
      for (NodeRun.PackageStages ran : run.packages()) {
        each.withObjectProperty("packages")
            .put(
                ran.ref().key(),
                ran.stages().stream().map(Stage::word).collect(Collectors.joining(",")));
      }
    }
  }

  private static void put(ObjectNode json, String field, Duration duration) {
    if (duration.isPositive()) {
      json.put(field, duration.toSeconds());
    }
  }
}
