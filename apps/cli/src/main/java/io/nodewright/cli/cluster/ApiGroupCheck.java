package io.nodewright.cli.cluster;

import io.nodewright.api.Keys;
import io.nodewright.cli.console.Failure;
import tools.jackson.databind.JsonNode;

/// Checks that the cluster serves the NodeWright API group.
public final class ApiGroupCheck {

  private ApiGroupCheck() {}

  /// Runs the check.
  ///
  /// @throws Failure if the API group is not served or the cluster is unreachable
  public static void check(ApiClient api) {
    boolean ours = false;
    boolean legacy = false;
    for (JsonNode group : api.json("/apis").path("groups")) {
      String name = group.path("name").stringValue("");
      ours |= name.equals(Keys.GROUP);
      legacy |= name.equals(Keys.LEGACY_GROUP);
    }
    if (ours) {
      return;
    }
    throw new Failure(
        legacy
            ? "this cluster serves "
                + Keys.LEGACY_GROUP
                + " but not "
                + Keys.GROUP
                + "; upgrade the operator to a NodeWright-capable version to use this CLI"
            : "this cluster does not serve "
                + Keys.GROUP
                + "; is the NodeWright operator installed?");
  }
}
