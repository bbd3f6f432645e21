package io.nodewright.operator.legacy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import org.jspecify.annotations.Nullable;

/// A legacy object as the informers cache it: metadata and overall status. The spec is not parsed,
/// so an invalid one cannot break the watch for the others.
@JsonIgnoreProperties(value = "spec", ignoreUnknown = true)
public abstract class LegacyObject extends CustomResource<Void, LegacyObject.RolloutStatus> {

  /// The only field of `status` that is cached.
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record RolloutStatus(@Nullable String status) {}

  @Group(Keys.LEGACY_GROUP)
  @Version(Keys.API_VERSION)
  public static final class Skyhook extends LegacyObject {}

  /// A DeploymentPolicy in the Skyhook API group.
  @Group(Keys.LEGACY_GROUP)
  @Version(Keys.API_VERSION)
  @Kind("DeploymentPolicy")
  @Plural("deploymentpolicies")
  public static final class Policy extends LegacyObject {}

  /// `status.status`; empty if no Skyhook operator ever reconciled the object.
  String rolloutStatus() {
    return getStatus() == null ? "" : NullDefaults.text(getStatus().status());
  }
}
