package io.nodewright.cli.command;

import picocli.CommandLine.Option;

/// `--confirm`, `-y`: skips the confirmation prompt.
final class ConfirmFlag {

  @Option(
      names = {"-y", "--confirm", "--yes"},
      description = "Skip the confirmation prompt.")
  private boolean confirmed;

  boolean given() {
    return confirmed;
  }
}
