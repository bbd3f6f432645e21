package io.nodewright.api.admission;

import io.nodewright.engine.lifecycle.PackageSpec;
import java.util.ArrayList;
import java.util.List;

/// During a deletion, a package keeps its version until it is uninstalled. Only the version in the
/// spec can be uninstalled, so a change would end the deletion with the package still on the hosts.
final class DeletionRule implements NodeWrightRule {

  @Override
  public List<Violation> violations(NodeWrightWrite write) {
    List<Violation> found = new ArrayList<>();
    for (PackageSpec old : write.packagesBefore().values()) {
      PackageSpec now = write.packagesAfter().get(old.name());
      if (now == null || !now.uninstallEnabled() || now.ref().equals(old.ref())) {
        continue;
      }
      List<String> nodes = write.around().recorded().nodesWith(old.ref());
      if (!nodes.isEmpty()) {
        found.add(
            new Violation(
                "VersionChangedDuringDeletion",
                "spec.packages." + old.name() + ".version",
                ("package \"%s\": the version cannot change during deletion, because %s must still be"
                        + " uninstalled from %s; set containerSHA to uninstall with another image,"
                        + " or uninstall.enabled=false to leave the package installed")
                    .formatted(old.name(), old.ref().version(), SomeNodes.of(nodes))));
      }
    }
    return found;
  }
}
