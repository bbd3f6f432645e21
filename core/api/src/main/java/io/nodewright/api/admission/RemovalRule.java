package io.nodewright.api.admission;

import io.nodewright.engine.lifecycle.PackageSpec;
import java.util.ArrayList;
import java.util.List;

/// A package with `uninstall.enabled` may be removed from the spec only after it is uninstalled
/// from all nodes, because its definition is needed to uninstall it.
final class RemovalRule implements NodeWrightRule {

  @Override
  public List<Violation> violations(NodeWrightWrite write) {
    List<Violation> found = new ArrayList<>();
    for (PackageSpec old : write.packagesBefore().values()) {
      List<String> nodes = write.context().recorded().nodesWith(old.name());
      if (old.uninstallEnabled()
          && !write.packagesAfter().containsKey(old.name())
          && !nodes.isEmpty()) {
        found.add(
            new Violation(
                "V23",
                "spec.packages." + old.name(),
                "package \"%s\": set uninstall.apply=true and wait for completion before removing from spec; still recorded on %s; %s"
                    .formatted(old.name(), NodeNameSummary.of(nodes), write.rollbackHint())));
      }
    }
    return found;
  }
}
