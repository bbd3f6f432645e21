package io.nodewright.api.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.api.Yaml;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.WaitSummary;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredWaitsTest {

  private static final String CONDITION =
      """
      status:
        status: blocked
        conditions:
        - {type: NodesHeld, status: "True", reason: DrainBlocked, lastTransitionTime: "2026-03-04T10:00:00Z", message: "%s"}
      """;

  private static final WaitSummary BLOCKED =
      new WaitSummary(
          new Verdict(
              "gpu-1",
              "kernel",
              Verdict.Reason.DRAIN_BLOCKED,
              "eviction was denied",
              new Since.At(Instant.parse("2026-03-04T10:00:00Z")),
              "add a replica"),
          3);

  private static PublishedStatus read(String yaml) {
    return Statuses.read(Yaml.read(NodeWright.class, yaml).getStatus());
  }

  @Test
  void theWaitsListTakesPrecedenceOverTheMessage() {
    PublishedStatus status =
        read(
            CONDITION.formatted("reworded")
                + """
          waits:
          - {reason: FromANewerVersion, node: gpu-0, since: "2026-03-04T09:00:00Z", nodeCount: 1}
          - reason: DrainBlocked
            node: gpu-1
            packageName: kernel
            since: "2026-03-04T10:00:00Z"
            message: eviction was denied
            remedy: add a replica
            nodeCount: 3
        """);

    assertEquals(List.of(BLOCKED), status.waits());
    assertEquals(status, Statuses.read(Statuses.write(status)));
  }

  @Test
  void anOlderStatusIsParsedFromItsMessage() {
    String message =
        "DrainBlocked on gpu-1 (package kernel) since 2026-03-04T10:00:00Z: eviction was denied. Remedy: add a replica. Also on 2 other node(s).\\nnot a wait";

    assertEquals(List.of(BLOCKED), read(CONDITION.formatted(message)).waits());
  }

  /// With an older CRD, the API server prunes `status.waits`. If that counted as a difference, the
  /// operator would rewrite the status forever.
  @Test
  void anOlderCrdThatPrunesTheListCausesNoRewrite() {
    var conditions = new io.nodewright.engine.status.Conditions(List.of(), 1, Instant.EPOCH);
    HeldNodes.setCondition(conditions, List.of(BLOCKED));
    PublishedStatus status =
        read(CONDITION.formatted("")).toBuilder()
            .conditions(conditions.all())
            .waits(List.of(BLOCKED))
            .build();

    assertEquals(status, Statuses.read(Statuses.write(status).toBuilder().waits(null).build()));
  }
}
