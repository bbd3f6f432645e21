package io.nodewright.controller.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.Action.Subject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the Event objects that are sent to the API server, including their size limits.
class EventWriterTest {

  private static final Instant AT = Instant.parse("2026-03-04T10:15:00.123456789Z");

  @Test
  void setsTheRegardingAndRelatedObjects() {
    Event event =
        EventWriter.toKubernetesEvent(
            new Action.Event(
                new Subject.OfNode("gpu1", "node-uid"),
                new Subject.OfNodeWright("tuning", "nw-uid"),
                true,
                "State",
                "StageFailed",
                "why",
                AT),
            "operator-0",
            0xabc);

    assertEquals("default", event.getMetadata().getNamespace());
    assertEquals("gpu1.abc", event.getMetadata().getName());
    assertEquals("Node", event.getRegarding().getKind());
    assertEquals("node-uid", event.getRegarding().getUid());
    assertEquals("nodewright.nvidia.com/v1alpha1", event.getRelated().getApiVersion());
    assertEquals("tuning", event.getRelated().getName());
    assertEquals("nodewright.nvidia.com/operator", event.getReportingController());
    assertEquals("operator-0", event.getReportingInstance());
    assertEquals("Warning", event.getType());
    assertEquals("2026-03-04T10:15:00.123456Z", event.getEventTime().getTime());
  }

  @Test
  void limitsTheNameAndMayOmitTheRelatedObject() {
    Event event = about("n".repeat(253), "why", "operator-0");

    assertEquals(253, event.getMetadata().getName().length());
    assertEquals("Normal", event.getType());
    assertNull(event.getRelated());
  }

  /// The API server limits the note in bytes, not characters, and rejects the whole event if it is
  /// too long.
  @ParameterizedTest(name = "a long note of \"{0}\" characters is truncated to {1} bytes")
  @CsvSource({"x, 1024", "ä, 1023", "€, 1023", "😀, 1023"})
  void truncatesALongNote(String character, int bytes) {
    String note = about("gpu1", character.repeat(2000), "operator-0").getNote();

    assertEquals(bytes, note.getBytes(StandardCharsets.UTF_8).length);
    assertEquals("…", note.replace(character, ""), "a character is cut in two");
  }

  @ParameterizedTest(name = "a note of {1} \"{0}\" characters is not truncated")
  @CsvSource({"x, 1024", "ä, 512", "😀, 256"})
  void leavesANoteThatFits(String character, int times) {
    String note = character.repeat(times);
    assertEquals(note, about("gpu1", note, "operator-0").getNote());
  }

  @Test
  @DisplayName("reportingInstance is truncated to 128 bytes")
  void truncatesALongInstance() {
    assertEquals(128, about("gpu1", "why", "o".repeat(200)).getReportingInstance().length());
  }

  @Test
  @DisplayName("a truncated name does not end in a dot or a dash")
  void truncatesToAValidName() {
    String node = "n".repeat(247) + "-.node";
    assertEquals("n".repeat(247) + ".abc", about(node, "why", "o").getMetadata().getName());
  }

  private static Event about(String node, String note, String instance) {
    return EventWriter.toKubernetesEvent(
        new Action.Event(
            new Subject.OfNode(node, "node-uid"),
            new Subject.Nobody(),
            false,
            "State",
            "Complete",
            note,
            AT),
        instance,
        0xabc);
  }
}
