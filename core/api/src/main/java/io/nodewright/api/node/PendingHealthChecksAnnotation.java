package io.nodewright.api.node;

import io.nodewright.api.value.Times;
import io.nodewright.engine.maintenance.HealthVerification;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.snapshot.NodeMarks;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.ParsedAnnotation;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Encodes and decodes a node's `unverified` annotation, which tracks the health checks that the
/// node has yet to pass for each MaintenancePolicy.
final class PendingHealthChecksAnnotation {
  private static final JsonMapper JSON = new JsonMapper();

  private PendingHealthChecksAnnotation() {}

  /// Reads the annotation. Text that is not JSON counts as empty, and is replaced when needed.
  static ParsedAnnotation<SortedMap<String, HealthVerification>> read(@Nullable String text) {
    if (text == null) {
      return NodeMarks.NONE.unverified();
    }
    try {
      SortedMap<String, HealthVerification> all = new TreeMap<>();
      JSON.readTree(text)
          .properties()
          .forEach(each -> all.put(each.getKey(), read(each.getValue())));
      return new ParsedAnnotation<>(text, ByName.copyOf(all));
    } catch (JacksonException _) {
      return new ParsedAnnotation<>(text, ByName.empty());
    }
  }

  private static HealthVerification read(JsonNode json) {
    JsonNode reboot = json.path("reboot");
    String state = json.path("state").stringValue("");
    return new HealthVerification(
        names(json.path("nodeWrights")),
        Stream.of(HealthVerification.State.values())
            .filter(each -> each.word().equals(state))
            .findFirst()
            .orElse(HealthVerification.State.PENDING),
        time(json.path("since")),
        json.path("failure").stringValue(""),
        new HealthVerification.Reboot(
            reboot.path("bootID").stringValue(""),
            time(reboot.path("started")),
            reboot.path("completed").booleanValue(false)),
        new HealthVerification.PolicySettings(
            json.path("keepCordon").booleanValue(false),
            json.path("holdBatch").booleanValue(false),
            json.path("live").booleanValue(false)),
        names(json.path("soaking")));
  }

  private static List<String> names(JsonNode json) {
    return json.valueStream().map(name -> name.stringValue("")).toList();
  }

  private static Instant time(JsonNode json) {
    return Times.parse(json.stringValue("")).orElse(Instant.EPOCH);
  }

  /// The annotation's text; [NodeRecord#ABSENT] if there is nothing to verify.
  static String write(SortedMap<String, HealthVerification> all) {
    ObjectNode json = JSON.createObjectNode();
    all.forEach((policy, each) -> write(each, json.putObject(policy)));
    return all.isEmpty() ? NodeRecord.ABSENT : JSON.writeValueAsString(json);
  }

  private static void write(HealthVerification verification, ObjectNode json) {
    verification.nodeWrights().forEach(json.putArray("nodeWrights")::add);
    json.put("state", verification.state().word()).put("since", Times.text(verification.since()));
    if (!verification.failure().isEmpty()) {
      json.put("failure", verification.failure());
    }
    HealthVerification.Reboot reboot = verification.reboot();
    if (!reboot.equals(HealthVerification.Reboot.NONE)) {
      json.putObject("reboot")
          .put("bootID", reboot.bootId())
          .put("started", Times.text(reboot.started()))
          .put("completed", reboot.completed());
    }
    if (verification.terms().keepCordon()) {
      json.put("keepCordon", true);
    }
    if (verification.terms().holdBatch()) {
      json.put("holdBatch", true);
    }
    if (verification.terms().live()) {
      json.put("live", true);
    }
    verification.soaking().forEach(name -> json.withArrayProperty("soaking").add(name));
  }
}
