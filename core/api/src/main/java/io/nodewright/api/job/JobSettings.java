package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.nodewright.engine.rollout.Taint;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.stream.Stream;

/// The operator settings that Jobs and ConfigMaps are built from.
///
/// @param namespace where they are created
/// @param agentImage the agent image for packages that do not override it
/// @param copyDirRoot host directory that packages are copied to
/// @param imagePullSecret the pull Secrets of package Pods, separated by commas; empty for none
/// @param interruptMemory memory of an interrupt's container, as a Kubernetes quantity
/// @param legacyEnabled whether Skyhook's runtime-required taint is also tolerated
/// @param priorityClassName PriorityClass of stage and interrupt pods; empty for none
/// @param pullPolicy pull policy of the package and agent images in stage pods
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record JobSettings(
    String namespace,
    String agentImage,
    String copyDirRoot,
    String agentLogRoot,
    String imagePullSecret,
    String interruptMemory,
    Taint runtimeRequiredTaint,
    boolean legacyEnabled,
    String priorityClassName,
    String pullPolicy) {

  /// Settings with no PriorityClass and the pull policy `Always`.
  public JobSettings(
      String namespace,
      String agentImage,
      String copyDirRoot,
      String agentLogRoot,
      String imagePullSecret,
      String interruptMemory,
      Taint runtimeRequiredTaint,
      boolean legacyEnabled) {
    this(
        namespace,
        agentImage,
        copyDirRoot,
        agentLogRoot,
        imagePullSecret,
        interruptMemory,
        runtimeRequiredTaint,
        legacyEnabled,
        "",
        "Always");
  }

  List<LocalObjectReference> pullSecrets() {
    return Stream.of(imagePullSecret.split(",", -1))
        .filter(name -> !name.isEmpty())
        .map(LocalObjectReference::new)
        .toList();
  }

  public JobSettingsBuilder toBuilder() {
    return JobSettingsBuilder.builder(this);
  }
}
