package io.nodewright.cli.sequence;

import java.util.List;
import java.util.Map;

/// Counts the changes that justify rebooting one host, since the NodeWright was last Ready.
final class RebootCauses {
  private final Interrupt interrupt;
  private int causes;
  private int earlierReboots;

  /// Counts the first install as the first change.
  ///
  /// @param interrupt the interrupt that the package itself declares
  RebootCauses(Interrupt interrupt) {
    this.interrupt = interrupt;
    add(interrupt == Interrupt.REBOOT);
  }

  void edited(TestPackageSpec before, TestPackageSpec after) {
    boolean reinstalls =
        !before.version().equals(after.version()) || before.uninstalling() != after.uninstalling();
    add(
        (reinstalls && interrupt == Interrupt.REBOOT)
            || !kernelKeys(before).equals(kernelKeys(after)));
  }

  void rerun() {
    add(interrupt == Interrupt.REBOOT);
  }

  /// Returns an error if the host rebooted more often than changes justify, and resets the count.
  List<String> settle(int totalReboots) {
    int reboots = totalReboots - earlierReboots;
    List<String> differences =
        reboots > causes
            ? List.of("rebooted %d time(s) for %d cause(s)".formatted(reboots, causes))
            : List.of();
    earlierReboots = totalReboots;
    causes = 0;
    return differences;
  }

  /// Allows one more reboot if the change declares one, or if an earlier change did. A later change
  /// may cancel the reboot's Job before its result is recorded, so the host reboots again.
  private void add(boolean declaresReboot) {
    if (declaresReboot || causes > 0) {
      causes++;
    }
  }

  private static List<Map.Entry<String, String>> kernelKeys(TestPackageSpec spec) {
    return spec.config().entrySet().stream()
        .filter(entry -> entry.getKey().startsWith(TestPackage.KERNEL_KEYS))
        .toList();
  }
}
