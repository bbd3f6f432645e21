package io.nodewright.api.admission;

import io.nodewright.api.value.Durations;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/// The timeouts of a NodeWright that take either a duration or the number 0.
public final class TimeoutFields {
  private TimeoutFields() {}

  /// The error for the first timeout that is a number other than 0.
  public static Optional<String> missingUnit(JsonNode nodeWright) {
    return find(nodeWright)
        .filter(each -> each.value().isNumber() && each.value().doubleValue() != 0)
        .map(each -> each.error("needs a unit"))
        .findFirst();
  }

  /// The error for the first string that is not a duration. One that is already `stored` passes, so
  /// that the object can still be updated.
  public static Optional<String> malformed(JsonNode nodeWright, JsonNode stored) {
    return find(nodeWright)
        .filter(each -> each.value().isString() && !each.value().equals(each.valueIn(stored)))
        .filter(each -> Durations.parse(each.value().asString()).isEmpty())
        .map(each -> each.error("is not a duration"))
        .findFirst();
  }

  /// A copy in which these timeouts are strings, as they are in the Java types.
  public static JsonNode quoted(JsonNode nodeWright) {
    JsonNode copy = nodeWright.deepCopy();
    find(copy)
        .filter(each -> each.value().isNumber())
        .forEach(each -> each.set(StringNode.valueOf(each.value().asString())));
    return copy;
  }

  /// Turns each `"0"` back into a number where `stored` has one. Otherwise a write would take over
  /// the field, and the next server-side apply would conflict.
  public static void keepNumbers(ObjectNode nodeWright, JsonNode stored) {
    find(nodeWright)
        .filter(each -> each.valueIn(stored).isNumber() && each.value().asString("").equals("0"))
        .forEach(each -> each.set(each.valueIn(stored)));
  }

  private static Stream<Timeout> find(JsonNode nodeWright) {
    return Stream.concat(
            Stream.of(JsonPointer.compile("/spec/drainConfig/timeout")),
            nodeWright.at("/spec/packages").propertyNames().stream()
                .map(JsonPointer.compile("/spec/packages")::appendProperty)
                .map(each -> each.appendProperty("stageTimeout")))
        .map(path -> new Timeout(nodeWright, path));
  }

  private record Timeout(JsonNode nodeWright, JsonPointer path) {
    JsonNode value() {
      return valueIn(nodeWright);
    }

    JsonNode valueIn(JsonNode object) {
      return object.at(path);
    }

    void set(JsonNode value) {
      ((ObjectNode) nodeWright.at(path.head())).set(path.last().getMatchingProperty(), value);
    }

    String error(String problem) {
      return "%s: %s %s; %s"
          .formatted(
              path.toString().substring(1).replace('/', '.'),
              value(),
              problem,
              DecodingRule.DURATION_HINT);
    }
  }
}
