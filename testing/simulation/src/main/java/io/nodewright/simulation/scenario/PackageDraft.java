package io.nodewright.simulation.scenario;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.nodewright.api.v1alpha1.InterruptDefinition;
import io.nodewright.api.v1alpha1.PackageDefinition;
import io.nodewright.api.v1alpha1.UninstallSettings;
import io.nodewright.api.value.NullDefaults;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A builder for the package definitions in a NodeWright's spec.
public final class PackageDraft {

  private @Nullable String version;
  private @Nullable String image;
  private @Nullable String agentImage;
  private @Nullable InterruptDefinition interrupt;
  private @Nullable Map<String, String> dependsOn;
  private @Nullable Map<String, String> configMap;
  private @Nullable Map<String, InterruptDefinition> configInterrupts;
  private @Nullable List<EnvVar> env;
  private @Nullable String stageTimeout;
  private @Nullable UninstallSettings uninstall;

  private PackageDraft() {}

  public static PackageDraft of(String version, String image) {
    PackageDraft draft = new PackageDraft();
    draft.version = version;
    draft.image = image;
    return draft;
  }

  /// Starts from an existing definition.
  public static PackageDraft of(PackageDefinition from) {
    PackageDraft draft = new PackageDraft();
    draft.version = from.version();
    draft.image = from.image();
    draft.agentImage = from.agentImageOverride();
    draft.interrupt = from.interrupt();
    draft.dependsOn = from.dependsOn();
    draft.configMap = from.configMap();
    draft.configInterrupts = from.configInterrupts();
    draft.env = from.env();
    draft.stageTimeout = from.stageTimeout();
    draft.uninstall = from.uninstall();
    return draft;
  }

  public PackageDraft version(String text) {
    version = text;
    return this;
  }

  public PackageDraft image(String text) {
    image = text;
    return this;
  }

  public PackageDraft agentImage(String text) {
    agentImage = text;
    return this;
  }

  /// Sets the interrupt.
  ///
  /// @param type as in a spec; `service` restarts one unit
  public PackageDraft interrupt(String type) {
    interrupt = interruptOf(type, "unit");
    return this;
  }

  /// Sets the interrupt that follows a change of the keys that match a pattern. Its `service` type
  /// restarts a different unit from the package's own interrupt.
  public PackageDraft configInterrupt(String pattern, String type) {
    configInterrupts = new TreeMap<>(NullDefaults.map(configInterrupts));
    configInterrupts.put(pattern, interruptOf(type, "config-unit"));
    return this;
  }

  private static InterruptDefinition interruptOf(String type, String unit) {
    return new InterruptDefinition(type, type.equals("service") ? List.of(unit) : null);
  }

  /// Whether a key of `configInterrupts` matches a config key. Scenarios use `*` only as a prefix.
  public static boolean matches(String pattern, String key) {
    return pattern.startsWith("*") ? key.endsWith(pattern.substring(1)) : key.equals(pattern);
  }

  public PackageDraft configKey(String key, String text) {
    configMap = new TreeMap<>(NullDefaults.map(configMap));
    configMap.put(key, text);
    return this;
  }

  /// Removes a config key, and the `configInterrupts` entries that admission would then reject.
  public PackageDraft withoutConfigKey(String key) {
    Map<String, String> keys = new TreeMap<>(NullDefaults.map(configMap));
    keys.remove(key);
    Map<String, InterruptDefinition> interrupts = new TreeMap<>(NullDefaults.map(configInterrupts));
    interrupts
        .keySet()
        .removeIf(pattern -> keys.keySet().stream().noneMatch(each -> matches(pattern, each)));
    configMap = keys.isEmpty() ? null : keys;
    configInterrupts = interrupts.isEmpty() ? null : interrupts;
    return this;
  }

  /// Takes `configMap` and `configInterrupts` from another definition.
  public PackageDraft configOf(PackageDefinition other) {
    configMap = other.configMap();
    configInterrupts = other.configInterrupts();
    return this;
  }

  public PackageDraft dependsOn(UnaryOperator<Map<String, String>> change) {
    dependsOn = changed(dependsOn, change);
    return this;
  }

  /// Sets the package's only environment variable, `MODE`.
  public PackageDraft env(String value) {
    env = List.of(new EnvVar("MODE", value, null));
    return this;
  }

  public PackageDraft stageTimeout(String text) {
    stageTimeout = text;
    return this;
  }

  public PackageDraft uninstall(boolean enabled, boolean apply) {
    uninstall = new UninstallSettings(enabled, apply);
    return this;
  }

  public PackageDefinition definition() {
    return new PackageDefinition(
        null,
        version,
        image,
        null,
        agentImage,
        interrupt,
        dependsOn,
        configMap,
        configInterrupts,
        env,
        null,
        null,
        stageTimeout,
        uninstall);
  }

  private static @Nullable Map<String, String> changed(
      @Nullable Map<String, String> before, UnaryOperator<Map<String, String>> change) {
    Map<String, String> after =
        change.apply(before == null ? new TreeMap<>() : new TreeMap<>(before));
    return after.isEmpty() ? null : after;
  }
}
