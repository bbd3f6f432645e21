package io.nodewright.operator.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BestEffortLookupsTest {
  @Test
  void leavesOutTasksThatFailOrHang() {
    CompletableFuture<String> uninterruptible = new CompletableFuture<>();
    List<Callable<String>> tasks =
        List.of(
            uninterruptible::join,
            () -> {
              throw new IllegalStateException("refused");
            },
            () -> "answered");
    assertEquals(List.of("answered"), new BestEffortLookups(Duration.ofSeconds(2)).results(tasks));
    uninterruptible.complete("late");
  }
}
