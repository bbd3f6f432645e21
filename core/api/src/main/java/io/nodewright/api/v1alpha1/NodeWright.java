package io.nodewright.api.v1alpha1;

import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.nodewright.api.Keys;
import org.jspecify.annotations.Nullable;

/// The custom resource that declares which packages to install on which nodes.
@Group(Keys.GROUP)
@Version(Keys.API_VERSION)
@LenientJson
public class NodeWright extends CustomResource<NodeWrightSpec, NodeWrightStatus>
    implements Cloneable {

  /// A shallow copy. It is much cheaper than a new instance, whose constructor reads the class's
  /// annotations by reflection.
  public NodeWright copy() {
    try {
      return (NodeWright) clone();
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("it is Cloneable", e);
    }
  }

  /// Leaves the spec null by default, because it is optional.
  @Override
  protected @Nullable NodeWrightSpec initSpec() {
    return null;
  }

  @Override
  protected @Nullable NodeWrightStatus initStatus() {
    return null;
  }
}
