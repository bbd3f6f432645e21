package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.nodewright.api.Keys;
import org.jspecify.annotations.Nullable;

/// A NodeWright's `status.rollout`.
@LenientJson
public record RevisionStatus(
    @JsonPropertyDescription("Number of the revision in effect.") @Nullable Long revision,
    @JsonPropertyDescription("ID of that revision, which is the same in every cluster.")
        @Nullable String revisionID,
    @JsonPropertyDescription(
            "While the rollout waits for approval, the value of the annotation "
                + Keys.APPROVED
                + " that lets it continue.")
        @Nullable String pendingApproval) {}
