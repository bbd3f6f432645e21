package io.nodewright.api.admission;

import io.nodewright.api.value.NullDefaults;
import java.util.List;

/// The referenced DeploymentPolicy must exist, and the NodeWright's name must fit into annotation
/// keys.
final class ResourceNameRules {

  /// An annotation name has at most 63 characters, and the longest prefix, `drainBlocked_`, takes
  /// 13.
  private static final int LONGEST_NAME = 50;

  private ResourceNameRules() {}

  static List<Violation> policyExists(NodeWrightWrite write) {
    String policy = NullDefaults.text(write.spec().deploymentPolicy());
    boolean judged =
        write.creates() || !policy.equals(NullDefaults.text(write.specBefore().deploymentPolicy()));
    return judged && !policy.isEmpty()
        ? switch (write.around().policies().apply(policy)) {
          case PRESENT -> List.of();
          case MISSING -> refusal("deploymentPolicy \"%s\" not found", policy);
          // Fail closed, because the policy may not exist.
          case UNKNOWN ->
              refusal("deploymentPolicy \"%s\" could not be looked up; try again", policy);
        }
        : List.of();
  }

  private static List<Violation> refusal(String message, String policy) {
    return List.of(new Violation("V22", "spec.deploymentPolicy", message.formatted(policy)));
  }

  static List<Violation> fitsIntoKeys(NodeWrightWrite write) {
    return write.creates() && !write.mirrored() && write.name().length() > LONGEST_NAME
        ? List.of(
            new Violation(
                "V28",
                "metadata.name",
                "metadata.name must be no more than %d characters; this one has %d"
                    .formatted(LONGEST_NAME, write.name().length())))
        : List.of();
  }
}
