package io.nodewright.simulation.scenario;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.InterruptDefinition;
import io.nodewright.api.v1alpha1.PackageDefinition;
import io.nodewright.api.v1alpha1.PackageDefinitionBuilder;
import io.nodewright.api.v1alpha1.RecheckSettings;
import io.nodewright.api.v1alpha1.UninstallSettings;
import io.nodewright.simulation.node.LibraryMark;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A builder for the package definitions in a NodeWright's spec.
public final class PackageDraft {

  private final PackageDefinitionBuilder builder;

  private PackageDraft(PackageDefinitionBuilder builder) {
    this.builder = builder;
  }

  public static PackageDraft of(String version, String image) {
    return new PackageDraft(PackageDefinitionBuilder.builder().version(version).image(image));
  }

  public static PackageDraft of(PackageDefinition from) {
    return new PackageDraft(from.toBuilder());
  }

  public PackageDraft version(String text) {
    builder.version(text);
    return this;
  }

  public PackageDraft image(String text) {
    builder.image(text);
    return this;
  }

  public PackageDraft agentImage(String text) {
    builder.agentImageOverride(text);
    return this;
  }

  /// Sets the interrupt.
  ///
  /// @param type as in a spec; `service` restarts one unit
  public PackageDraft interrupt(String type) {
    builder.interrupt(interruptOf(type, "unit"));
    return this;
  }

  /// Sets an interrupt that restarts this service.
  public PackageDraft restarting(String service) {
    builder.interrupt(interruptOf("service", service));
    return this;
  }

  /// Adds a `configInterrupts` entry. The type `service` restarts a different systemd unit from the
  /// one that [#interrupt] uses.
  public PackageDraft configInterrupt(String pattern, String type) {
    builder.configInterrupts(
        with(builder.configInterrupts(), pattern, interruptOf(type, "config-unit")));
    return this;
  }

  /// Sets `when: Required` on the interrupt, if there is one.
  public PackageDraft optionalInterrupt() {
    InterruptDefinition own = builder.interrupt();
    builder.interrupt(own == null ? null : optional(own));
    return this;
  }

  /// Sets `when: Required` on all `configInterrupts`.
  public PackageDraft optionalConfigInterrupts() {
    NullDefaults.map(builder.configInterrupts())
        .forEach(
            (key, each) ->
                builder.configInterrupts(with(builder.configInterrupts(), key, optional(each))));
    return this;
  }

  private static InterruptDefinition optional(InterruptDefinition from) {
    return new InterruptDefinition(from.type(), from.services(), "Required");
  }

  public PackageDraft recheck(String every, String onDrift) {
    builder.recheck(new RecheckSettings(every, onDrift));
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
    builder.configMap(with(builder.configMap(), key, text));
    return this;
  }

  /// Removes a config key, and the `configInterrupts` entries that then match no key.
  public PackageDraft withoutConfigKey(String key) {
    Map<String, String> keys = new TreeMap<>(NullDefaults.map(builder.configMap()));
    keys.remove(key);
    Map<String, InterruptDefinition> interrupts =
        new TreeMap<>(NullDefaults.map(builder.configInterrupts()));
    interrupts
        .keySet()
        .removeIf(pattern -> keys.keySet().stream().noneMatch(each -> matches(pattern, each)));
    builder.configMap(keys.isEmpty() ? null : keys);
    builder.configInterrupts(interrupts.isEmpty() ? null : interrupts);
    return this;
  }

  /// Takes `configMap` and `configInterrupts` from another definition.
  public PackageDraft configOf(PackageDefinition other) {
    builder.configMap(other.configMap()).configInterrupts(other.configInterrupts());
    return this;
  }

  public PackageDraft dependsOn(UnaryOperator<Map<String, String>> change) {
    Map<String, String> after = change.apply(new TreeMap<>(NullDefaults.map(builder.dependsOn())));
    builder.dependsOn(after.isEmpty() ? null : after);
    return this;
  }

  /// Sets the package's only environment variable, `MODE`.
  public PackageDraft env(String value) {
    builder.env(List.of(new EnvVar("MODE", value, null)));
    return this;
  }

  public PackageDraft fromLibrary() {
    builder.gracefulShutdown(LibraryMark.GRACE.toSeconds() + "s");
    return this;
  }

  public PackageDraft stageTimeout(String text) {
    builder.stageTimeout(text);
    return this;
  }

  public PackageDraft uninstall(boolean enabled, boolean apply) {
    builder.uninstall(new UninstallSettings(enabled, apply));
    return this;
  }

  public PackageDefinition definition() {
    return builder.build();
  }

  private static <V> Map<String, V> with(@Nullable Map<String, V> before, String key, V value) {
    Map<String, V> after = new TreeMap<>(NullDefaults.map(before));
    after.put(key, value);
    return after;
  }
}
