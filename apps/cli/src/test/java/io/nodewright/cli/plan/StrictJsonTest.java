package io.nodewright.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.v1alpha1.NodeWright;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class StrictJsonTest {

  @Test
  void aTimeoutOfZeroNeedsNoQuotesAndHidesNoOtherError() {
    String manifest =
        """
        {"spec": {"drainConfig": {"timeout": 0}, "packages": {"app": {"stageTimeout": 0, "version": %s}}}}
        """;
    JsonNode valid = JsonMapper.shared().readTree(manifest.formatted("\"1.1.0\""));
    StrictJson.check(valid, NodeWright.class);
    assertEquals(Optional.empty(), StrictJson.unquotedString(valid, NodeWright.class));

    JsonNode invalid = JsonMapper.shared().readTree(manifest.formatted("1.10"));
    assertTrue(
        StrictJson.unquotedString(invalid, NodeWright.class)
            .orElseThrow()
            .startsWith("spec.packages.app.version"));
  }
}
