package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Min;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Toleration;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The `spec` of a NodeWright. Every field is optional.
@LenientJson
@RecordBuilder
@RecordBuilder.Options(enableWither = false)
public record NodeWrightSpec(
    @JsonPropertyDescription("Selects the nodes to manage. An empty selector matches every node.")
        @Nullable LabelSelector nodeSelectors,
    @JsonPropertyDescription(
            "How many nodes may be in progress at once. Set either count or percent. Defaults"
                + " to all selected nodes.")
        @Nullable InterruptionBudget interruptionBudget,
    @JsonPropertyDescription(
            "Name of an existing DeploymentPolicy. Cannot be combined with"
                + " interruptionBudget.")
        @Nullable String deploymentPolicy,
    @JsonPropertyDescription("Overrides settings of the DeploymentPolicy for this NodeWright.")
        @Nullable DeploymentPolicyOptions deploymentPolicyOptions,
    @JsonPropertyDescription(
            "Position among the NodeWrights on a node. Lower values run first; ties are"
                + " ordered by name.")
        @Min(1)
        @Default("200")
        @Nullable Integer priority,
    @JsonPropertyDescription(
            "When later NodeWrights may start: on each node as it completes this one (node),"
                + " or after all selected nodes have (all).")
        @Default("node")
        @Nullable String sequencing,
    @JsonPropertyDescription(
            "Run one package at a time on each node. Does not limit the number of nodes.")
        @Default("false")
        @Nullable Boolean serial,
    @JsonPropertyDescription(
            "Selects pods that are never evicted. A drain waits for them to finish, with no"
                + " timeout. An empty selector matches no pods.")
        @Nullable LabelSelector podNonInterruptLabels,
    @JsonPropertyDescription("How nodes are drained before interrupts.")
        @Nullable DrainConfig drainConfig,
    @JsonPropertyDescription(
            "Extra tolerations for package pods. Nodes with a taint that is not tolerated are"
                + " blocked.")
        @Nullable List<Toleration> additionalTolerations,
    @JsonPropertyDescription(
            "Keep the runtime-required taint on each node until this NodeWright is complete"
                + " there.")
        @Default("false")
        @Nullable Boolean runtimeRequired,
    @JsonPropertyDescription(
            "Add the runtime-required taint to nodes that no NodeWright has managed yet."
                + " Requires runtimeRequired.")
        @Default("false")
        @Nullable Boolean autoTaintNewNodes,
    @JsonPropertyDescription(
            "Cordon each node when its runtime-required taint is removed. Requires"
                + " runtimeRequired.")
        @Default("false")
        @Nullable Boolean runtimeRequiredCordonAfter,
    @JsonPropertyDescription("Packages to install, keyed by name.")
        @Nullable Map<String, PackageDefinition> packages,
    @JsonPropertyDescription("Approvals, rollback and revision history.")
        @Nullable RolloutOptions rollout) {
  /// A spec without `rollout`.
  public NodeWrightSpec(
      @Nullable LabelSelector nodeSelectors,
      @Nullable InterruptionBudget interruptionBudget,
      @Nullable String deploymentPolicy,
      @Nullable DeploymentPolicyOptions deploymentPolicyOptions,
      @Nullable Integer priority,
      @Nullable String sequencing,
      @Nullable Boolean serial,
      @Nullable LabelSelector podNonInterruptLabels,
      @Nullable DrainConfig drainConfig,
      @Nullable List<Toleration> additionalTolerations,
      @Nullable Boolean runtimeRequired,
      @Nullable Boolean autoTaintNewNodes,
      @Nullable Boolean runtimeRequiredCordonAfter,
      @Nullable Map<String, PackageDefinition> packages) {
    this(
        nodeSelectors,
        interruptionBudget,
        deploymentPolicy,
        deploymentPolicyOptions,
        priority,
        sequencing,
        serial,
        podNonInterruptLabels,
        drainConfig,
        additionalTolerations,
        runtimeRequired,
        autoTaintNewNodes,
        runtimeRequiredCordonAfter,
        packages,
        null);
  }

  public NodeWrightSpecBuilder toBuilder() {
    return NodeWrightSpecBuilder.builder(this);
  }
}
