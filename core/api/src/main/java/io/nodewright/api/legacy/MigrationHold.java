package io.nodewright.api.legacy;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.value.Patches;
import io.nodewright.api.value.Times;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Texts;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A problem with the migration from Skyhook that keeps a NodeWright from being reconciled.
///
/// @param reason the reason of the [#CONDITION] condition
/// @param message the cause and the remedy
public record MigrationHold(String reason, String message) {

  /// Type of the NodeWright condition that is present while a hold lasts.
  public static final String CONDITION = "MigrationHeld";

  private static final Set<String> UNFINISHED =
      Set.of("in_progress", "erroring", "blocked", "waiting", "unknown");

  /// Whether a Skyhook with this `status.status` was left in mid-rollout.
  public static boolean unfinished(String status) {
    return UNFINISHED.contains(status);
  }

  /// The hold on every NodeWright while any Skyhook is in mid-rollout.
  ///
  /// @param statuses the `status.status` of each Skyhook that is not being deleted, keyed by name
  public static Optional<MigrationHold> ofSkyhooks(Map<String, String> statuses) {
    List<String> holding =
        statuses.entrySet().stream()
            .filter(each -> unfinished(each.getValue()))
            .map(each -> "%s (%s)".formatted(each.getKey(), each.getValue()))
            .sorted()
            .toList();
    return holding.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new MigrationHold(
                "SkyhookRolloutUnfinished",
                "No node is changed while a Skyhook rollout is unfinished: %s. Finish or pause it with the Skyhook operator, or delete the Skyhook with --cascade=orphan after the upgrade to let its NodeWright continue the rollout."
                    .formatted(Texts.some(holding))));
  }

  /// The hold on every NodeWright while it is unknown whether a Skyhook is in mid-rollout.
  public static MigrationHold unreadable(String cause) {
    return new MigrationHold(
        "SkyhooksUnreadable",
        "No node is changed until the %s resources can be read: %s"
            .formatted(Keys.LEGACY_GROUP, cause));
  }

  /// The hold on a NodeWright that could not take over its Skyhook's node state. Without that
  /// state, the packages would run a second time.
  public static MigrationHold adoptionFailed(String cause) {
    return new MigrationHold(
        "AdoptionFailed", "Failed to adopt the Skyhook's state; retrying: " + cause);
  }

  /// The hold in a NodeWright's status, as a wait reason for `kubectl nodewright explain`.
  public static Optional<Verdict> waitReason(NodeWrightView nodeWright) {
    return nodeWright.status().conditions().stream()
        .filter(each -> each.type().equals(CONDITION))
        .findFirst()
        .map(
            held ->
                new Verdict(
                    "",
                    "",
                    Verdict.Reason.MIGRATION_HELD,
                    held.message(),
                    new Since.At(held.since()),
                    ""));
  }

  /// Whether the NodeWright's status already reports this hold for its current generation.
  public boolean reportedBy(NodeWrightView nodeWright) {
    return nodeWright.status().conditions().stream()
        .anyMatch(
            each ->
                each.type().equals(CONDITION)
                    && each.message().equals(message)
                    && each.observedGeneration() == nodeWright.generation());
  }

  /// A merge patch of the status subresource that reports this hold. Nothing needs to undo it: the
  /// first reconcile after the hold ends overwrites these fields.
  public String statusPatch(NodeWright stored, Instant now) {
    ObjectMeta meta = stored.getMetadata();
    Map<String, Condition> conditions = new LinkedHashMap<>();
    if (stored.getStatus() != null) {
      NullDefaults.list(stored.getStatus().conditions())
          .forEach(each -> conditions.put(each.getType(), each));
    }
    for (String type : List.of("Ready", Keys.PREFIX + "Ready", CONDITION)) {
      String status = type.equals(CONDITION) ? "True" : "False";
      Condition old = conditions.get(type);
      String since =
          old != null && status.equals(old.getStatus())
              ? old.getLastTransitionTime()
              : Times.text(now);
      conditions.put(
          type,
          new ConditionBuilder()
              .withType(type)
              .withStatus(status)
              .withReason(type.equals(CONDITION) ? reason : CONDITION)
              .withMessage(message)
              .withObservedGeneration(meta.getGeneration())
              .withLastTransitionTime(since)
              .build());
    }
    return Patches.merge(
        meta.getUid(),
        Map.of("resourceVersion", meta.getResourceVersion()),
        Map.of("status", Map.of("status", "blocked", "conditions", conditions.values())));
  }
}
