package io.nodewright.engine.rollout;

/// A Kubernetes toleration.
///
/// @param key empty, with `Exists`, to match every key
/// @param operator `Exists` or `Equal`; empty means `Equal`
/// @param effect empty to match every effect
/// @param seconds how long `NoExecute` is tolerated; negative for no limit
public record Toleration(String key, String operator, String value, String effect, long seconds) {

  /// The value of [#seconds] for no time limit.
  public static final long FOR_EVER = -1;

  /// Whether the toleration matches the taint, by Kubernetes' rules.
  public boolean tolerates(Taint taint) {
    if (!effect.isEmpty() && !effect.equals(taint.effect())) {
      return false;
    }
    if (!key.isEmpty() && !key.equals(taint.key())) {
      return false;
    }
    return switch (operator) {
      case "Exists" -> true;
      case "", "Equal" -> !key.isEmpty() && value.equals(taint.value());
      default -> false;
    };
  }
}
