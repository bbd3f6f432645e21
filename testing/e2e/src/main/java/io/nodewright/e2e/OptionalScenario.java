package io.nodewright.e2e;

import java.util.Locale;

/// The optional scenarios, which run in this order.
enum OptionalScenario {
  INSTALL,
  TIMING,
  SAMPLES,
  REBOOTS,
  PREFLIGHT,
  OS_UPDATES,
  NO_BUDGET,
  UPGRADE,
  AUTHORS,
  BY_HAND,
  FULL_NODES,
  ALERTS,
  HOST_REVERTS,
  LOST_CANARY;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
