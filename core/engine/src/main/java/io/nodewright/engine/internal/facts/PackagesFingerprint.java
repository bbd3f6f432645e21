package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.names.Fingerprint;
import java.util.Collection;
import java.util.Map;

/// Hashes the packages and agent image, to detect outdated node-metadata ConfigMaps.
final class PackagesFingerprint {

  private PackagesFingerprint() {}

  /// Returns 16 hexadecimal digits.
  static String of(Collection<PackageSpec> packages, String agentImage) {
    Fingerprint print = new Fingerprint();
    print.add(agentImage);
    for (PackageSpec spec : packages) {
      print.add(spec.ref().key());
      print.add(spec.image());
      print.add(spec.agentImageOverride());
      switch (spec.interrupt()) {
        case Interrupt.None _ -> print.add("");
        case Interrupt.Of interrupt -> add(print, interrupt);
      }
      for (Map.Entry<String, Interrupt.Of> entry : spec.configInterrupts().entrySet()) {
        print.add(entry.getKey());
        add(print, entry.getValue());
      }
    }
    return print.hex();
  }

  private static void add(Fingerprint print, Interrupt.Of interrupt) {
    print.add(interrupt.type().word());
    interrupt.services().forEach(print::add);
  }
}
