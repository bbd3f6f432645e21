package io.nodewright.api.admission;

import io.nodewright.api.internal.NullDefaults;
import java.util.List;

/// The referenced DeploymentPolicy must exist, and the NodeWright's name must fit into annotation
/// keys.
final class NameRules {

  /// The 63 characters of an annotation name, less 13 for the longest prefix, `drainBlocked_`.
  private static final int MAX_NAME_LENGTH = 50;

  private NameRules() {}

  static List<Violation> policyExists(NodeWrightWrite write) {
    String policy = NullDefaults.text(write.spec().deploymentPolicy());
    boolean newReference =
        write.creates() || !policy.equals(NullDefaults.text(write.specBefore().deploymentPolicy()));
    return newReference && !policy.isEmpty()
        ? switch (write.context().policies().apply(policy)) {
          case PRESENT -> List.of();
          case MISSING -> violation("deploymentPolicy \"%s\" not found", policy);
          // The lookup failed. Reject the write, because the policy might not exist.
          case UNKNOWN ->
              violation("deploymentPolicy \"%s\" could not be looked up; try again", policy);
        }
        : List.of();
  }

  private static List<Violation> violation(String message, String policy) {
    return List.of(new Violation("V22", "spec.deploymentPolicy", message.formatted(policy)));
  }

  static List<Violation> fitsIntoKeys(NodeWrightWrite write) {
    return write.creates() && !write.mirrored() && write.name().length() > MAX_NAME_LENGTH
        ? List.of(
            new Violation(
                "V28",
                "metadata.name",
                "metadata.name must be no more than %d characters; this one has %d"
                    .formatted(MAX_NAME_LENGTH, write.name().length())))
        : List.of();
  }
}
