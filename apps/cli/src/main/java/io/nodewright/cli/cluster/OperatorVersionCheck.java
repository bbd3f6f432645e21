package io.nodewright.cli.cluster;

import io.nodewright.cli.console.Console;
import io.nodewright.cli.console.Failure;

/// Rejects commands that the installed operator is too old to honor.
public final class OperatorVersionCheck {

  private OperatorVersionCheck() {}

  /// Fails if the operator is too old, and warns if its version is unknown.
  ///
  /// @param command the command's name, for messages
  /// @param minimum the oldest operator version that supports the command
  /// @param stamped the NodeWright's operator version annotation; empty if absent
  /// @param operators consulted only if that annotation has no version
  public static void check(
      String command,
      String minimum,
      String stamped,
      OperatorDiscovery operators,
      Console console) {
    String version = OperatorVersion.normalize(stamped);
    if (version.isEmpty()) {
      version = deployed(operators, console);
    }
    console.detail("operator version: " + (version.isEmpty() ? "unknown" : version));
    if (version.isEmpty()) {
      console.warning("operator version unknown; %s needs %s or later".formatted(command, minimum));
    } else if (OperatorVersion.lower(version, minimum)) {
      throw new Failure(
          "\"%s\" needs operator %s or later, found %s".formatted(command, minimum, version));
    }
  }

  /// The version from the operator's Deployment; empty if that is missing or unreadable.
  private static String deployed(OperatorDiscovery operators, Console console) {
    try {
      return operators.deployment().map(OperatorDeployment::version).orElse("");
    } catch (ApiFailure e) {
      console.detail(e.line());
      return "";
    }
  }
}
