package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.Event;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Patches;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.PodRejection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Merge patches for the operator's Jobs. Each includes the Job's UID, so the API server rejects it
/// for another Job of the same name.
public final class JobPatches {

  private static final int MAX_CAUSE_LENGTH = 1024;

  private JobPatches() {}

  public static String suspend(Action.SuspendJob action) {
    return Patches.merge(
        action.seen().uid(), Map.of(), Map.of("spec", Map.of("suspend", action.suspend())));
  }

  /// Fails an interrupt Job that has restarted too often, by lowering its `backoffLimit`.
  public static String end(Action.EndInterruptJob action) {
    Map<String, Object> annotations = new HashMap<>();
    annotations.put(Keys.RESTART_LIMIT_EXCEEDED, Integer.toString(action.restarts()));
    if (!action.cause().isEmpty()) {
      annotations.put(Keys.FAILURE_CAUSE, truncate(action.cause()));
    }
    return Patches.merge(
        action.seen().uid(),
        Map.of("annotations", annotations),
        Map.of("spec", Map.of("backoffLimit", action.seen().restartAllowance())));
  }

  private static String truncate(String text) {
    return text.length() <= MAX_CAUSE_LENGTH ? text : text.substring(0, MAX_CAUSE_LENGTH);
  }

  /// Records in the [Keys#TOLD] annotation which of the Job's problems have been reported.
  public static String note(Action.NoteOnJob action) {
    return Patches.merge(
        action.seen().uid(),
        Map.of("annotations", Map.of(Keys.TOLD, String.join("\n", action.notes()))),
        // A webhook would add a removed TTL again.
        action.postponesTtl()
            ? Map.of("spec", Map.of("ttlSecondsAfterFinished", Integer.MAX_VALUE))
            : Map.of());
  }

  /// Like [#note(Action.NoteOnJob)], and also stores why the Job's pod cannot be created.
  public static String note(Action.NoteOnJob action, List<Event> events) {
    // Strip the pod name. It differs on each attempt, so the same error would look like a new one.
    String message =
        events.stream()
            .max(Comparator.comparing(event -> NullDefaults.text(event.getLastTimestamp())))
            .map(
                event ->
                    NullDefaults.text(event.getMessage())
                        .replaceFirst("^.*?Error creating: (pods \"[^\"]*\" is forbidden: )?", ""))
            .orElse("");
    return note(
        PodRejection.of(action.notes())
            .filter(_ -> action.wantsPodRejection())
            .map(blank -> new PodRejection(blank.readAt(), truncate(message)).addTo(action.notes()))
            .map(notes -> new Action.NoteOnJob(action.seen(), notes))
            .orElse(action));
  }

  /// Marks the Job's result as recorded, sets its TTL and removes [Keys#LAST_LOGS], in one patch.
  public static String markProcessed(Action.MarkJobProcessed action) {
    Map<String, Object> annotations = new HashMap<>();
    annotations.put(Keys.STATE_RECORDED, Keys.TRUE);
    annotations.put(Keys.LAST_LOGS, null);
    return Patches.merge(
        action.seen().uid(),
        Map.of("annotations", annotations),
        Map.of("spec", Map.of("ttlSecondsAfterFinished", action.ttl().toSeconds())));
  }
}
