package io.nodewright.api.v1alpha1;

import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import io.nodewright.api.Keys;
import org.jspecify.annotations.Nullable;

/// The custom resource that divides nodes into compartments and sets how each rolls out. It has no
/// status.
@Group(Keys.GROUP)
@Version(Keys.API_VERSION)
@Plural("deploymentpolicies")
@LenientJson
public class DeploymentPolicy extends CustomResource<DeploymentPolicySpec, Void> {

  /// Leaves the spec null by default, because it is optional.
  @Override
  protected @Nullable DeploymentPolicySpec initSpec() {
    return null;
  }

  @Override
  protected @Nullable Void initStatus() {
    return null;
  }
}
