package io.nodewright.operator.notifications;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.operator.settings.NotificationSettings;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class PayloadTest {
  private static final Notification STALL =
      new Notification(
          "1f",
          Instant.EPOCH,
          "tuning",
          2,
          new Notification.Content(
              Notification.Type.STALLED,
              "StageFailed",
              "``` <!channel> @here\r<a|b> & x@sha256:1",
              "run `fix`"));

  @Test
  void slackShowsTextFromTheClusterAsText() {
    String body = Payload.of(STALL, NotificationSettings.Format.SLACK, "east").body();
    assertEquals(
        """
    NodeWright `tuning` in `east`: *rollout stalled* (revision 2, 1970-01-01T00:00:00Z)
    ```
    ''' &lt;!channel&gt; @%chere &lt;a|b&gt; &amp; x@sha256:1
    Next: run 'fix'
    ```"""
            .formatted(0x200B),
        JsonMapper.shared().readTree(body).path("text").asString());
  }

  @Test
  void aCloudEventIsStructured() {
    Payload payload = Payload.of(STALL, NotificationSettings.Format.CLOUDEVENTS, "east");
    assertEquals("application/cloudevents+json; charset=utf-8", payload.contentType());
    assertEquals(
        JsonMapper.shared()
            .readTree(
                """
    {"specversion": "1.0", "id": "1f", "source": "/nodewright/east", "subject": "tuning",
     "type": "io.nodewright.rollout.stalled", "time": "1970-01-01T00:00:00Z",
     "datacontenttype": "application/json",
     "data": {"revision": 2, "reason": "StageFailed", "remedy": "run `fix`",
              "cause": "``` <!channel> @here <a|b> & x@sha256:1"}}
    """),
        JsonMapper.shared().readTree(payload.body()));
  }
}
