package io.nodewright.api.value;

import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.rollout.Toleration;

/// Taints and tolerations.
public final class Tolerations {

  private Tolerations() {}

  /// Reads a toleration. A negative number of seconds means at once, as Kubernetes takes it.
  public static Toleration read(io.fabric8.kubernetes.api.model.Toleration stored) {
    Long seconds = stored.getTolerationSeconds();
    return new Toleration(
        NullDefaults.text(stored.getKey()),
        NullDefaults.text(stored.getOperator()),
        NullDefaults.text(stored.getValue()),
        NullDefaults.text(stored.getEffect()),
        seconds == null ? Toleration.FOR_EVER : Math.max(0, seconds));
  }

  /// Reads a taint.
  public static Taint read(io.fabric8.kubernetes.api.model.Taint stored) {
    return new Taint(
        NullDefaults.text(stored.getKey()),
        NullDefaults.text(stored.getValue()),
        NullDefaults.text(stored.getEffect()));
  }
}
