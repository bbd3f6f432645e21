package io.nodewright.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhookRetryTest {
  @ParameterizedTest
  @CsvSource({
    "400, invalid value: failed calling webhook \"mutate-nodewright.nvidia.com\"",
    "424, admission webhook \"policy.example.com\" denied the request"
  })
  void aDenialIsNotMistakenForAnOutage(int code, String message) {
    List<String> warnings = new ArrayList<>();
    var retry = new WebhookRetry(Duration.ZERO, warnings::add);
    var denial = new ApiFailure(code, message);
    Supplier<String> write =
        () -> {
          throw denial;
        };

    assertSame(denial, assertThrows(ApiFailure.class, () -> retry.send(write)));
    assertEquals(List.of(), warnings);
  }
}
