package io.nodewright.operator.notifications;

import io.nodewright.api.internal.Utf8;
import java.time.Instant;

/// One message about a rollout.
///
/// @param id the same for every attempt and receiver
/// @param revision 0 if unknown
record Notification(String id, Instant time, String nodeWright, long revision, Content content) {

  enum Type {
    STARTED("started", "rollout started"),
    AWAITING_APPROVAL("awaiting-approval", "waiting for approval"),
    STALLED("stalled", "rollout stalled"),
    ROLLED_BACK("rolled-back", "rolled back"),
    DRIFTED("drifted", "hosts have drifted"),
    COMPLETED("completed", "rollout completed");

    private final String word;
    private final String headline;

    Type(String word, String headline) {
      this.word = word;
      this.headline = headline;
    }

    String word() {
      return word;
    }

    String headline() {
      return headline;
    }
  }

  /// The text of a notification. `cause` and `remedy` may contain output from a host, so they are
  /// truncated and their control characters are replaced.
  ///
  /// @param remedy empty if no action is needed
  record Content(Type type, String reason, String cause, String remedy) {
    private static final int MAX_CAUSE_BYTES = 1_200;
    private static final int MAX_REMEDY_BYTES = 500;

    Content {
      cause = printable(cause, MAX_CAUSE_BYTES);
      remedy = printable(remedy, MAX_REMEDY_BYTES);
    }

    private static String printable(String text, int bytes) {
      return Utf8.shorten(text.replaceAll("[\\p{C}&&[^\\n]]", " "), bytes);
    }
  }
}
