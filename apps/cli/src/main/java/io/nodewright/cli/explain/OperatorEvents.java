package io.nodewright.cli.explain;

import io.nodewright.api.Keys;
import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.Lister;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// Reads the Kubernetes events that the operator has recorded.
public final class OperatorEvents {

  private static final int SECONDS = "0000-00-00T00:00:00".length();

  private OperatorEvents() {}

  /// One event.
  ///
  /// @param time the last occurrence, in RFC 3339 and UTC, truncated to seconds
  /// @param object the involved object, such as `node/gpu2`
  public record RecordedEvent(
      String time, String type, String reason, String object, int count, String message) {}

  /// The events of the objects with this name, oldest first.
  ///
  /// @param name a node or NodeWright name; empty for all
  public static List<RecordedEvent> read(Lister api, String name) {
    String filter =
        name.isEmpty() ? "" : "?fieldSelector=" + ApiClient.encoded("involvedObject.name=" + name);
    return api
        .list(
            "/api/v1/namespaces/default/events" + filter,
            JsonNode.class,
            event ->
                event.path("reportingComponent").stringValue("").equals(Keys.REPORTING_CONTROLLER)
                    ? Optional.of(read(event))
                    : Optional.<RecordedEvent>empty())
        .stream()
        .sorted(Comparator.comparing(RecordedEvent::time))
        .toList();
  }

  private static RecordedEvent read(JsonNode event) {
    JsonNode series = event.path("series");
    String time =
        first(
            series.path("lastObservedTime").stringValue(""),
            event.path("eventTime").stringValue(""),
            event.path("lastTimestamp").stringValue(""));
    JsonNode about = event.path("involvedObject");
    return new RecordedEvent(
        time.length() > SECONDS ? time.substring(0, SECONDS) + "Z" : time,
        event.path("type").stringValue(""),
        event.path("reason").stringValue(""),
        about.path("kind").stringValue("").toLowerCase(Locale.ROOT)
            + "/"
            + about.path("name").stringValue(""),
        Math.max(1, series.path("count").asInt(1)),
        event.path("message").stringValue("").replace('\n', ' '));
  }

  private static String first(String... texts) {
    for (String text : texts) {
      if (!text.isEmpty()) {
        return text;
      }
    }
    return "";
  }
}
