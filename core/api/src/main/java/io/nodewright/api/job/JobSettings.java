package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.nodewright.engine.rollout.Taint;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.stream.Stream;

/// What an operator's settings say about the Jobs and ConfigMaps that it writes.
///
/// @param namespace where they live
/// @param agentImage default agent
/// @param copyDirRoot host directory that packages are copied to
/// @param agentLogRoot host directory of the agent's logs
/// @param imagePullSecret the pull Secrets of package Pods, separated by commas; empty for none
/// @param interruptMemory memory of an interrupt's container, a quantity as written
/// @param runtimeRequiredTaint the configured taint
/// @param legacyEnabled whether the older group's taint is tolerated too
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

  /// The pull Secrets, as a Pod refers to them.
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
