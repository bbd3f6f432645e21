package io.nodewright.cli.command;

import picocli.CommandLine.Option;

final class AbandonUninstallFlag {

  @Option(
      names = "--abandon-uninstall",
      description = "Proceed even if an uninstall is in progress. It will not be resumed.")
  private boolean abandon;

  boolean given() {
    return abandon;
  }
}
