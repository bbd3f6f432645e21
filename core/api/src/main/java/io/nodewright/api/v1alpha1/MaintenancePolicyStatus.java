package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The `status` of a MaintenancePolicy. The operator always replaces it as a whole.
@LenientJson
public record MaintenancePolicyStatus(
    @JsonPropertyDescription("Nodes that the policy selects.") @Nullable Integer selectedNodes,
    @JsonPropertyDescription(
            "Selected nodes that are cordoned, NotReady, being removed or holding a slot.")
        @Nullable Integer unavailableNodes,
    @JsonPropertyDescription("spec.maxUnavailable as a number of nodes.")
        @Nullable Integer maxUnavailable,
    @JsonPropertyDescription("When the next window opens. Omitted while one is open.")
        @Nullable String nextWindow,
    @JsonPropertyDescription("The first few slots, for display.") @Nullable String slotSummary,
    @JsonPropertyDescription("Slots by node name.") @Nullable Map<String, SlotStatus> slots,
    @JsonPropertyDescription(
            "Sequence number of each NodeWright's latest claim. The lowest is served next.")
        @Nullable Map<String, Long> turns,
    @JsonPropertyDescription("Conditions, by type.") @Nullable List<Condition> conditions,
    @JsonPropertyDescription("When the next three windows open.")
        @Nullable List<String> nextOpenings) {

  /// A status without `nextOpenings`.
  public MaintenancePolicyStatus(
      @Nullable Integer selectedNodes,
      @Nullable Integer unavailableNodes,
      @Nullable Integer maxUnavailable,
      @Nullable String nextWindow,
      @Nullable String slotSummary,
      @Nullable Map<String, SlotStatus> slots,
      @Nullable Map<String, Long> turns,
      @Nullable List<Condition> conditions) {
    this(
        selectedNodes,
        unavailableNodes,
        maxUnavailable,
        nextWindow,
        slotSummary,
        slots,
        turns,
        conditions,
        null);
  }

  /// A value of `status.slots`.
  @LenientJson
  public record SlotStatus(
      @JsonPropertyDescription("The NodeWright that used the slot last.")
          @Nullable String nodeWright,
      @JsonPropertyDescription("Claimed, Working, Revoked, Unhealthy, Soaking or Missing.")
          @Nullable String phase,
      @JsonPropertyDescription("When the phase began.") @Nullable String since,
      @JsonPropertyDescription("Whether stages have run, so that the node must prove healthy.")
          @Nullable Boolean disrupted,
      @JsonPropertyDescription("Why the node is unhealthy.") @Nullable String message,
      @JsonPropertyDescription("The node's value of spec.topology.key.") @Nullable String domain,
      @JsonPropertyDescription("Whether the node is part of the control plane.")
          @Nullable Boolean controlPlane) {

    /// A slot without `domain` and `controlPlane`.
    public SlotStatus(
        @Nullable String nodeWright,
        @Nullable String phase,
        @Nullable String since,
        @Nullable Boolean disrupted,
        @Nullable String message) {
      this(nodeWright, phase, since, disrupted, message, null, null);
    }
  }
}
