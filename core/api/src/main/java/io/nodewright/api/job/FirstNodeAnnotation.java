package io.nodewright.api.job;

import io.nodewright.api.value.Times;
import io.nodewright.engine.snapshot.FirstNodeClaim;
import java.time.Instant;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Encodes the `first-node` annotation of a package's ConfigMap, which reserves
/// `SKYHOOK_NODE_ORDER` 0 for one node.
final class FirstNodeAnnotation {

  private static final JsonMapper JSON = new JsonMapper();

  private FirstNodeAnnotation() {}

  /// Parses the annotation. Treating a malformed value as absent is safe, because the Nodes' own
  /// annotations also show whether order 0 is taken.
  static FirstNodeClaim read(String text) {
    try {
      JsonNode json = JSON.readTree(text);
      String node = json.path("node").stringValue("");
      return new FirstNodeClaim(
          node.isEmpty() ? 0 : json.path("rollout").intValue(0),
          node,
          json.path("uid").stringValue(""),
          Times.parse(json.path("claimed").stringValue("")).orElse(Instant.EPOCH),
          json.path("started").booleanValue(false),
          json.path("config").stringValue(""));
    } catch (JacksonException _) {
      return FirstNodeClaim.NONE;
    }
  }

  static String write(FirstNodeClaim claim) {
    ObjectNode json = JSON.createObjectNode();
    if (!claim.node().isEmpty()) {
      json.put("rollout", claim.rollout())
          .put("node", claim.node())
          .put("uid", claim.nodeUid())
          .put("claimed", Times.text(claim.claimed()))
          .put("started", claim.started());
    }
    return json.put("config", claim.configHash()).toString();
  }
}
