package io.nodewright.api.value;

import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.rollout.Toleration;

/// Converts fabric8's taints and tolerations to the engine's types.
public final class Tolerations {

  private Tolerations() {}

  /// Converts a toleration. As in Kubernetes, a negative `tolerationSeconds` counts as 0.
  public static Toleration read(io.fabric8.kubernetes.api.model.Toleration stored) {
    Long seconds = stored.getTolerationSeconds();
    return new Toleration(
        NullDefaults.text(stored.getKey()),
        NullDefaults.text(stored.getOperator()),
        NullDefaults.text(stored.getValue()),
        NullDefaults.text(stored.getEffect()),
        seconds == null ? Toleration.FOR_EVER : Math.max(0, seconds));
  }

  public static Taint read(io.fabric8.kubernetes.api.model.Taint stored) {
    return new Taint(
        NullDefaults.text(stored.getKey()),
        NullDefaults.text(stored.getValue()),
        NullDefaults.text(stored.getEffect()));
  }
}
