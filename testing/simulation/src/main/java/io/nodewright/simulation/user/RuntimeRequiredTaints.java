package io.nodewright.simulation.user;

import io.fabric8.kubernetes.api.model.Taint;
import io.nodewright.api.Keys;

/// The runtime-required taints. They are defined here again so that invariants and simulated users
/// do not depend on the operator's definition.
public final class RuntimeRequiredTaints {

  /// The taint that the operator is configured with in every run.
  public static final Taint CONFIGURED = taint(Keys.GROUP);

  /// The taint of older operators.
  public static final Taint LEGACY = taint(Keys.LEGACY_GROUP);

  private RuntimeRequiredTaints() {}

  /// Whether the taint equals [#CONFIGURED] or [#LEGACY] in key, value and effect.
  public static boolean matches(Taint taint) {
    return same(taint, CONFIGURED) || same(taint, LEGACY);
  }

  private static boolean same(Taint one, Taint other) {
    return other.getKey().equals(one.getKey())
        && other.getValue().equals(one.getValue())
        && other.getEffect().equals(one.getEffect());
  }

  private static Taint taint(String key) {
    return new Taint("NoSchedule", key, null, "runtime-required");
  }
}
