package io.nodewright.engine.interrupt;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.ResourceId;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.names.Fingerprint;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Builds the `SKYHOOK_RESOURCE_ID` of an interrupt Job. The agent runs an interrupt once per ID,
/// so a new interrupt needs a new ID and a retry needs the old one.
public final class InterruptId {

  private InterruptId() {}

  /// A new ID, in the form `<id>_<package>_<version>` that agents parse.
  ///
  /// @param nodeWrightAtGeneration see [ResourceId#of]
  /// @param occasion a value that differs between any two interrupts of one node
  public static String create(
      String nodeWrightAtGeneration, String occasion, Interrupt.Of interrupt, PackageRef host) {
    Fingerprint unique = new Fingerprint();
    unique.add(occasion);
    return ResourceId.ofPackage(
        nodeWrightAtGeneration + "-" + unique.hex() + "-" + commands(interrupt), host);
  }

  /// The ID to reuse if this interrupt is a retry, in which case all `covered` records store the
  /// same one. Empty if a new ID is needed.
  ///
  /// @param stage `interrupt` or `uninstall-interrupt`
  public static Optional<String> ofRetry(
      Collection<PackageRecord> covered, Stage stage, Interrupt.Of interrupt) {
    List<String> ids =
        covered.stream()
            .map(each -> each.stage() == stage ? each.pending().interruptId() : "")
            .distinct()
            .toList();
    // The agent tracks finished service restarts by their index in the list, so a different list of
    // services needs a new ID.
    return ids.stream()
        .filter(id -> ids.size() == 1 && !id.isEmpty())
        .filter(
            id ->
                interrupt.type() == Interrupt.Type.REBOOT
                    || id.contains("-" + commands(interrupt) + "_"))
        .findFirst();
  }

  private static String commands(Interrupt.Of interrupt) {
    Fingerprint print = new Fingerprint();
    List<String> services = interrupt.services();
    print.add(
        interrupt.type().word() + (services.isEmpty() ? "" : " " + Fingerprint.text(services)));
    return print.hex().substring(8);
  }
}
