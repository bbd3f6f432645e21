package io.nodewright.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.operator.logs.JsonLogs;
import io.nodewright.operator.settings.LogLevel;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The startup warning about old Kubernetes versions.
class ClusterVersionTest {

  private final FakeApiServer server = new FakeApiServer();
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();

  @AfterEach
  void close() {
    JsonLogs.install(LogLevel.WARN, System.err);
    server.close();
  }

  @ParameterizedTest(name = "Kubernetes 1.{0} logs {1} warnings")
  @CsvSource({"34, 0", "31, 0", "30, 1", "30+, 1"})
  void warnsOnce(String minor, int warnings) {
    JsonLogs.install(LogLevel.INFO, written);
    server.answers("GET /version", Map.of("major", "1", "minor", minor));

    ClusterVersion.check(server.client());

    String logged = written.toString(StandardCharsets.UTF_8);
    assertEquals(
        warnings, logged.lines().filter(line -> line.contains("\"warn\"")).count(), logged);
  }
}
