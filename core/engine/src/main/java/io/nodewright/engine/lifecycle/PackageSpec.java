package io.nodewright.engine.lifecycle;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// A package as the spec wants it, decoded.
///
/// @param ref name and version
/// @param image the bare repository
/// @param containerSha the pinned digest; empty when none is pinned
/// @param agentImageOverride full agent image of this package; empty for the operator's
/// @param interrupt the package's own interrupt
/// @param dependsOn versions by package name that must be complete first on the node
/// @param configMap config files by key
/// @param configInterrupts interrupts by configMap key or `*` glob
/// @param env environment in spec order
/// @param resources requests and limits
/// @param gracefulShutdown grace of the package's Pods
/// @param stageTimeout bound of one attempt of a stage; zero means none
/// @param uninstallEnabled whether the package ships uninstall scripts
/// @param uninstallApply whether its uninstall is asked for
/// @param checksum of `configMap`; derived by the other constructor, because every node compares it
public record PackageSpec(
    PackageRef ref,
    String image,
    String containerSha,
    String agentImageOverride,
    Interrupt interrupt,
    SortedMap<String, String> dependsOn,
    SortedMap<String, String> configMap,
    SortedMap<String, Interrupt.Of> configInterrupts,
    List<EnvEntry> env,
    Resources resources,
    Limit gracefulShutdown,
    Limit stageTimeout,
    boolean uninstallEnabled,
    boolean uninstallApply,
    ConfigChecksum checksum) {

  /// More changed keys than this are recorded as their patterns.
  private static final int MAX_CHANGED_KEYS = 16;

  /// Derives the checksum.
  public PackageSpec(
      PackageRef ref,
      String image,
      String containerSha,
      String agentImageOverride,
      Interrupt interrupt,
      SortedMap<String, String> dependsOn,
      SortedMap<String, String> configMap,
      SortedMap<String, Interrupt.Of> configInterrupts,
      List<EnvEntry> env,
      Resources resources,
      Limit gracefulShutdown,
      Limit stageTimeout,
      boolean uninstallEnabled,
      boolean uninstallApply) {
    this(
        ref,
        image,
        containerSha,
        agentImageOverride,
        interrupt,
        dependsOn,
        configMap,
        configInterrupts,
        env,
        resources,
        gracefulShutdown,
        stageTimeout,
        uninstallEnabled,
        uninstallApply,
        ConfigChecksum.of(configMap, configInterrupts.keySet()));
  }

  /// Copies the collections.
  public PackageSpec {
    dependsOn = Collections.unmodifiableSortedMap(new TreeMap<>(dependsOn));
    configMap = Collections.unmodifiableSortedMap(new TreeMap<>(configMap));
    configInterrupts = Collections.unmodifiableSortedMap(new TreeMap<>(configInterrupts));
    env = List.copyOf(env);
  }

  /// The package's name.
  public String name() {
    return ref.name();
  }

  /// The image that the kubelet pulls: by digest when one is pinned, else by version, in which `+`
  /// cannot stand.
  public String pulledImage() {
    return containerSha.isEmpty()
        ? image + ":" + ref.version().replace('+', '-')
        : image + "@" + containerSha;
  }

  /// The agent image of this package.
  public String agentImage(String operatorAgentImage) {
    return agentImageOverride.isEmpty() ? operatorAgentImage : agentImageOverride;
  }

  /// This package with other config data.
  public PackageSpec withConfigMap(SortedMap<String, String> data) {
    return new PackageSpec(
        ref,
        image,
        containerSha,
        agentImageOverride,
        interrupt,
        dependsOn,
        data,
        configInterrupts,
        env,
        resources,
        gracefulShutdown,
        stageTimeout,
        uninstallEnabled,
        uninstallApply);
  }

  /// This package at a version that a node has.
  public PackageSpec at(InstalledVersion other) {
    return new PackageSpec(
        new PackageRef(name(), other.version()),
        other.image().isEmpty() ? image : other.image(),
        other.containerSha(),
        agentImageOverride,
        interrupt,
        dependsOn,
        configMap,
        configInterrupts,
        env,
        resources,
        gracefulShutdown,
        stageTimeout,
        uninstallEnabled,
        uninstallApply,
        checksum);
  }

  /// Those of the config keys that have an interrupt. Many keys are replaced by the patterns that
  /// match them, which select the same interrupts.
  public SortedSet<String> interrupting(Collection<String> keys) {
    SortedSet<String> matched = new TreeSet<>();
    SortedSet<String> patterns = new TreeSet<>();
    for (String pattern : configInterrupts.keySet()) {
      for (String key : keys) {
        if (ConfigKeyPattern.matches(pattern, key)) {
          matched.add(key);
          patterns.add(pattern);
        }
      }
    }
    return matched.size() > MAX_CHANGED_KEYS ? patterns : matched;
  }
}
