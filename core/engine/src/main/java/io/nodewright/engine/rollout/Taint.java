package io.nodewright.engine.rollout;

/// A node taint.
///
/// @param value empty if it has none
/// @param effect `NoSchedule`, `PreferNoSchedule` or `NoExecute`
public record Taint(String key, String value, String effect) {

  /// `key=value:Effect`, for messages.
  public String shown() {
    return (value.isEmpty() ? key : key + "=" + value) + ":" + effect;
  }
}
