package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.nodewright.api.Keys;
import java.util.Optional;

/// The NodeWright that owns what we create.
///
/// @param name its name
/// @param uid its UID
public record Owner(String name, String uid) {

  private static final String KIND = "NodeWright";

  /// The reference that an object of ours carries.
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

  /// Whose an object is, seen from this owner.
  public Claim claimOn(HasMetadata object) {
    Optional<OwnerReference> controller = Owners.controller(object.getMetadata());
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

  /// Whether the name of the object is for us, now or once it is gone: not somebody else's.
  public boolean mayHave(HasMetadata object) {
    return switch (claimOn(object)) {
      case OURS, OUR_PREDECESSORS -> true;
      case NOBODYS, FOREIGN -> false;
    };
  }

  /// Whose an object under a name of ours is.
  public enum Claim {
    /// This NodeWright's.
    OURS,
    /// A deleted NodeWright's of the same name: it goes by and by.
    OUR_PREDECESSORS,
    /// It has no controller.
    NOBODYS,
    /// Somebody else's.
    FOREIGN
  }
}
