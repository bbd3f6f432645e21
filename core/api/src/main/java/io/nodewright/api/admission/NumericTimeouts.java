package io.nodewright.api.admission;

import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The timeouts of a NodeWright that YAML has read as numbers. Only 0 needs no unit.
public final class NumericTimeouts {

  private NumericTimeouts() {}

  /// The error for the first timeout that is a number other than 0.
  public static Optional<String> problem(JsonNode nodeWright) {
    return find(nodeWright)
        .filter(each -> each.value().doubleValue() != 0)
        .map(
            each ->
                "%s.%s: %s needs a unit; use e.g. 90s, 10m or 1h30m"
                    .formatted(each.path(), each.field(), each.value()))
        .findFirst();
  }

  /// A copy in which these timeouts are strings, as they are in the Java types.
  public static JsonNode quoted(JsonNode nodeWright) {
    JsonNode copy = nodeWright.deepCopy();
    find(copy)
        .forEach(each -> ((ObjectNode) each.parent()).put(each.field(), each.value().asString()));
    return copy;
  }

  private static Stream<Timeout> find(JsonNode nodeWright) {
    JsonNode spec = nodeWright.path("spec");
    return Stream.concat(
            Stream.of(new Timeout("spec.drainConfig", spec.path("drainConfig"), "timeout")),
            spec.path("packages")
                .propertyStream()
                .map(
                    each ->
                        new Timeout(
                            "spec.packages." + each.getKey(), each.getValue(), "stageTimeout")))
        .filter(each -> each.value().isNumber());
  }

  private record Timeout(String path, JsonNode parent, String field) {
    JsonNode value() {
      return parent.path(field);
    }
  }
}
