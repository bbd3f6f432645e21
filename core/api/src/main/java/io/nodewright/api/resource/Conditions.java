package io.nodewright.api.resource;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import io.nodewright.engine.status.Condition;
import java.time.Instant;

/// Converts between stored conditions and the engine's. A condition type with the API group's
/// prefix is a deprecated alias of the unprefixed type, except `Transition`, which is always
/// prefixed.
public final class Conditions {

  private Conditions() {}

  public static Condition read(io.fabric8.kubernetes.api.model.Condition stored) {
    String type = NullDefaults.text(stored.getType());
    boolean prefixed = type.startsWith(Keys.PREFIX);
    String bare = prefixed ? type.substring(Keys.PREFIX.length()) : type;
    return new Condition(
        bare,
        prefixed,
        "True".equals(stored.getStatus()),
        NullDefaults.text(stored.getReason()),
        NullDefaults.text(stored.getMessage()),
        stored.getObservedGeneration() == null ? 0 : stored.getObservedGeneration(),
        Times.parse(stored.getLastTransitionTime()).orElse(Instant.EPOCH),
        "Unknown".equals(stored.getStatus()));
  }

  public static io.fabric8.kubernetes.api.model.Condition write(Condition condition) {
    io.fabric8.kubernetes.api.model.Condition stored =
        new io.fabric8.kubernetes.api.model.Condition();
    stored.setType(condition.deprecatedTwin() ? Keys.PREFIX + condition.type() : condition.type());
    stored.setStatus(condition.unknown() ? "Unknown" : condition.holds() ? "True" : "False");
    stored.setReason(condition.reason());
    stored.setMessage(condition.message());
    stored.setObservedGeneration(condition.observedGeneration());
    stored.setLastTransitionTime(Times.text(condition.since()));
    return stored;
  }
}
