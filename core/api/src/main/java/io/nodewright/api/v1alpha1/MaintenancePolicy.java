package io.nodewright.api.v1alpha1;

import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import io.nodewright.api.Keys;
import org.jspecify.annotations.Nullable;

/// Limits the disruptive work of all NodeWrights on the nodes that it selects.
@Group(Keys.GROUP)
@Version(Keys.API_VERSION)
@Plural("maintenancepolicies")
@LenientJson
public class MaintenancePolicy
    extends CustomResource<MaintenancePolicySpec, MaintenancePolicyStatus> {
  @Override
  protected @Nullable MaintenancePolicySpec initSpec() {
    return null;
  }

  @Override
  protected @Nullable MaintenancePolicyStatus initStatus() {
    return null;
  }
}
