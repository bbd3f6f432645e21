package io.nodewright.engine.snapshot;

import io.nodewright.engine.drain.DrainSettings;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.revision.RolloutSettings;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.ResetOnCompletion;
import io.nodewright.engine.rollout.Toleration;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The decoded `spec` of a NodeWright, with its defaults applied.
///
/// @param nodeSelector an empty one matches every node
/// @param budget `interruptionBudget`; [Budget.Unset] if there is none
/// @param deploymentPolicy the name of the policy that replaces the budget; empty for none
/// @param resetOnCompletion overrides the policy's `resetBatchStateOnCompletion`
/// @param priority lower runs first
/// @param serial whether a node runs only one package at a time
/// @param protectedPods `podNonInterruptLabels`; an empty selector protects no pod
/// @param runtimeRequired whether the runtime-required taint stays until this NodeWright is
///   complete
/// @param cordonAfter whether nodes are cordoned when that taint is removed
/// @param packages by name
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record NodeWrightSpec(
    LabelSelector nodeSelector,
    Budget budget,
    String deploymentPolicy,
    ResetOnCompletion resetOnCompletion,
    int priority,
    Sequencing sequencing,
    boolean serial,
    LabelSelector protectedPods,
    DrainSettings drain,
    List<Toleration> additionalTolerations,
    boolean runtimeRequired,
    boolean autoTaintNewNodes,
    boolean cordonAfter,
    SortedMap<String, PackageSpec> packages,
    RolloutSettings rollout) {
  /// A spec without `rollout`.
  public NodeWrightSpec(
      LabelSelector nodeSelector,
      Budget budget,
      String deploymentPolicy,
      ResetOnCompletion resetOnCompletion,
      int priority,
      Sequencing sequencing,
      boolean serial,
      LabelSelector protectedPods,
      DrainSettings drain,
      List<Toleration> additionalTolerations,
      boolean runtimeRequired,
      boolean autoTaintNewNodes,
      boolean cordonAfter,
      SortedMap<String, PackageSpec> packages) {
    this(
        nodeSelector,
        budget,
        deploymentPolicy,
        resetOnCompletion,
        priority,
        sequencing,
        serial,
        protectedPods,
        drain,
        additionalTolerations,
        runtimeRequired,
        autoTaintNewNodes,
        cordonAfter,
        packages,
        RolloutSettings.DEFAULTS);
  }

  public NodeWrightSpec {
    additionalTolerations = List.copyOf(additionalTolerations);
    packages = Collections.unmodifiableSortedMap(new TreeMap<>(packages));
  }

  public NodeWrightSpecBuilder toBuilder() {
    return NodeWrightSpecBuilder.builder(this);
  }
}
