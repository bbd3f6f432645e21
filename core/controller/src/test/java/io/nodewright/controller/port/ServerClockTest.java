package io.nodewright.controller.port;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerClockTest {
  private static final Instant SERVER = Instant.parse("2030-01-01T10:00:00Z");

  private Instant local = SERVER;
  private long nanos;

  @ParameterizedTest
  @CsvSource({"-300000, 0", "20000, 0", "400, 400"})
  void theFirstResponseCorrectsAWrongClock(long aheadMillis, long remainingMillis) {
    local = SERVER.plusMillis(aheadMillis);

    assertEquals(SERVER.plusMillis(remainingMillis), started().instant());
  }

  @Test
  void aStepOfTheLocalClockChangesNothing() {
    ServerClock clock = started();
    local = SERVER.plusSeconds(300);
    nanos += 7;

    assertEquals(SERVER.plusNanos(7), clock.instant());
  }

  @Test
  void anotherTimeIsFollowedOnlyIfEveryServerHasIt() {
    ServerClock clock = started();
    Instant other = SERVER.plusSeconds(300);
    for (int i = 0; i < 10; i++) {
      clock.observe(i % 2 == 0 ? other : SERVER, Duration.ZERO);
      assertEquals(SERVER, clock.instant());
    }
    for (int i = 0; i < 5; i++) {
      clock.observe(other, Duration.ZERO);
    }
    assertEquals(other, clock.instant());
  }

  private ServerClock started() {
    ServerClock clock = new ServerClock(() -> local, () -> nanos);
    clock.observe(SERVER, Duration.ZERO);
    return clock;
  }
}
