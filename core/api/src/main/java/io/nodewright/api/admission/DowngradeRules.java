package io.nodewright.api.admission;

import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Version;
import java.util.ArrayList;
import java.util.List;

/// A package with `uninstall.enabled` may be downgraded only after its uninstall was requested and
/// has finished on all nodes. The rule reads `uninstall` from the stored spec, so editing those
/// settings in the same update does not bypass it.
final class DowngradeRules implements NodeWrightRule {

  @Override
  public List<Violation> violations(NodeWrightWrite write) {
    List<Violation> found = new ArrayList<>();
    for (PackageSpec old : write.packagesBefore().values()) {
      PackageSpec now = write.packagesAfter().get(old.name());
      if (now == null
          || !old.uninstallEnabled()
          || !Version.lower(now.ref().version(), old.ref().version())) {
        continue;
      }
      List<String> nodes = write.context().recorded().nodesWith(old.name());
      if (!old.uninstallApply()) {
        found.add(
            violation("V24", old, now, "set uninstall.apply=true first; " + write.rollbackHint()));
      } else if (!nodes.isEmpty()) {
        found.add(
            violation(
                "V25",
                old,
                now,
                "uninstall has not yet completed on all nodes; still recorded on "
                    + NodeNameSummary.of(nodes)
                    + "; "
                    + write.rollbackHint()));
      }
    }
    return found;
  }

  private static Violation violation(String rule, PackageSpec old, PackageSpec now, String why) {
    return new Violation(
        rule,
        "spec.packages." + old.name() + ".version",
        "package \"%s\": downgrade not allowed from %s to %s: %s"
            .formatted(old.name(), old.ref().version(), now.ref().version(), why));
  }
}
