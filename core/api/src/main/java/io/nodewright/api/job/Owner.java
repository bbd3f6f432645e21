package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.nodewright.api.Keys;
import java.util.Optional;

/// The NodeWright that owns the Jobs and ConfigMaps created for it.
public record Owner(String name, String uid) {

  private static final String KIND = "NodeWright";

  /// A controller owner reference to this NodeWright.
  public OwnerReference reference() {
    return new OwnerReferenceBuilder()
        .withApiVersion(Keys.GROUP_VERSION)
        .withKind(KIND)
        .withName(name)
        .withUid(uid)
        .withController(true)
        .withBlockOwnerDeletion(true)
        .build();
  }

  /// Classifies an object by its controller, relative to this NodeWright.
  public Claim claimOn(HasMetadata object) {
    Optional<OwnerReference> controller = OwnerReferences.controller(object.getMetadata());
    if (controller.isEmpty()) {
      return Claim.NOBODYS;
    }
    OwnerReference other = controller.get();
    if (uid.equals(other.getUid())) {
      return Claim.OURS;
    }
    return KIND.equals(other.getKind()) && name.equals(other.getName())
        ? Claim.OUR_PREDECESSORS
        : Claim.FOREIGN;
  }

  /// Whether this NodeWright can use the object's name, now or after garbage collection: the object
  /// belongs to this NodeWright or to a deleted one of the same name.
  public boolean mayHave(HasMetadata object) {
    return switch (claimOn(object)) {
      case OURS, OUR_PREDECESSORS -> true;
      case NOBODYS, FOREIGN -> false;
    };
  }

  /// Who controls an existing object whose name the operator wants to use.
  public enum Claim {
    /// This NodeWright controls the object.
    OURS,
    /// A deleted NodeWright of the same name controls the object. Garbage collection will remove
    /// it.
    OUR_PREDECESSORS,
    /// The object has no controller.
    NOBODYS,
    /// Something else controls the object.
    FOREIGN
  }
}
