package io.nodewright.api.node;

import io.nodewright.api.value.Times;
import io.nodewright.engine.maintenance.Verification;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.snapshot.NodeMarks;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.Parsed;
import java.time.Instant;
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
final class UnverifiedAnnotation {
  private static final JsonMapper JSON = new JsonMapper();

  private UnverifiedAnnotation() {}

  /// Reads the annotation. Text that is not JSON counts as empty, and is replaced when needed.
  static Parsed<SortedMap<String, Verification>> read(@Nullable String text) {
    if (text == null) {
      return NodeMarks.NONE.unverified();
    }
    try {
      SortedMap<String, Verification> all = new TreeMap<>();
      JSON.readTree(text)
          .properties()
          .forEach(each -> all.put(each.getKey(), read(each.getValue())));
      return new Parsed<>(text, ByName.copyOf(all));
    } catch (JacksonException _) {
      return new Parsed<>(text, ByName.empty());
    }
  }

  private static Verification read(JsonNode json) {
    JsonNode reboot = json.path("reboot");
    String state = json.path("state").stringValue("");
    return new Verification(
        json.path("nodeWrights").valueStream().map(name -> name.stringValue("")).toList(),
        Stream.of(Verification.State.values())
            .filter(each -> each.word().equals(state))
            .findFirst()
            .orElse(Verification.State.PENDING),
        time(json.path("since")),
        json.path("failure").stringValue(""),
        new Verification.Reboot(
            reboot.path("bootID").stringValue(""),
            time(reboot.path("started")),
            reboot.path("completed").booleanValue(false)),
        new Verification.PolicySettings(
            json.path("keepCordon").booleanValue(false),
            json.path("holdBatch").booleanValue(false)));
  }

  private static Instant time(JsonNode json) {
    return Times.parse(json.stringValue("")).orElse(Instant.EPOCH);
  }

  /// The annotation's text; [NodeRecord#ABSENT] if there is nothing to verify.
  static String write(SortedMap<String, Verification> all) {
    ObjectNode json = JSON.createObjectNode();
    all.forEach((policy, each) -> write(each, json.putObject(policy)));
    return all.isEmpty() ? NodeRecord.ABSENT : JSON.writeValueAsString(json);
  }

  private static void write(Verification verification, ObjectNode json) {
    verification.nodeWrights().forEach(json.putArray("nodeWrights")::add);
    json.put("state", verification.state().word()).put("since", Times.text(verification.since()));
    if (!verification.failure().isEmpty()) {
      json.put("failure", verification.failure());
    }
    Verification.Reboot reboot = verification.reboot();
    if (!reboot.equals(Verification.Reboot.NONE)) {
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
  }
}
