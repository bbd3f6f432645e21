package io.nodewright.controller.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import java.time.Instant;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class EventDeduplicatorTest {

  private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

  private final EventDeduplicator repeats = new EventDeduplicator();

  @Test
  @DisplayName("a warning that repeats every two seconds for an hour is recorded six times")
  void repeatedForAnHour() {
    int recorded = 0;
    for (int second = 0; second < 3_600; second += 2) {
      if (!repeats.repeats(event(second, "refused"))) {
        repeats.recorded(event(second, "refused"));
        recorded++;
      }
    }
    assertEquals(6, recorded);
  }

  @Test
  @DisplayName("an event is a duplicate only if one with the same note was recently recorded")
  void differentNotes() {
    repeats.recorded(event(0, "refused"));
    assertFalse(repeats.repeats(event(2, "refused otherwise")));
    assertFalse(repeats.repeats(event(4, "refused otherwise")));
    assertTrue(repeats.repeats(event(6, "refused")));
    assertFalse(repeats.repeats(event(67, "refused")), "after a gap it counts as a new occurrence");
  }

  @Test
  @DisplayName("Normal events are never deduplicated")
  void normal() {
    repeats.recorded(event(0, false, "cordoned"));
    assertFalse(repeats.repeats(event(2, false, "cordoned")));
  }

  private static Action.Event event(int second, String note) {
    return event(second, true, note);
  }

  private static Action.Event event(int second, boolean warning, String note) {
    return new Action.Event(
        new Action.Subject.OfNode("n1", "uid"),
        new Action.Subject.Nobody(),
        warning,
        "Drain",
        "EvictionFailed",
        note,
        BEGIN.plusSeconds(second));
  }
}
