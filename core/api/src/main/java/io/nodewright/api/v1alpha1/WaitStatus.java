package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/// An item of a NodeWright's `status.waits`.
@LenientJson
public record WaitStatus(
    @JsonPropertyDescription("Wait reason, such as Paused or DrainBlocked.")
        @Nullable String reason,
    @JsonPropertyDescription("First node, by name, that has this reason.") @Nullable String node,
    @JsonPropertyDescription("Package that waits on that node. Omitted if the whole node waits.")
        @Nullable String packageName,
    @JsonPropertyDescription("When the wait or its cause began.") @Nullable String since,
    @JsonPropertyDescription("Cause of that node's wait.") @Nullable String message,
    @JsonPropertyDescription("What ends the wait. Omitted if it ends by itself.")
        @Nullable String remedy,
    @JsonPropertyDescription("Number of nodes for which this is the most severe reason.")
        @Nullable Integer nodeCount) {}
