package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.crd.SchemaRules;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.TestSandboxes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests which objects a real API server accepts and rejects based on the CRD schemas.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SchemaOnServerTest {

  private static final int INVALID = 422;

  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox;

  SchemaOnServerTest() throws IOException {
    sandbox = TestSandboxes.start(SandboxOptions.in(folder.path()));
  }

  @AfterAll
  void close() {
    sandbox.close();
    folder.close();
  }

  static Stream<Arguments> rows() {
    return SchemaRules.rows().stream().map(row -> Arguments.of(row.toString(), row));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void row(String title, SchemaRules.Row row) {
    if (row.accepted()) {
      create(row);
      return;
    }
    KubernetesClientException refusal =
        assertThrows(KubernetesClientException.class, () -> create(row));
    assertEquals(INVALID, refusal.getCode());
    assertTrue(
        String.valueOf(refusal.getMessage()).contains(row.refusedAt()),
        () -> row.refusedAt() + " is not named in: " + refusal.getMessage());
  }

  private void create(SchemaRules.Row row) {
    sandbox
        .client()
        .load(new ByteArrayInputStream(row.manifest().getBytes(StandardCharsets.UTF_8)))
        .create();
  }
}
