package io.nodewright.simulation.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.job.PackageIdentity;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The package and stage that a Pod runs, read from its annotation and its containers' environment.
///
/// @param nodeWrightUid empty if unknown
/// @param generation the NodeWright's generation; 0 if unknown
/// @param resourceId the value of `SKYHOOK_RESOURCE_ID`; empty if it is not set
/// @param alwaysRun whether the agent runs the steps that it has marked as done
record StageIdentity(
    PackageIdentity packaged,
    String nodeWrightUid,
    long generation,
    String resourceId,
    boolean alwaysRun) {

  private static final String RESOURCE_ID = "SKYHOOK_RESOURCE_ID";
  private static final String ALWAYS_RUN = "OVERLAY_ALWAYS_RUN_STEP";
  private static final Pattern OWNER =
      Pattern.compile("-(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})-(\\d+)[-_]");

  static Optional<StageIdentity> of(Pod pod) {
    return PackageIdentity.parse(
            NullDefaults.map(pod.getMetadata().getAnnotations()).get(Keys.PACKAGE))
        .map(
            packaged ->
                of(
                    packaged,
                    variable(pod, RESOURCE_ID),
                    variable(pod, ALWAYS_RUN).equals(Keys.TRUE)));
  }

  /// Parses a resource ID, `<nodewright>-<uid>-<generation>_<package>_<version>`. An interrupt's ID
  /// may have an extra `-<suffix>` after the generation.
  private static StageIdentity of(PackageIdentity packaged, String resourceId, boolean alwaysRun) {
    Matcher owner = OWNER.matcher(resourceId);
    return owner.find()
        ? new StageIdentity(
            packaged, owner.group(1), Long.parseLong(owner.group(2)), resourceId, alwaysRun)
        : new StageIdentity(packaged, "", 0, resourceId, alwaysRun);
  }

  private static String variable(Pod pod, String name) {
    for (Container container : NullDefaults.list(pod.getSpec().getInitContainers())) {
      for (EnvVar each : NullDefaults.list(container.getEnv())) {
        if (name.equals(each.getName())) {
          return NullDefaults.text(each.getValue());
        }
      }
    }
    return "";
  }
}
