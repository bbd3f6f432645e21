package io.nodewright.systemtest.kill;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A mutating API request from the operator.
///
/// @param path the URL path, without the query
record WriteRequest(String method, String path, String body) {

  private static final JsonMapper JSON = JsonMapper.shared();

  /// The operator counts a retry before it creates the Job. If each count made a new write, it
  /// would always be killed before it got that far.
  private static final Pattern RETRIES = Pattern.compile(",?\"retries\":\\{.*?}}");

  /// The order number for `tool`. Either node may be the first to finish `base`, its dependency.
  static final Pattern RACING_ORDER = Pattern.compile("(\"tool\":\\{[^}]*\"number\":)\\d+");

  /// Whether the write is incidental to the rollout: a lease update, an event or an access review.
  boolean incidental() {
    return path.contains("/leases")
        || path.contains("/events")
        || path.endsWith("/selfsubjectaccessreviews");
  }

  /// A key that is equal when a restarted operator sends the same write again. Omits timestamps,
  /// UIDs, resourceVersions, Job retries and transient status fields.
  String identity() {
    if (method.equals("DELETE")) {
      return method + " " + path;
    }
    JsonNode sent = JSON.readTree(body);
    if (method.equals("POST")) {
      return method + " " + path + "/" + sent.at("/metadata/name").asString();
    }
    String content = maskVolatileValues(sent.isArray() ? changes(sent) : sent.toString());
    String unordered = RACING_ORDER.matcher(content).replaceAll("$1N");
    return method + " " + path + " " + RETRIES.matcher(unordered).replaceAll("");
  }

  /// The operations of a JSON Patch, without its `test` preconditions.
  private String changes(JsonNode operations) {
    List<String> changes = new ArrayList<>();
    for (JsonNode operation : operations) {
      if (!operation.at("/op").asString().equals("test")) {
        changes.add(
            operation.at("/path").asString().equals("/status")
                ? stableStatusFields(operation.at("/value"))
                : operation.toString());
      }
    }
    return String.join(", ", changes);
  }

  /// The overall status, and the status fields that the operator reads back later.
  private static String stableStatusFields(JsonNode status) {
    Map<String, String> fields = new TreeMap<>();
    fields.put("status", status.at("/status").asString(""));
    fields.put("complete", status.at("/completeNodes").asString(""));
    fields.put("members", new TreeSet<>(status.at("/nodePriority").propertyNames()).toString());
    fields.put("config", status.at("/configUpdates").toString());
    fields.put("slots", status.at("/slotSummary").asString(""));
    fields.put("generation", status.at("/observedGeneration").toString());
    return fields.toString();
  }

  /// Masks UIDs, times, durations and resourceVersions, also in JSON that is nested in strings.
  static String maskVolatileValues(String text) {
    return text.replaceAll("\\\\+\"", "\"")
        .replaceAll(",\"(seconds|drain|stages|interrupt)\":\\d+", "")
        .replaceAll("interruptID\":\"[^\"]+", "interruptID")
        .replaceAll("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}", "UID")
        .replaceAll("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z", "TIME")
        .replaceAll("resourceVersion\":\"\\d+", "resourceVersion\":\"V");
  }
}
