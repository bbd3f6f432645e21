package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Min;
import io.fabric8.kubernetes.api.model.Condition;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The `status` of a NodeWright. The operator always replaces it as a whole.
@LenientJson
@RecordBuilder
@RecordBuilder.Options(enableWither = false)
public record NodeWrightStatus(
    @JsonPropertyDescription("Overall status of the rollout.") @Nullable String status,
    @JsonPropertyDescription("Last generation that completed. Omitted once a later one stalls.")
        @Min(0)
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Status of each node.") @Nullable Map<String, String> nodeStatus,
    @JsonPropertyDescription("Package state, keyed by node and then by package|version.")
        @Nullable Map<String, Map<String, PackageStatus>> nodeState,
    @JsonPropertyDescription("Nodes in progress or erroring.") @Default("0")
        @Nullable Integer nodesInProgress,
    @JsonPropertyDescription("Completed and selected nodes, such as 3/10.") @Default("0/0")
        @Nullable String completeNodes,
    @JsonPropertyDescription("Packages with their versions.") @Nullable String packageList,
    @JsonPropertyDescription("Conditions, by type.") @Nullable List<Condition> conditions,
    @JsonPropertyDescription("Admission time of each node that is admitted and not yet complete.")
        @Nullable Map<String, String> nodePriority,
    @JsonPropertyDescription("How many nodes have left nodePriority since ordering last restarted.")
        @Nullable Integer nodeOrderOffset,
    @JsonPropertyDescription(
            "SKYHOOK_NODE_ORDER of each admitted node; provisional until its first Job starts.")
        @Nullable Map<String, Integer> nodeOrder,
    @JsonPropertyDescription("Last observed boot ID of each node.")
        @Nullable Map<String, String> nodeBootIds,
    @JsonPropertyDescription("Changed configMap keys that are still rolling out, by package.")
        @Nullable Map<String, List<String>> configUpdates,
    @JsonPropertyDescription("Progress of each compartment.")
        @Nullable Map<String, CompartmentStatus> compartmentStatuses,
    @JsonPropertyDescription(
            "Why nodes are held: one entry for each reason that is not routine, most severe first.")
        @Nullable List<WaitStatus> waits,
    @JsonPropertyDescription("The revision in effect, and any approval that it waits for.")
        @Nullable RevisionStatus rollout) {

  /// A status without `waits` and `rollout`.
  public NodeWrightStatus(
      @Nullable String status,
      @Nullable Long observedGeneration,
      @Nullable Map<String, String> nodeStatus,
      @Nullable Map<String, Map<String, PackageStatus>> nodeState,
      @Nullable Integer nodesInProgress,
      @Nullable String completeNodes,
      @Nullable String packageList,
      @Nullable List<Condition> conditions,
      @Nullable Map<String, String> nodePriority,
      @Nullable Integer nodeOrderOffset,
      @Nullable Map<String, Integer> nodeOrder,
      @Nullable Map<String, String> nodeBootIds,
      @Nullable Map<String, List<String>> configUpdates,
      @Nullable Map<String, CompartmentStatus> compartmentStatuses) {
    this(
        status,
        observedGeneration,
        nodeStatus,
        nodeState,
        nodesInProgress,
        completeNodes,
        packageList,
        conditions,
        nodePriority,
        nodeOrderOffset,
        nodeOrder,
        nodeBootIds,
        configUpdates,
        compartmentStatuses,
        null,
        null);
  }

  public NodeWrightStatusBuilder toBuilder() {
    return NodeWrightStatusBuilder.builder(this);
  }
}
