package io.nodewright.api.node;

import io.nodewright.api.value.Times;
import io.nodewright.engine.snapshot.NodeOrder;
import io.nodewright.engine.snapshot.RolloutRecord;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The annotation `rollout_<nw>`.
public final class RolloutRecords {

  private static final JsonMapper JSON = new JsonMapper();

  private RolloutRecords() {}

  /// Reads the annotation. What cannot be read counts as absent, and is written again when needed.
  public static RolloutRecord read(String text) {
    JsonNode json;
    try {
      json = JSON.readTree(text);
    } catch (JacksonException _) {
      return RolloutRecord.NONE;
    }
    SortedMap<String, NodeOrder> orders = new TreeMap<>();
    for (Map.Entry<String, JsonNode> each : json.path("order").properties()) {
      JsonNode order = each.getValue();
      if (order.path("rollout").intValue(0) > 0) {
        orders.put(
            each.getKey().intern(),
            new NodeOrder(
                order.path("version").stringValue("").intern(),
                order.path("rollout").intValue(0),
                order.path("number").intValue(-1)));
      }
    }
    return new RolloutRecord(
        orders,
        json.path("orderKept").booleanValue(false),
        Times.parse(json.path("batch").stringValue("")).orElse(Instant.EPOCH),
        json.path("disrupting").booleanValue(false),
        json.path("bootID").stringValue(""));
  }

  /// Writes the annotation, without the members that have their default.
  public static String write(RolloutRecord record) {
    ObjectNode json = JSON.createObjectNode();
    record
        .orders()
        .forEach(
            (name, order) -> {
              ObjectNode member =
                  json.withObjectProperty("order").putObject(name).put("rollout", order.rollout());
              if (order.assigned()) {
                member.put("version", order.version()).put("number", order.number());
              }
            });
    if (record.orderKept()) {
      json.put("orderKept", true);
    }
    if (!record.batch().equals(Instant.EPOCH)) {
      json.put("batch", Times.text(record.batch()));
    }
    if (record.disrupting()) {
      json.put("disrupting", true);
    }
    if (!record.bootId().isEmpty()) {
      json.put("bootID", record.bootId());
    }
    return JSON.writeValueAsString(json);
  }
}
