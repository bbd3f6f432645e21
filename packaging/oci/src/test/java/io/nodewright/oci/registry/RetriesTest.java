package io.nodewright.oci.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.nodewright.oci.network.TransientException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetriesTest {

  @ParameterizedTest(name = "Retry-After: {0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      soon                          | [500, 1000, 2000, 4000, 8000]  | busy; gave up after 6 attempts
      3                             | [3000, 3000, 3000, 4000, 8000] | busy; gave up after 6 attempts
      Thu, 01 Jan 1970 00:00:05 GMT | [5000, 5000, 5000, 5000, 8000] | busy; gave up after 6 attempts
      121                           | []                             | busy; try again in 121s, as the server asks
      """)
  void backsOff(String header, String millis, String error) {
    List<Long> delays = new ArrayList<>();
    Retries retries = new Retries(delay -> delays.add(delay.toMillis()));
    Retries.Operation<String> busy =
        () -> {
          throw new TransientException("busy", Retries.retryAfter(header, Instant.EPOCH));
        };
    assertEquals(error, assertThrows(IOException.class, () -> retries.run(busy)).getMessage());
    assertEquals(millis, delays.toString());
  }
}
